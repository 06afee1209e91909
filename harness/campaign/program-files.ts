import { flatten, withHostFiles } from '../controller/store/identity/host-files.ts';
import type { CampaignRun } from '../model/index.ts';
import type { Journal } from './journal/journal.ts';
import { type Builds, noBuild, programKey } from './plan/builds.ts';

/** Records which host files the programs use, so that a resumed campaign notices when one has changed. */
export class ProgramFiles {
	readonly #builds: Builds;
	readonly #journal: Journal;
	readonly #seen = new Map<string, Set<string>>();

	constructor(builds: Builds, journal: Journal) {
		this.#builds = builds;
		this.#journal = journal;
	}

	/** Call it before the run is recorded. Hashes each file once. */
	async add(run: CampaignRun, usedFiles: readonly string[]): Promise<void> {
		const program = programKey(run.options);
		const seen = this.#seen.get(program) ?? new Set(Object.keys(flatten(this.#builds[program]?.computer)));
		const { size } = seen;
		for (const file of usedFiles) seen.add(file);
		this.#seen.set(program, seen);
		if (seen.size === size) return;
		const { computer } = await withHostFiles(this.#builds[program] ?? noBuild, seen);
		if (computer !== undefined) this.#journal.files(program, computer);
	}
}

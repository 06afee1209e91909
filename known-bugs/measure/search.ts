import { mkdirSync, mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { type CampaignRun, describeCoverage, faultPointCoverageOf, findingKeysOf } from '../../harness/model/index.ts';
import type { Bug, ReleasedProgram } from '../program.ts';
import { bugsShownBy, describeRun, mayShowAny, readJournal, runsIn } from './journal.ts';
import { cacheFolder, releaseOf } from './releases.ts';
import { measureProcessTree } from './tree-cpu-time.ts';

const pollMs = 500;

export interface SearchOptions {
	readonly version: string;
	/** The search ends early when it has found all of these. */
	readonly bugs: readonly Bug[];
	readonly cpuSecondsMax: number;
	/** Default: 1. */
	readonly firstSeed?: number;
	/** Options that aim the campaign at a bug. */
	readonly aim?: readonly string[];
	/** The script of the command line. Default: that of `npm run build`. */
	readonly commandLine?: string;
}

/** The first run that has shown a bug. */
export interface Sighting {
	readonly cpuSeconds: number;
	readonly run: string;
	/** Whether only its behaviors to review have the symptom. */
	readonly isToReview: boolean;
}

/** What the default campaign found in one release. */
export interface ReleaseSearch {
	readonly cpuSeconds: number;
	/** By the id of a bug. */
	readonly found: ReadonlyMap<string, Sighting>;
	readonly validRuns: number;
	/** What the search at fault points has covered, for each test. */
	readonly faultPoints: readonly string[];
	/** The runs that are not valid, and show none of the bugs. */
	readonly others: readonly string[];
	/** The folder with the journal and the failed runs. */
	readonly folder: string;
}

/** Runs the default campaign of a release with one job. Its own budget is wall time, so this function interrupts it. */
export async function search(program: ReleasedProgram, options: SearchOptions): Promise<ReleaseSearch> {
	const { version, bugs, cpuSecondsMax, firstSeed = 1, commandLine = resolve('dist/bin/faultline.js') } = options;
	const release = await releaseOf(program, version);
	const upgrade = await upgradeOption(program, bugs);
	mkdirSync(join(cacheFolder, 'runs'), { recursive: true });
	const folder = mkdtempSync(join(cacheFolder, 'runs', `${program.name}-${version}-`));
	const journal = join(folder, 'runs/journal.jsonl');
	const cpuMs = measureProcessTree();
	const cpuSeconds = (): number => Math.round(cpuMs(false) / 1000);
	const limits = ['--seeds', `${firstSeed}..`, '--budget', '10h', '--jobs', '1'];
	const args = [commandLine, 'campaign', ...program.campaign, ...upgrade, ...(options.aim ?? []), ...limits];
	const env = { PATH: `${release}/bin:${process.env['PATH']}` };
	const campaign = execa(process.execPath, args, { cwd: folder, env, reject: false });
	const replayed = async (run: CampaignRun): Promise<CampaignRun> => {
		const out = mkdtempSync(join(folder, 'replay-'));
		const command = `${run.replay.replace(/^npx faultline /, '"$0" "$1" ')} --out "$2"`;
		const quick = { cwd: folder, env: { ...env, FAULTLINE_EXPLAIN: 'off' }, reject: false };
		await execa('sh', ['-c', command, process.execPath, commandLine, out], quick);
		return { ...run, directory: join(out, 'latest') };
	};
	const sightings = new Sightings(bugs);
	let judged = 0;
	let usedSeconds = 0;
	try {
		while (usedSeconds < cpuSecondsMax && !sightings.areComplete) {
			const ended = await Promise.race([campaign, sleep(pollMs)]);
			const runs = runsIn(readJournal(journal));
			// A release that its definition cannot start is a miss, and must not drop out of a score.
			if (ended !== undefined && (runs.length === 0 || runs.some(({ result }) => result !== 'error')))
				throw new Error(`The campaign of ${program.name} ${version} ended early: ${ended.stderr}`);
			for (const run of runs.slice(judged).filter(({ result }) => result !== 'valid'))
				sightings.add(
					isNeverStored(run, runs) && sightings.needsFolderOf(run) ? await replayed(run) : run,
					cpuSeconds(),
				);
			judged = runs.length;
			usedSeconds = cpuSeconds();
			if (ended !== undefined) break;
		}
	} finally {
		cpuMs();
		campaign.kill('SIGINT');
		await campaign;
	}
	await sightings.settle(replayed);
	return { cpuSeconds: usedSeconds, found: sightings.found, ...coverageOf(journal), others: sightings.others, folder };
}

/** Symptoms are in the logs, and a campaign stores only the first run of a finding. Two bugs may be one finding. */
function isNeverStored(run: CampaignRun, runs: readonly CampaignRun[]): boolean {
	const isFirstOf = (key: string): boolean =>
		runs.find((one) => findingKeysOf(one).includes(key))?.replay === run.replay;
	return !findingKeysOf(run).some(isFirstOf);
}

/** Assigns the runs that are not valid to bugs. A campaign announces such a run first, and stores it later. */
class Sightings {
	readonly found = new Map<string, Sighting>();
	readonly #bugs: readonly Bug[];
	/** By the replay command, with the time of the announcement. */
	readonly #others = new Map<string, { readonly cpuSeconds: number; readonly run: CampaignRun }>();

	constructor(bugs: readonly Bug[]) {
		this.#bugs = bugs;
	}

	/** A hunt has no bugs, and is never complete. */
	get areComplete(): boolean {
		return this.#bugs.length > 0 && this.found.size === this.#bugs.length;
	}

	get others(): readonly string[] {
		return [...new Set([...this.#others.values()].map(({ run }) => describeRun(run)))];
	}

	/** Whether only the faults and logs of a run can decide if it shows a bug that is still missing. */
	needsFolderOf(run: CampaignRun): boolean {
		const missing = this.#bugs.filter(({ id }) => !this.found.has(id));
		return run.result !== 'error' && run.directory === null && mayShowAny(run, missing);
	}

	add(run: CampaignRun, nowSeconds: number): void {
		const cpuSeconds = this.#others.get(run.replay)?.cpuSeconds ?? nowSeconds;
		const shown = run.result === 'error' ? [] : bugsShownBy(run, this.#bugs);
		if (shown.length === 0) this.#others.set(run.replay, { cpuSeconds, run });
		else this.#others.delete(run.replay);
		for (const bug of shown.filter(({ id }) => !this.found.has(id))) {
			const isToReview = run.result !== 'invalid' || bugsShownBy({ ...run, toReview: [] }, [bug]).length === 0;
			this.found.set(bug.id, { cpuSeconds, run: describeRun(run), isToReview });
		}
	}

	/** Judges the runs that were announced within the budget, but not stored. */
	async settle(replayed: (run: CampaignRun) => Promise<CampaignRun>): Promise<void> {
		for (const { run, cpuSeconds } of [...this.#others.values()])
			if (this.needsFolderOf(run)) this.add(await replayed(run), cpuSeconds);
	}
}

async function upgradeOption(program: ReleasedProgram, bugs: readonly Bug[]): Promise<readonly string[]> {
	const [next, ...others] = new Set(bugs.map(({ upgrade }) => upgrade));
	if (others.length > 0)
		throw new Error(`Expected the rows of one version of ${program.name} to have the same upgrade`);
	return next === undefined ? [] : ['--upgrade', join(await releaseOf(program, next), 'bin', program.name)];
}

function coverageOf(journal: string): Pick<ReleaseSearch, 'validRuns' | 'faultPoints'> {
	const lines = readJournal(journal);
	const tests = faultPointCoverageOf(lines.flatMap((line) => (line.type === 'faultPoints' ? [line.report] : [])));
	return {
		validRuns: runsIn(lines).filter(({ result }) => result === 'valid').length,
		faultPoints: tests.map((test) => describeCoverage(test)),
	};
}

import { changesSince, describeChanges } from '../../controller/store/identity/changes.ts';
import { type ProgramIdentity, type Registry, type TestOptions, traitsOf } from '../../model/index.ts';

interface Recorded {
	readonly options: TestOptions;
	/** Absent for a built-in system. */
	readonly build: ProgramIdentity | undefined;
}

export interface BuildComparison {
	/** What has changed, as the end of a sentence. Undefined if nothing has. */
	readonly changes: string | undefined;
	/** Whether a simulated program or a file that it used has changed. The same seed then gives another run, so a pass proves nothing. */
	readonly isOtherBuild: boolean;
}

/** Says which files have changed since a repro or a run was recorded. */
export async function compareBuild(
	file: string,
	{ options, build }: Recorded,
	registry: Registry,
	note: (text: string) => void,
): Promise<BuildComparison> {
	const all = await changesSince(build, options, registry);
	const changes = describeChanges(all);
	if (changes !== undefined) note(`Since ${file} was written, ${changes}.`);
	// Only a Linux program uses files of the host. Its scripts count as a part of the definition that names them.
	const hasOtherScripts = build?.computer !== undefined && all.definition.length > 0;
	const hasOtherFiles = all.program.length > 0 || all.computer !== undefined || hasOtherScripts;
	return { changes, isOtherBuild: hasOtherFiles && traitsOf(options.runtime).deterministic };
}

import { changesSince, describeChanges } from '../../controller/store/identity/changes.ts';
import { type ProgramIdentity, type Registry, type TestOptions, traitsOf, UsageError } from '../../model/index.ts';

interface Recorded {
	readonly options: TestOptions;
	/** Absent for a built-in system. */
	readonly build: ProgramIdentity | undefined;
}

export interface BuildComparison {
	readonly registry: Registry;
	/** Whether the user is deliberately testing a different build. */
	readonly accepts: boolean;
	readonly note: (text: string) => void;
}

/**
 * Reports which files have changed since a repro or run was recorded. In the simulation a different build may behave differently
 * with the same seed, so a passing replay proves nothing. Throws a `UsageError` unless the caller accepts a different build.
 */
export async function compareBuild(
	file: string,
	{ options, build }: Recorded,
	{ registry, accepts, note }: BuildComparison,
): Promise<void> {
	// Other host files matter only if the run turns out to differ.
	const { computer: _, missing: __, ...changes } = await changesSince(build, options, registry);
	const what = describeChanges(changes);
	if (what === undefined) return;
	if (changes.program.length === 0 || accepts || !traitsOf(options.runtime).deterministic) {
		note(`Since ${file} was written, ${what}.`);
		return;
	}
	throw new UsageError(
		`${file} was written for a different build of \`${options.system}\`, which may behave differently with the same seed: ${what}. ` +
			'Rebuild the original source to reproduce the failure, or add `--changed` to check whether the new build still fails',
	);
}

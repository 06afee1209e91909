import { errorPattern, isSameFailure, type Signature } from '../../../model/index.ts';
import { contentsOf, type FileChanges } from '../../../runtimes/simulation/exec/check/file-changes.ts';
import { patternOf } from '../../../runtimes/simulation/fault-points/file-targets.ts';
import type { FailedTrial } from './command-trials.ts';

/** What a failure needs. The simplest explanation comes first. */
const needs = ['kill', 'power failure', 'error', 'error and power failure'] as const;

interface Symptom {
	readonly failure: FailedTrial;
	readonly need: (typeof needs)[number];
	readonly signature: Signature;
	/** The name patterns of the files that are neither as before the command nor as after it. */
	readonly damaged: readonly string[];
}

/**
 * Groups failures by their cause. The first of each group is its earliest among those that need the least. Two failures have one
 * cause if the check says the same about both, if the later one has all the damaged files of the first, or if each kill between them fails.
 */
export function groupByCause(
	failures: readonly FailedTrial[],
	final: FileChanges,
): readonly (readonly FailedTrial[])[] {
	const expected = contentsOf(final);
	const symptoms = failures.map((failure) => symptomOf(failure, expected));
	const groups: Symptom[][] = [];
	for (const symptom of symptoms.sort((a, b) => needs.indexOf(a.need) - needs.indexOf(b.need))) {
		const group = groups.find((one) => explains(one, symptom));
		if (group === undefined) groups.push([symptom]);
		else group.push(symptom);
	}
	return groups.map((group) => group.map(({ failure }) => failure)).sort(([a], [b]) => a!.trial.order - b!.trial.order);
}

function explains(group: readonly Symptom[], { failure, need, signature, damaged }: Symptom): boolean {
	const first = group[0]!;
	// A missing sync does not explain an ignored error.
	if (first.need === 'power failure' && need === 'error') return false;
	if (!isSameFailure(first.signature, signature, 'type')) return false;
	if (!failure.type.startsWith('check-')) return true;
	if (failure.window !== undefined && group.some((one) => one.failure.window === failure.window)) return true;
	const isSilent = signature.error === '';
	if (!isSilent && group.some((one) => isSameFailure(one.signature, signature, 'error'))) return true;
	if (first.damaged.length === 0) return isSilent && first.signature.error === '' && damaged.length === 0;
	return first.damaged.every((pattern) => damaged.includes(pattern));
}

function symptomOf(failure: FailedTrial, expected: ReadonlyMap<string, string>): Symptom {
	const { error, crash } = failure.trial;
	const need = needs[(error === undefined ? 0 : 2) + (crash === undefined || crash === 'kill' ? 0 : 1)]!;
	const existed = new Set(
		failure.state?.changes.written.filter(({ before }) => before !== undefined).map(({ path }) => path),
	);
	const damaged = [...(failure.state === undefined ? [] : contentsOf(failure.state.changes))]
		.filter(
			([path, content]) =>
				(expected.has(path) || existed.has(path) || content === 'removed') && expected.get(path) !== content,
		)
		.map(([path]) =>
			path
				.split('/')
				.map((name) => (/^[0-9a-f]{2}$/.test(name) ? 'N' : patternOf(name)))
				.join('/'),
		);
	const signature = { checker: 'exec', type: failure.type, error: errorPattern(errorIn(failure.run?.output ?? [])) };
	return { failure, need, signature, damaged: [...new Set(damaged)] };
}

/** The first line that names an error, or else the last one. A Python traceback ends with its error. */
function errorIn(output: readonly string[]): string {
	return output.find((one) => /^\S*(error|fatal|panic)/i.test(one)) ?? output.at(-1) ?? '';
}

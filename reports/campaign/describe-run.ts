import { type CampaignRun, defaultMix, describeSystem, describeTriggeredFault } from '../../harness/model/index.ts';
import { escapeControl } from '../text/format-value.ts';

/**
 * The test of a run, without its seed: `raft/register with partition,crash, mutant stale-reads, docker`. All mixes of
 * a swarm are one test.
 */
export function describeTest({
	options,
	workload,
	mix,
	mutant,
	runtime,
	project,
}: Pick<CampaignRun, 'options' | 'workload' | 'mix' | 'mutant' | 'runtime' | 'project'>): string {
	const faults = mix === defaultMix ? '' : ` with ${mix === 'none' ? 'no nemesis' : mix}`;
	const words = [`${describeSystem(options)}/${workload}${faults}`];
	if (project !== null) words.unshift(project);
	if (mutant !== null) words.push(`mutant ${mutant}`);
	if (runtime !== 'sim') words.push(runtime);
	return escapeControl(words.join(', '));
}

/** The result of a run in a few words: `stale-read (linearizability)`, or the reason for a missing verdict. */
export function describeResult({
	result,
	reason,
	anomalies,
	nondeterministic,
	fault,
	knownBug,
}: Pick<CampaignRun, 'result' | 'reason' | 'anomalies' | 'nondeterministic' | 'fault' | 'knownBug'>): string {
	if (result === 'valid') return 'valid';
	const found = [
		...new Set(anomalies.map(({ type, kind = type, behavior = kind, checker }) => `${behavior} (${checker})`)),
	];
	const words = result === 'invalid' && found.length > 0 ? found.join(', ') : (reason ?? '').split('\n', 1).join('');
	const error = nondeterministic === true ? 'not deterministic' : 'could not run';
	const name = result === 'error' ? error : knownBug === undefined ? result : `${result}, a known bug`;
	const cause = fault === undefined ? '' : `, after ${describeTriggeredFault(fault)}`;
	return escapeControl(`${words === '' ? name : `${name}: ${words}`}${cause}`);
}

/** Groups runs by names, in the order in which the names first appear. */
export function runsBy(
	nameOf: (run: CampaignRun) => string,
	runs: readonly CampaignRun[],
): ReadonlyMap<string, readonly CampaignRun[]> {
	const named = new Map<string, CampaignRun[]>();
	for (const run of runs) {
		const name = nameOf(run);
		if (named.get(name)?.push(run) === undefined) named.set(name, [run]);
	}
	return named;
}

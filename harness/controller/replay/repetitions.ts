import type { Repetitions } from '../../explain/subject.ts';
import type { Inspection, NodeId, Signature, TestOptions } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { assertDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import { RunCache } from '../execute/run-cache.ts';
import { littlePatience } from '../plan/steps/step.ts';
import { AbortedError, type RunEnvironment, runTest } from '../run-test.ts';
import { maskTrace } from '../store/secrets/mask-trace.ts';

/** The timeout of a poll. A later answer would describe a different moment. */
const pollTimeoutNanos = 1e6;

/**
 * The repetitions of a simulated run that its story needs.
 *
 * @param checker the one that found the failure
 */
export function repetitionsOf(
	options: TestOptions,
	{ checker }: Pick<Signature, 'checker'>,
	{ registry, versions, signal }: Pick<RunEnvironment, 'registry' | 'versions' | 'signal'>,
): Repetitions {
	const runtime = createSimulation({ keepTrace: false });
	const environment = { registry, versions, runtime, cache: new RunCache(), ...(signal && { signal }) };
	return {
		changed(change, signal) {
			// Another disk may turn the failure into a different one, which any checker may find.
			const scope = change.kind === 'stalls' ? { checkers: [checker] } : { patience: littlePatience };
			return runTest({ options, change }, { ...environment, ...scope, signal });
		},
		async observed({ onStart, ...observers }) {
			let trace = (): Iterable<string> => [];
			const onDeployed = (cluster: Cluster): void => {
				onStart(cluster.startNanos);
				trace = () => maskTrace(cluster.trace());
			};
			const record = await runTest(options, { ...environment, ...observers, runtime: createSimulation(), onDeployed });
			return { ...record, trace };
		},
		ask: (node, time) => stateAt(options, environment, node, time),
	};
}

/** The poll changes the rest of the run, so it cannot be part of the original run. */
async function stateAt(
	options: TestOptions,
	environment: RunEnvironment,
	node: NodeId,
	time: number,
): Promise<Inspection | undefined> {
	const ending = new AbortController();
	let answer: Inspection | undefined;
	const onDeployed = (cluster: Cluster): void => {
		assertDeterministic(cluster);
		cluster.clock.setTimer(time, () => {
			cluster.askNow(node, (state) => {
				answer = state;
				ending.abort();
			});
			cluster.clock.setTimer(pollTimeoutNanos, () => ending.abort());
		});
	};
	const signal = AbortSignal.any([ending.signal, ...(environment.signal ? [environment.signal] : [])]);
	await runTest(options, { ...environment, checkers: [], signal, onDeployed }).catch((error) => {
		if (!(error instanceof AbortedError) || !ending.signal.aborted) throw error;
	});
	return answer;
}

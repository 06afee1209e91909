import { programTraitsOf } from '../../model/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { AbortedError, driveTest } from '../drive/drive-test.ts';
import type { ControlRunEnvironment } from '../judge/control-run.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { planTest } from '../prepare/test-plan.ts';

/**
 * A fault at a place can strike before the program has ever worked. Then only a run without faults shows that the fault
 * is the cause of a failure. Returns the kinds of operations that succeed in that run, which ends when all `wanted`
 * ones have. Rejects with the error of that run if the program does not work at all.
 */
export async function runWithoutFaults(
	faulty: PreparedTest,
	wanted: readonly string[],
	{ deploy, signal }: ControlRunEnvironment,
): Promise<ReadonlySet<string>> {
	const test = withoutFaults(faulty);
	const plan = planTest(test, undefined);
	const succeeded = new Set<string>();
	const cluster = await deploy(plan);
	const enough = new AbortController();
	try {
		// A server has been ready by now. Other programs show it by an answer.
		if (wanted.length === 0 && programTraitsOf(test.program).hasAddresses) return succeeded;
		await driveTest(test, plan, cluster, {
			recordEvent({ type, f }) {
				if (type === 'ok' && wanted.every((one) => succeeded.has(one) || one === f))
					cluster.clock.setTimer(0, () => enough.abort());
				if (type === 'ok') succeeded.add(f);
			},
			recordFault() {},
			signal: signal === undefined ? enough.signal : AbortSignal.any([signal, enough.signal]),
			onDeployed: undefined,
		});
	} catch (error) {
		const isOver = error instanceof AbortedError ? signal?.aborted !== true : error instanceof RuntimeError;
		if (!isOver || succeeded.size === 0) throw error;
	} finally {
		await cluster.shutdown();
	}
	return succeeded;
}

function withoutFaults(test: PreparedTest): PreparedTest {
	const { scenario, heal: _, ...options } = test.options;
	return {
		...test,
		options: { ...options, nemeses: [], ...(scenario && { scenario: { ...scenario, faults: [] } }) },
		nemeses: [],
		schedule: undefined,
	};
}

/**
 * Tests for a metastable failure: an overload that the load itself keeps alive after its trigger is gone (Bronson and others,
 * "Metastable Failures in Distributed Systems", HotOS 2021, section 2).
 */
import { usualRecoveryMs } from '../../model/index.ts';
import { enterPhase } from '../../model/support/phases.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import { deadlineMsOf } from '../drive/deadline.ts';
import type { OpenLoop } from '../plan/run-spec.ts';
import { type AttemptEnd, hasFailed, isServed, type RecoveryAttempt } from './attempts.ts';
import { Prober } from './prober.ts';
import { type RecoveringRun, sleep } from './recovering-run.ts';

/** The share of served operations is measured over this time. An overloaded system passes a short sample by chance. */
export const sampleMs: number = usualRecoveryMs;
/** At a low rate, a sample still has this many operations. */
const sampleMin = 20;
/** The load repeats this many of the last successful operations. */
const repeatedMax = 1_000;

/** Whether the system stays down under the load, and serves the same load after a rest. Call it when the last fault is healed. */
export async function staysOverloaded(
	load: OpenLoop,
	{ test, cluster, history, faults }: RecoveringRun,
	attempts: readonly RecoveryAttempt[],
): Promise<boolean> {
	const loaded = { clock: cluster.clock, prober: new Prober(test, cluster, history, attempts) };
	const probes = attempts.filter(isServed).slice(-repeatedMax);
	if (probes.length === 0 || (await serves(load, probes, loaded, 'once'))) return false;
	await sleep(cluster, deadlineMsOf({ test, faults }) * 1e6);
	return serves({ ...load, forMs: usualRecoveryMs + sampleMs }, probes, loaded, 'at the end');
}

/** A node that redirects its clients is not overloaded. */
export function mayBeOverload(end: AttemptEnd): boolean {
	return hasFailed(end) && end.outcome !== 'redirected';
}

async function serves(
	{ rate, forMs }: OpenLoop,
	probes: readonly RecoveryAttempt[],
	{ clock, prober }: { readonly clock: Clock; readonly prober: Prober },
	when: 'once' | 'at the end',
): Promise<boolean> {
	const sample = Math.max(sampleMin, Math.ceil((rate * sampleMs) / 1000));
	const total = sample * Math.ceil((rate * forMs) / 1000 / sample);
	const beganAt = clock.now();
	let served = 0;
	let isServing = false;
	const seconds = (): number => Math.round((clock.now() - beganAt) / 1e9);
	using _ = enterPhase({
		kind: 'wait',
		describe: () => `testing for an overload, ${seconds()} of ${Math.ceil(forMs / 1000)} s`,
	});
	await prober.drive((finish) => {
		const send = (count: number): void => {
			if (count > 0 && count % sample === 0) {
				isServing = served >= sample / 2;
				served = 0;
			}
			if (count === total || (isServing && when === 'once')) {
				finish();
				return;
			}
			const probe = probes[count % probes.length]!;
			prober.send(probe, probe.node, (end) => {
				if (!mayBeOverload(end)) served++;
			});
			clock.setTimer(Math.max(0, Math.round(beganAt + ((count + 1) * 1e9) / rate - clock.now())), () =>
				send(count + 1),
			);
		};
		send(0);
	});
	return isServing;
}

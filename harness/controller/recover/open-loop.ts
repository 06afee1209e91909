/**
 * Tests for a metastable failure: an overload that the load itself keeps alive after its trigger is gone (Bronson and others,
 * "Metastable Failures in Distributed Systems", HotOS 2021, section 2).
 */
import { usualRecoveryMs } from '../../model/index.ts';
import { isServed } from '../judge/answers/refusals.ts';
import { defaultSuccessMin } from '../judge/answers/success-share.ts';
import type { RecoveryAttempt } from './attempts.ts';
import { waitsMsOf } from './await-recovery.ts';
import type { Probing } from './prober.ts';

/** A load whose rate does not fall when answers are slow. */
export interface OpenLoop {
	/** Operations per second. */
	readonly rate: number;
	readonly forMs: number;
}

/** The share of served operations is measured over a second, or over this many operations. */
const sampleMin = 20;
/** The load repeats this many of the last successful operations. */
const repeatedMax = 1_000;

/** Whether the system stays down under the load, and serves the same load after a rest. Call it when the last fault is healed. */
export async function staysOverloaded(load: OpenLoop, loaded: Probing): Promise<boolean> {
	const { test, cluster } = loaded;
	const probes = loaded.attempts.filter(({ isOk }) => isOk).slice(-repeatedMax);
	if (probes.length === 0 || (await serves(load, probes, loaded, 'once'))) return false;
	await cluster.drive((finish) => void cluster.clock.setTimer(waitsMsOf(test).later * 1e6, finish));
	return serves({ ...load, forMs: usualRecoveryMs }, probes, loaded, 'at the end');
}

async function serves(
	{ rate, forMs }: OpenLoop,
	probes: readonly RecoveryAttempt[],
	{ test, cluster: { clock }, prober }: Probing,
	when: 'once' | 'at the end',
): Promise<boolean> {
	const sample = Math.max(sampleMin, Math.ceil(rate));
	const total = sample * Math.ceil((rate * forMs) / 1000 / sample);
	const beganAt = clock.now();
	let served = 0;
	let isServing = false;
	await prober.drive((finish) => {
		const send = (count: number): void => {
			if (count > 0 && count % sample === 0) {
				isServing = served >= defaultSuccessMin * sample;
				served = 0;
			}
			if (count === total || (isServing && when === 'once')) {
				finish();
				return;
			}
			const probe = probes[count % probes.length]!;
			prober.send(probe, (completion) => {
				if (isServed(probe.f, completion, test.workload)) served++;
			});
			clock.setTimer(Math.max(0, Math.round(beganAt + ((count + 1) * 1e9) / rate - clock.now())), () =>
				send(count + 1),
			);
		};
		send(0);
	});
	return isServing;
}

import { expect, it } from 'vitest';
import type { NodeId } from '../../model/index.ts';
import { type ContractSuite, nodes } from './suite.ts';

/** The time from a request to its reply in real time, on a busy host. */
const toleranceMs = 400;

/** The effect of clock faults on a node's wall clock and timers. */
export function contractOfClockFaults(suite: ContractSuite): void {
	const { withFault } = suite;

	/** The difference between the clocks of two nodes. */
	const aheadMs = async (node: NodeId, other: NodeId): Promise<number> => {
		const session = suite.session();
		const { value: reading } = await session.request(node, { type: 'now' });
		const { value: reference } = await session.request(other, { type: 'now' });
		return (reading as number) - (reference as number);
	};
	const near = (ms: number, expected: number): void => {
		expect(ms).toBeGreaterThan(expected - toleranceMs);
		expect(ms).toBeLessThan(expected + toleranceMs);
	};

	it.runIf(suite.supports('clock-step'))('steps a clock forward and back, and corrects it', async () => {
		for (const offsetMs of [60_000, -3_600_000]) {
			await withFault({ kind: 'clock-step', nodes: ['n1'], offsetMs }, async () => {
				near(await aheadMs('n1', 'n2'), offsetMs);
				near(await aheadMs('n3', 'n2'), 0);
			});
			near(await aheadMs('n1', 'n2'), 0);
		}
	});

	it.runIf(suite.supports('clock-step'))('does not undo a step that stays', async () => {
		for (const [offsetMs, expected] of [
			[-3_600_000, -3_600_000],
			[3_600_000, 0],
		] as const) {
			await withFault({ kind: 'clock-step', nodes: ['n1'], offsetMs, stays: true }, async () => {});
			near(await aheadMs('n1', 'n2'), expected);
		}
	});

	it.runIf(suite.supports('clock-step'))('adds the steps of a clock, and keeps them through a restart', async () => {
		await withFault({ kind: 'clock-step', nodes: ['n1'], offsetMs: 10_000 }, async () => {
			await withFault({ kind: 'clock-step', nodes: ['n1', 'n3'], offsetMs: 20_000 }, async () => {
				near(await aheadMs('n1', 'n2'), 30_000);
				near(await aheadMs('n3', 'n2'), 20_000);
				await withFault({ kind: 'crash', nodes: ['n1'] }, async () => {});
				near(await aheadMs('n1', 'n2'), 30_000);
			});
			near(await aheadMs('n1', 'n2'), 10_000);
		});
		near(await aheadMs('n1', 'n2'), 0);
	});

	it.runIf(suite.supports('clock-step') && suite.supports('clock-drift'))(
		'has a monotonic clock that drifts with the node, and never jumps',
		async () => {
			const session = suite.session();
			const pass = (): Promise<void> => session.sleep(500);
			/** How much the monotonic clock gains on real time, in milliseconds. */
			const gained = async (during: () => Promise<void>): Promise<number> => {
				const startNanos = session.now();
				const { value: before } = await session.request('n1', { type: 'monotonic' });
				await during();
				const { value: after } = await session.request('n1', { type: 'monotonic' });
				return (after as number) - (before as number) - (session.now() - startNanos) / 1e6;
			};
			near(await gained(pass), 0);
			for (const offsetMs of [60_000, -3_600_000]) {
				near(await gained(() => withFault({ kind: 'clock-step', nodes: ['n1'], offsetMs }, pass)), 0);
			}
			// Healing does not change the time that the clock has counted.
			const drifted = await gained(() => withFault({ kind: 'clock-drift', nodes: ['n1'], rate: 4 }, pass));
			expect(drifted).toBeGreaterThan(1_400);
		},
	);

	it.runIf(suite.supports('clock-skew'))('gives every clock a different error', async () => {
		await withFault({ kind: 'clock-skew', nodes: ['n1', 'n3'], offsetsMs: [5_000, -7_000] }, async () => {
			near(await aheadMs('n1', 'n2'), 5_000);
			near(await aheadMs('n3', 'n2'), -7_000);
		});
		for (const node of nodes) near(await aheadMs(node, 'n2'), 0);
	});

	it.runIf(suite.supports('clock-drift'))('makes a clock and its timers fast', async () => {
		const session = suite.session();
		await withFault({ kind: 'clock-drift', nodes: ['n1'], rate: 3 }, async () => {
			await session.sleep(1_000);
			// After one second, the clock is two seconds ahead.
			const ahead = await aheadMs('n1', 'n2');
			expect(ahead).toBeGreaterThan(1_800);
			expect(ahead).toBeLessThan(6_000);
			const start = session.now();
			const startOfCluster = session.cluster.clock.now();
			await session.request('n1', { type: 'timer', delayMs: 1_500 });
			expect(session.now() - start).toBeGreaterThan(450e6);
			expect(session.cluster.clock.now() - startOfCluster).toBeLessThan(1_400e6);
		});
		near(await aheadMs('n1', 'n2'), 0);
	});
}

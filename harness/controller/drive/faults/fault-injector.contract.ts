import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RepeatedFault } from '../../../model/index.ts';
import { deploymentOf, newRunId } from '../../../runtimes/contract/node-programs.ts';
import { ContractSession } from '../../../runtimes/contract/session.ts';
import { type Runtime, supportOf } from '../../../runtimes/runtime.ts';
import { Load } from '../clients/load.ts';
import { FaultInjector, type InjectedFault } from './fault-injector.ts';

/** The effect of repeated faults, such as crash loops, on real nodes. */
export function describeRepeatedFaults(runtime: Runtime): void {
	describe(`repeated faults on ${runtime.name}`, () => {
		let session: ContractSession;
		const errors: Error[] = [];
		let injector: FaultInjector;

		beforeAll(async () => {
			session = new ContractSession(await runtime.deploy(deploymentOf(newRunId())));
			const { cluster } = session;
			injector = new FaultInjector({
				cluster,
				load: new Load(cluster.random('load')),
				failed: (error) => errors.push(error),
			});
		});

		afterAll(async () => {
			await session?.cluster.shutdown();
			expect(errors).toEqual([]);
		});

		const during = async (fault: InjectedFault, then: () => Promise<void>): Promise<void> => {
			await session.cluster.drive((finish) =>
				injector.inject(fault, (outcome) => finish(outcome === 'not-now' ? new Error(outcome) : outcome)),
			);
			await then();
			await session.cluster.drive((finish) => injector.heal(fault, finish));
		};

		it.runIf(supportOf(runtime, 'crash-loop').supported).each([0, 300])(
			'a crash loop kills nodes repeatedly, %s ms after each start, and finally lets them run',
			async (upMs) => {
				await session.request('n1', { type: 'add', sync: true });
				const { value: before } = await session.request('n1', { type: 'read' });
				const fault: RepeatedFault = {
					kind: 'crash-loop',
					nodes: ['n1', 'n2'],
					downMs: 50,
					up: { kind: 'constant', ms: upMs },
				};
				const killsBefore = kills(session, 'n1');
				await during(fault, async () => {
					for (let ms = 0; ms < 20_000 && kills(session, 'n1') - killsBefore < 3; ms += 100) await session.sleep(100);
					expect(kills(session, 'n1') - killsBefore).toBeGreaterThanOrEqual(3);
					expect((await session.request('n3', { type: 'echo', value: 1 }))['value']).toBe(1);
				});
				for (const node of ['n1', 'n2']) await session.request(node, { type: 'echo', value: 2 });
				expect((await session.request('n1', { type: 'read' }))['value']).toBe(before);
				const killsAfter = kills(session, 'n1');
				await session.sleep(500);
				expect(kills(session, 'n1')).toBe(killsAfter);
			},
		);

		it.runIf(supportOf(runtime, 'clock-strobe').supported)(
			'a strobing clock jumps back and forth, and is finally correct',
			async () => {
				const offsetMs = 3_600_000;
				const isAhead = async (): Promise<boolean> => {
					const { value: reading } = await session.request('n1', { type: 'now' });
					const { value: reference } = await session.request('n2', { type: 'now' });
					return (reading as number) - (reference as number) > offsetMs / 2;
				};
				await during({ kind: 'clock-strobe', nodes: ['n1'], offsetMs, periodMs: 60 }, async () => {
					let jumps = 0;
					let was = await isAhead();
					for (let i = 0; i < 100; i++) {
						await session.sleep(20);
						const is = await isAhead();
						if (is !== was) jumps++;
						was = is;
					}
					expect(jumps).toBeGreaterThan(10);
				});
				expect(await isAhead()).toBe(false);
			},
		);
	});
}

function kills(session: ContractSession, node: string): number {
	return [...session.cluster.trace()]
		.map((line) => JSON.parse(line) as { readonly kind: string; readonly node?: string })
		.filter((row) => row.kind === 'kill' && row.node === node).length;
}

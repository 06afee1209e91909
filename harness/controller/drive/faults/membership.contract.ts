import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Inspection, MembershipFault, System } from '../../../model/index.ts';
import type { Cluster } from '../../../runtimes/cluster.ts';
import { newRunId } from '../../../runtimes/contract/node-programs.ts';
import { deployedProgram } from '../../../runtimes/deployment.ts';
import { type Runtime, supportOf } from '../../../runtimes/runtime.ts';
import { Load } from '../clients/load.ts';
import { type InjectDone, MembershipChanges } from './membership-changes.ts';

const nodes = ['n1', 'n2', 'n3'];

/** The members of a Raft cluster according to its leader. */
export function describeMembershipFaults(runtime: Runtime, raft: System): void {
	describe(`membership faults on ${runtime.name}`, () => {
		let cluster: Cluster;
		let changes: MembershipChanges;

		beforeAll(async () => {
			const program = deployedProgram(raft);
			cluster = await runtime.deploy({ runId: newRunId(), seed: '1', nodes, program });
			changes = new MembershipChanges({
				cluster,
				create: raft.createClient,
				operations: raft.membership ?? expect.fail('Expected Raft to have operations for membership'),
				load: new Load(cluster.random('load')),
				failed: (error) => expect.fail(error.message),
			});
		});

		afterAll(async () => cluster?.shutdown());

		const sleep = (ms: number): Promise<void> =>
			cluster.drive((finish) => void cluster.clock.setTimer(ms * 1e6, () => finish()));
		const eventually = async (condition: () => boolean): Promise<void> => {
			for (let i = 0; i < 200 && !condition(); i++) await sleep(50);
			expect(condition()).toBe(true);
		};
		const drive = (start: (done: InjectDone) => void): Promise<void> =>
			cluster.drive((finish) =>
				start((outcome) => finish(outcome === 'not-now' ? new Error('The change was not possible') : outcome)),
			);
		const leader = (): Inspection | undefined =>
			nodes.map((node) => cluster.inspect(node)).find((state) => state?.['role'] === 'leader');
		const voters = (): number => leader()?.['voters'] as number;

		it('removes a node and stops it, and adds it again when the fault is healed', async () => {
			await eventually(() => voters() === 3);
			const fault: MembershipFault = { kind: 'member-remove', nodes: ['n3'] };
			await drive((done) => changes.inject(fault, done));
			await eventually(() => voters() === 2);
			expect(cluster.inspect('n3')).toBeUndefined();
			expect(changes.missing).toEqual([]);
			await drive((done) => changes.heal(fault, done));
			expect(changes.missing).toEqual(['n3']);
			await eventually(() => voters() === 3 && changes.missing.length === 0);
			expect(cluster.inspect('n3')).toBeDefined();
		});

		it.runIf(supportOf(runtime, 'member-replace').supported)(
			'replaces a node by a new member that receives all data again',
			async () => {
				await eventually(() => voters() === 3);
				const log = (): number => (cluster.inspect('n2')?.['lastIndex'] ?? 0) as number;
				await eventually(() => log() > 1);
				const before = log();
				const fault: MembershipFault = { kind: 'member-replace', nodes: ['n2'] };
				await drive((done) => changes.inject(fault, done));
				await drive((done) => changes.heal(fault, done));
				await eventually(() => voters() === 3 && changes.missing.length === 0);
				await eventually(() => log() > before);
			},
		);

		it('reports that a change was not possible, without affecting a node, if the system does not answer', async () => {
			await eventually(() => voters() === 3);
			const crash = { kind: 'crash', nodes: ['n1', 'n2'] } as const;
			await cluster.drive((finish) => cluster.inject(crash, finish));
			const fault: MembershipFault = { kind: 'member-remove', nodes: ['n3'] };
			await expect(drive((done) => changes.inject(fault, done))).rejects.toThrow('The change was not possible');
			expect(changes.missing).toEqual(['n3']);
			await cluster.drive((finish) => cluster.heal(crash, finish));
			await eventually(() => voters() === 3 && changes.missing.length === 0);
		});
	});
}

import { describe, expect, it } from 'vitest';
import type { Registry, RunRecord, System } from '../../../model/index.ts';
import { expectCorrect } from '../../../runtimes/fixtures/expect-verdict.ts';
import type { Runtime } from '../../../runtimes/runtime.ts';
import { runTest } from '../../run-test.ts';
import { resolveOptions } from '../resolve-options.ts';

const ms = 1e6;

/** The effect of a schedule on a Raft cluster: the times and targets of its faults. */
export function describeSchedules(runtime: Runtime, raft: System, registry: Registry): void {
	const play = (schedule: string, timeMs = 4_000): Promise<RunRecord> => {
		const given = { system: raft.name, nodeCount: 3, schedule, timeMs, recoveryMs: 3_000, rate: 20, seed: '1' };
		const options = resolveOptions(given, registry, () => '1');
		return runTest(options, { registry, runtime, versions: { faultline: '', node: '' } });
	};
	const spans = ({ faults }: RunRecord) =>
		faults
			.filter(({ type }) => type === 'inject')
			.map(({ id, time, fault, nemesis }) => ({
				nemesis,
				fault,
				from: time / ms,
				to: (faults.find((event) => event.type === 'heal' && event.id === id)?.time ?? Infinity) / ms,
			}));
	/** A busy host may be late by any time, so only the simulation has an upper bound. */
	const near = (actual: number, expected: number): void => {
		expect(actual).toBeGreaterThanOrEqual(expected - 1);
		if (runtime.traits.deterministic) expect(actual).toBeLessThan(expected + 1);
	};

	const expectValid = ({ verdict }: RunRecord): void => {
		if (runtime.traits.deterministic) expect(verdict.valid).toBe(true);
		else expectCorrect(verdict);
	};

	describe(`a schedule on ${runtime.name}`, () => {
		it('injects at a time, and heals at another', async () => {
			const run = await play('at 500ms cut n1 from n2,n3; at 1s pause n2 for 400ms; at 2s heal cut; at 3s crash n3');
			const [cut, pause, crash] = spans(run);
			expect(cut?.fault.kind === 'cut' && cut.fault.links).toHaveLength(4);
			near(cut?.from ?? 0, 500);
			near(cut?.to ?? 0, 2_000);
			expect(pause?.fault).toEqual({ kind: 'pause', nodes: ['n2'] });
			near(pause?.from ?? 0, 1_000);
			near((pause?.to ?? 0) - (pause?.from ?? 0), 400);
			expect(crash?.fault).toEqual({ kind: 'crash', nodes: ['n3'] });
			// Faults that the schedule does not heal are healed when the faults end.
			near(crash?.to ?? 0, 4_000);
			expect(crash?.to).toBeLessThan(Infinity);
			expect(cut?.to).toBeLessThan(crash?.to ?? 0);
			expectValid(run);
		});

		it('injects repeatedly', async () => {
			const run = await play('every 1s pause one for 300ms');
			expect(spans(run)).toHaveLength(3);
			for (const [i, { from, to }] of spans(run).entries()) {
				near(from, 1_000 * (i + 1));
				expect(to).toBeGreaterThan(from + 299);
			}
		});

		it('hits a node when it becomes the leader', async () => {
			const run = await play('when a node becomes leader: crash it for 100ms', 6_000);
			expect(spans(run).length).toBeGreaterThanOrEqual(2);
			for (const { fault } of spans(run)) expect(fault.kind === 'crash' && fault.nodes).toHaveLength(1);
			expectValid(run);
		});

		it('hits only once with `once`', async () => {
			const run = await play('once when a node becomes leader: pause it for 1s');
			expect(spans(run)).toHaveLength(1);
		});

		it.runIf(runtime.traits.seesMessages)('hits the sender or the receiver of a message', async () => {
			const run = await play(
				'once when request_vote is sent: pause the receiver for 300ms\nonce when append_entries arrives: crash the sender for 300ms',
			);
			const kinds = spans(run).map(({ fault }) => fault.kind);
			expect(kinds.sort()).toEqual(['crash', 'pause']);
		});

		it('ends with an error if an event never happened', async () => {
			await expect(play('when a node becomes king: crash it for 1s', 1_000)).rejects.toMatchObject({
				name: 'RuntimeError',
				reason: 'fault-not-injected',
				message: expect.stringContaining('The statement `when a node becomes king: crash it for 1s`'),
			});
		});
	});
}

import { expect, it } from 'vitest';
import type { System } from '../../../harness/model/index.ts';
import { run } from '../../../library/run.ts';
import { pbft } from '../../index.ts';
import type { LogRecord } from './journal.ts';
import type { Proposal } from './messages.ts';
import { PbftNode } from './pbft.ts';

/** Each crash loses what follows the start of a view in the log: the records of the proposals that start it. */
class LosesFirstProposals extends PbftNode {
	#first: readonly Proposal[] = [];

	protected override redo(record: LogRecord): void {
		if (record.kind === 'entered') this.#first = record.proposals;
		if (record.kind === 'accepted') {
			const { view, number } = record.proposal;
			if (this.#first.some((proposal) => proposal.view === view && proposal.number === number)) return;
		}
		super.redo(record);
	}
}

// Else a primary that restarts gives the numbers of committed batches to other batches.
it.each([1, 2, 3])(
	'replicas that have entered a view know its first proposals after a crash (seed %i)',
	async (seed) => {
		const system: System = { ...pbft, createNode: (context) => new LosesFirstProposals(context) };
		const schedule = 'every 2s pause primary for 800ms; when new_view arrives: crash all for 20ms';
		const { verdict } = await run({ system, schedule, time: '8s', recovery: '3s', seed });
		expect(verdict).toMatchObject({ valid: true });
	},
);

/** A crash has cost the primary n2 the first message of view 1, and n1 has given up waiting for it. */
class StartsInViewChange extends PbftNode {
	protected override recover(): void {
		const { id } = this.context;
		this.redo(id === 'n2' ? { kind: 'entered', view: 1, proposals: [] } : { kind: 'left', view: id === 'n1' ? 2 : 1 });
	}
}

it('replicas leave a view that never begins, although one of them is already a view ahead', async () => {
	const system: System = { ...pbft, createNode: (context) => new StartsInViewChange(context) };
	const { verdict } = await run({ system, nemesis: 'none', time: '3s', recovery: '1s', seed: 1 });
	expect(verdict).toMatchObject({ valid: true });
});

import type { Anomaly } from '../../model/index.ts';
import type { Repetitions } from '../subject.ts';
import { stateAgeOf } from './describe-state.ts';
import type { NodeRow } from './node-states.ts';
import type { Replies, TracedReply } from './replies.ts';

/**
 * Polls the state of the nodes involved in an anomaly at the moment of their replies, because servers are otherwise
 * polled only twice a second. Returns the results as trace rows.
 */
export async function askNodes(
	{ witness, missed }: Pick<Anomaly, 'witness' | 'missed'>,
	replies: Replies,
	ask: Repetitions['ask'],
): Promise<readonly NodeRow[]> {
	const deciding = new Set([witness?.failing, missed?.by, missed?.change]);
	const rows: NodeRow[] = [];
	for (const invoked of deciding) {
		const reply = invoked === undefined ? undefined : replies.to({ invoked });
		if (reply !== undefined && stateAgeOf(reply) > 0) rows.push(...(await rowsOf(reply, ask)));
	}
	return rows.sort((a, b) => a.time - b.time);
}

async function rowsOf({ node, sentAt: time }: TracedReply, ask: Repetitions['ask']): Promise<readonly NodeRow[]> {
	const detail = await ask(node, time);
	if (detail === undefined) return [];
	return [
		{ time, kind: 'state', node, detail },
		{ time, kind: 'inspected', node },
	];
}

/** Inserts rows into a trace, each before the first line of its time. */
export function* withRows(trace: Iterable<string>, rows: readonly NodeRow[]): Generator<string> {
	let next = 0;
	for (const line of trace) {
		const time = next < rows.length ? Number(/"time":(\d+)/.exec(line)?.[1]) : 0;
		while (next < rows.length && rows[next]!.time <= time) yield JSON.stringify(rows[next++]);
		yield line;
	}
}

/** The files that a power failure has cut, and that a program then opened. The trace has them, so they need no repetition. */
import { posix } from 'node:path';
import type { CutFile, NodeId, StoryStep } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { proofOf } from '../proof.ts';
import type { StorySubject } from '../subject.ts';

interface CutFileRow {
	readonly time: number;
	readonly node: NodeId;
	readonly detail: CutFile;
}

const filesMax = 3;

/** Prefers the files that the log of the failure names, then the emptied ones, then the first after a lost change, or else the latest. */
export function cutFileSteps({ anomaly, run }: StorySubject, trace: Iterable<string>): readonly StoryStep[] {
	const { wrong, change } = proofOf(anomaly, run.history);
	const node = anomaly.at?.node;
	// A node that fails to start opens its files after the time of that anomaly.
	const until = wrong?.completedAt ?? Number.POSITIVE_INFINITY;
	const since = change?.invokedAt ?? Number.NEGATIVE_INFINITY;
	const rows: CutFileRow[] = [];
	for (const line of trace) if (line.includes('"kind":"cut-file"')) rows.push(JSON.parse(line));
	const isNamed = ({ detail }: CutFileRow): boolean =>
		anomaly.log?.some((line) => line.includes(posix.basename(detail.path))) === true;
	const rank = (row: CutFileRow): number => 2 * Number(isNamed(row)) + Number(row.detail.sizeAfter === 0);
	return rows
		.filter((row) => row.node === (node ?? row.node) && since <= row.time && row.time <= until)
		.sort((a, b) => rank(b) - rank(a) || (change === undefined ? b.time - a.time : a.time - b.time))
		.slice(0, filesMax)
		.map(stepOf);
}

function stepOf({ time, node, detail: { path, sizeBefore, sizeAfter } }: CutFileRow): StoryStep {
	// An undone rename brings an older file back, which is shorter but whole.
	const how = sizeAfter === 0 ? 'emptied' : `left with ${countOf(sizeAfter, 'byte')}`;
	const text = `${node} opens ${path}, which the power failure has ${how}. It had ${countOf(sizeBefore, 'byte')}`;
	return { time, kind: 'state', subject: node, text };
}

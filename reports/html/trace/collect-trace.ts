import { type Anomaly, type History, ownStoryOf, type RunRecord, traitsOf } from '../../../harness/model/index.ts';
import type { Router } from '../../../harness/wire/route.ts';
import { type Wire, WireReader } from '../../../harness/wire/wire-reader.ts';
import { byImportance } from '../../verdict/by-importance.ts';
import { momentOf, witnessOf } from '../../verdict/witness.ts';
import { ClientAnswers } from './client-answers.ts';
import type { ClockSetting } from './clock-setting.ts';
import { decodedPackets } from './decoded-packets.ts';
import { MessageReader, type Selection } from './messages.ts';
import { NodeReader } from './nodes.ts';
import { ClockReader } from './settings-of-trace.ts';
import type { ChangeData, CollectedTrace, MessagePart } from './trace-data.ts';
import { parseRow } from './trace-row.ts';

/** The maximum number of messages in the page. The user can open the trace file in the page to see all. */
const messagesMax = 3000;
/** The time before and after the anomaly that is shown, in nanoseconds. */
const margin = { before: 0.4e9, after: 0.2e9 };
/** Without an anomaly, the window is the first fault and this time after it. */
const afterFault = 1e9;

/** The data from a single pass over a trace. */
export interface ReadTrace {
	readonly collected: CollectedTrace;
	readonly answers: ClientAnswers;
	readonly wire: Wire;
	readonly logs: readonly { readonly time: number; readonly node: string; readonly text: string }[];
	/** The times of the anomaly, or else of the first fault. */
	readonly moments: readonly number[];
	/** The settings of clocks; absent if the trace is incomplete. */
	readonly clocks?: readonly ClockSetting[];
}

/** Returns undefined for a run without a trace. */
export function readTrace(run: RunRecord, router: Router): ReadTrace | undefined {
	if (run.trace === undefined) return undefined;
	const selection = selectionOf(run);
	const wireReader = new WireReader();
	const logs: ReadTrace['logs'][number][] = [];
	const messages = new MessageReader({ ...selection, max: messagesMax });
	const nodes = new NodeReader();
	const clocks = new ClockReader({ startsAnew: !traitsOf(run.options.runtime).deterministic });
	const answers = new ClientAnswers();
	let isWhole = true;
	for (const line of run.trace()) {
		const row = parseRow(line);
		if (row === undefined) {
			isWhole = false;
			continue;
		}
		messages.read(row);
		nodes.read(row);
		clocks.read(row);
		answers.read(row);
		wireReader.read(row);
		if (row.kind === 'log') logs.push({ time: row.time, node: row.node ?? '', text: String(row.detail) });
	}
	const wire = wireReader.wire();
	const story = ownStoryOf(run);
	const steps = [story, ...(story?.overlapping?.sides ?? [])].flatMap((part) => part?.steps ?? []);
	const moments = steps.length > 0 ? steps.map(({ time }) => time) : selection.moments;
	const collected = { trace: messages.data(decodedPackets(wire.conversations, router)), nodes: nodes.data() };
	return { collected, answers, wire, logs, moments, ...(isWhole && { clocks: clocks.settings }) };
}

/**
 * The part of the run with the anomaly that the report explains first. If it is long, the messages around its
 * operations and the steps of its story.
 */
function selectionOf(run: RunRecord): Selection & Required<Pick<Selection, 'moments'>> {
	for (const anomaly of byImportance(run.verdict)) {
		const broken = momentOf(anomaly);
		if (broken !== null) return { part: around(broken, broken), moments: [broken] };
		const { operations } = witnessOf(anomaly, run.history);
		if (operations.length === 0) continue;
		const ends = operations.flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt]).filter(Number.isFinite);
		const steps = ownStoryOf(run)?.steps.filter(({ kind }) => kind !== 'fault') ?? [];
		const moments = [...ends, ...steps.map(({ time }) => time)];
		return {
			part: around(Math.min(...moments), Math.max(...moments)),
			moments,
			change: changeOf(anomaly, run.history),
		};
	}
	const fault = run.faults[0]?.time ?? margin.before;
	return { part: around(fault, fault + afterFault), moments: [fault] };
}

function around(begin: number, end: number): MessagePart {
	return [Math.max(0, begin - margin.before), end + margin.after];
}

function changeOf({ missed }: Anomaly, history: History): ChangeData | null {
	if (missed === undefined) return null;
	const { process, f, key, input } = history.operation(missed.change);
	return { process, f, ...(key !== undefined && { key }), input };
}

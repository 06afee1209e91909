import {
	type EventType,
	eventTypes,
	type History,
	type HistoryColumns,
	type Operation,
	UsageError,
} from '../../../harness/model/index.ts';
import { requireOneObject } from '../../forms/one-object.ts';
import { type Poll, pairsOf, pollAt, sentOffset } from './answers.ts';
import { JepsenClients } from './jepsen.ts';
import { Log } from './log.ts';

/** The evidence of a history about logs. */
export interface KafkaEvidence {
	/** By key. */
	readonly logs: ReadonlyMap<string, Log>;
	/** The indices of polls that succeeded. */
	readonly polls: readonly number[];
	readonly finalPolls: readonly number[];
	/** `commit_offsets` that did not fail, and `list_committed_offsets` that succeeded, in order. */
	readonly commits: readonly Operation[];
	/** The indices of successful transactions that both send and poll. */
	readonly transactions: readonly number[];
	/** The poll with this index. There are too many polls to keep an object for each. */
	pollAt(invoked: number): Poll;
}

const functions = ['send', 'poll', 'final-poll', 'commit_offsets', 'list_committed_offsets'];
const [invocation, success, failure] = ['invoke', 'ok', 'fail'].map((type) => eventTypes.indexOf(type as EventType));

export function evidenceOf(history: History): KafkaEvidence {
	const isJepsen = JepsenClients.haveWritten(history.columns, history.length);
	// Only our own `send` names its log in the key.
	requireOneObject('kafka', history, (f) => isJepsen || f !== 'send');
	return isJepsen ? evidenceOfJepsen(history) : evidenceOfOurs(history);
}

function evidenceOfJepsen({ columns, length }: History): KafkaEvidence {
	const logs = new Map<string, Log>();
	const clients = new JepsenClients(columns, (key) => logOf(logs, key));
	const polls: number[] = [];
	for (let index = 0; index < length; index++) {
		if (columns.types[index] !== invocation) continue;
		const type = columns.types[columns.partners[index]!];
		if (!clients.add(index, type === success ? 'ok' : type === failure ? 'fail' : 'info')) continue;
		polls.push(index);
		notePoll(clients.pollAt(index), logs);
	}
	const transactions = polls.filter((index) => clients.isSending(index));
	return { logs, polls, finalPolls: [], commits: [], transactions, pollAt: (index) => clients.pollAt(index) };
}

function evidenceOfOurs(history: History): KafkaEvidence {
	const logs = new Map<string, Log>();
	const polls: number[] = [];
	const finalPolls: number[] = [];
	const commits: Operation[] = [];
	const { columns } = history;
	const { types, partners, functionIds } = columns;
	for (let index = 0; index < history.length; index++) {
		if (types[index] !== invocation) continue;
		const f = columns.functions[functionIds[index]!]!;
		const isOk = types[partners[index]!] === success;
		if (f === 'poll' || f === 'final-poll') {
			if (!isOk) continue;
			(f === 'poll' ? polls : finalPolls).push(index);
			notePoll(pollAt(columns, index), logs);
		} else if (f === 'send') noteSend(columns, index, logs);
		else if (f === 'commit_offsets') commits.push(history.operation(index));
		else if (f !== 'list_committed_offsets') {
			throw new UsageError(`Expected the operations ${functions.join(', ')} of a log, got \`${f}\` at index ${index}`);
		} else if (isOk) commits.push(history.operation(index));
	}
	const known = commits.filter(({ type }) => type !== 'fail');
	return { logs, polls, finalPolls, commits: known, transactions: [], pollAt: (index) => pollAt(columns, index) };
}

function noteSend(columns: HistoryColumns, invoked: number, logs: Map<string, Log>): void {
	const completed = columns.partners[invoked]!;
	const type = columns.types[completed];
	const message = columns.value(invoked);
	const log = logOf(logs, String(columns.key(invoked)));
	log.sent(message, { send: invoked, sendFailed: type === failure });
	if (type === success) log.acknowledged(message, sentOffset(columns.value(completed), invoked), completed);
}

function notePoll({ invoked, records }: Poll, logs: Map<string, Log>): void {
	for (const key in records) {
		const log = logOf(logs, key);
		for (const pair of pairsOf(records[key] ?? [], invoked)) log.polled(pair[1], pair[0], invoked);
	}
}

function logOf(logs: Map<string, Log>, key: string): Log {
	let log = logs.get(key);
	if (log === undefined) {
		log = new Log(key);
		logs.set(key, log);
	}
	return log;
}

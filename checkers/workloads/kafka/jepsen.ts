import { type HistoryColumns, type JsonValue, UsageError } from '../../../harness/model/index.ts';
import { fieldsOf, type OffsetAndMessage, type Offsets, type Poll, pairsOf } from './answers.ts';
import type { Log } from './log.ts';

/** `['send', key, message]`, answered with `['send', key, [offset, message]]`; `['poll']`, answered with `['poll', records]`. */
type Step = readonly [f: string, first?: JsonValue, second?: JsonValue];

const transactions = ['send', 'poll', 'txn'];
/** Functions that show nothing about logs. */
const others = ['crash', 'debug-topic-partitions', 'close', 'open'];

/**
 * Reads the operations of Jepsen's workload `kafka`, which Maelstrom and tests of Redpanda use too. Each is a list of steps. A
 * consumer that assigned itself to keys continues each poll where the last one ended. One that subscribed may be moved to
 * any offset, so only the records of one poll are compared.
 */
export class JepsenClients {
	readonly #columns: HistoryColumns;
	readonly #logOf: (key: string) => Log;
	/** By process: the next offset of each key. Absent for a process that has not assigned itself. */
	readonly #positions = new Map<number, Map<string, number>>();
	readonly #polls = new Map<number, Poll>();

	constructor(columns: HistoryColumns, logOf: (key: string) => Log) {
		this.#columns = columns;
		this.#logOf = logOf;
	}

	/** Whether a history has this form. */
	static haveWritten(columns: HistoryColumns, length: number): boolean {
		for (let index = 0; index < length; index++) {
			const f = columns.functions[columns.functionIds[index]!]!;
			if (transactions.includes(f)) return isSteps(columns.value(index));
		}
		return false;
	}

	pollAt(invoked: number): Poll {
		return this.#polls.get(invoked)!;
	}

	/** Whether an operation also sends. */
	isSending(invoked: number): boolean {
		return stepsOf(this.#columns.value(invoked), invoked).some(([f]) => f === 'send');
	}

	/** Notes an operation. Returns whether it is a successful poll. */
	add(invoked: number, outcome: 'ok' | 'fail' | 'info'): boolean {
		const { functions, functionIds, partners, processes } = this.#columns;
		const f = functions[functionIds[invoked]!]!;
		const process = processes[invoked]!;
		const completed = partners[invoked]!;
		if (f === 'assign' && outcome === 'ok') this.#positions.set(process, new Map());
		else if (f === 'subscribe' || f === 'crash') this.#positions.delete(process);
		else if (transactions.includes(f)) {
			const asked = stepsOf(this.#columns.value(invoked), invoked);
			const answered = outcome === 'ok' ? stepsOf(this.#columns.value(completed), invoked) : [];
			this.#noteSends(asked, answered, { invoked, completed, isFailed: outcome === 'fail' });
			return this.#notePolls(asked, answered, { invoked, process, isOk: outcome === 'ok' });
		} else if (!others.includes(f) && f !== 'assign') {
			const known = [...transactions, 'assign', 'subscribe', ...others].join(', ');
			throw new UsageError(`Expected the operations ${known} of a log, got \`${f}\` at index ${invoked}`);
		}
		return false;
	}

	#noteSends(
		asked: readonly Step[],
		answered: readonly Step[],
		{
			invoked,
			completed,
			isFailed,
		}: { readonly invoked: number; readonly completed: number; readonly isFailed: boolean },
	): void {
		for (const [i, [f, key = null, message = null]] of asked.entries()) {
			if (f !== 'send') continue;
			const log = this.#logOf(String(key));
			log.sent(message, { send: invoked, sendFailed: isFailed });
			const answer = answered[i]?.[2];
			const offset = Array.isArray(answer) ? answer[0] : undefined;
			if (typeof offset === 'number') log.acknowledged(message, offset, completed);
		}
	}

	#notePolls(
		asked: readonly Step[],
		answered: readonly Step[],
		{ invoked, process, isOk }: { readonly invoked: number; readonly process: number; readonly isOk: boolean },
	): boolean {
		if (!asked.some(([f]) => f === 'poll')) return false;
		const positions = this.#positions.get(process);
		// Whether a failed poll has moved the consumer depends on the client.
		if (!isOk) {
			if (positions !== undefined) this.#positions.set(process, new Map());
			return false;
		}
		const records = new Map<string, OffsetAndMessage[]>();
		for (const [f, found = null] of answered) {
			if (f !== 'poll') continue;
			for (const [key, pairs] of Object.entries(fieldsOf(found, invoked))) {
				const known = pairsOf(Array.isArray(pairs) ? pairs.filter((pair) => pair?.[0] !== null) : pairs, invoked);
				records.set(key, [...(records.get(key) ?? []), ...known]);
			}
		}
		const from: Offsets = Object.fromEntries(positions ?? []);
		this.#polls.set(invoked, { invoked, process, from, records: Object.fromEntries(records), node: undefined });
		for (const [key, pairs] of records) {
			const last = pairs.at(-1);
			if (last !== undefined) positions?.set(key, last[0] + 1);
		}
		return true;
	}
}

function isSteps(value: JsonValue): value is JsonValue & readonly Step[] {
	return (
		Array.isArray(value) &&
		value.length > 0 &&
		value.every((step) => Array.isArray(step) && transactions.includes(step[0]))
	);
}

function stepsOf(value: JsonValue, invoked: number): readonly Step[] {
	if (isSteps(value)) return value;
	if (value === null || (Array.isArray(value) && value.length === 0)) return [];
	throw new UsageError(`Expected steps \`send\` and \`poll\`, got ${JSON.stringify(value)} at index ${invoked}`);
}

import {
	type Checker,
	defineChecker,
	type History,
	type JsonValue,
	type Operation,
} from '../../harness/model/index.ts';
import { causalReverseForms } from '../forms/built-in-forms.ts';
import { judgeInForm } from '../forms/read-forms.ts';
import { AnomalyCollector } from '../shared/anomaly-collector.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import { type ValueMap, ValuesByKey } from '../shared/values-by-key.ts';
import { verdictOf } from '../shared/verdict.ts';

/** A written value. */
interface Written {
	readonly write: Operation;
	/** The first position at which a write of it was invoked. */
	readonly invoked: number;
	/** The first position at which a write of it was acknowledged; `Infinity` if none was. */
	completed: number;
}

/**
 * The checker `causal-reverse`, after Jepsen's workload of this name: `write` inserts a value, and `read` returns all values of a
 * key. If a read contains a value, it must also contain every value whose write was acknowledged before the write of the first
 * one began. Strict serializability guarantees this, serializability does not.
 *
 * Only the order is checked. A read may miss the latest values; `set-full` finds values that are lost.
 */
export const causalReverse: Checker = defineChecker({
	name: 'causal-reverse',
	description: 'a read that contains a value also contains everything that was acknowledged before its write began',
	prepare(options) {
		refuseOptions('causal-reverse', options);
		return ({ history }) => judgeInForm(causalReverseForms, history, judge);
	},
});

function judge(history: History) {
	const written = writtenIn(history);
	const acknowledged = new Map<ValueMap<Written>, readonly Written[]>();
	const collector = new AnomalyCollector();
	let reads = 0;
	for (const operation of history.operations()) {
		const { f, type, key, output } = operation;
		if (f !== 'read' || type !== 'ok') continue;
		reads++;
		const values = written.of(key);
		const sorted = acknowledged.get(values) ?? byCompletion(values);
		acknowledged.set(values, sorted);
		judgeRead(operation, elementsOf(output), { values, sorted }, collector);
	}
	return {
		...verdictOf(collector, reads === 0 ? 'nothing was tested: no read succeeded' : undefined),
		statistics: { reads },
	};
}

function writtenIn(history: History): ValuesByKey<Written> {
	const written = new ValuesByKey<Written>();
	for (const write of history.operations()) {
		const { f, type, key, input, invoked, completed } = write;
		if (f !== 'write' || type === 'fail') continue;
		const value = written.getOrCreate(key, input, () => ({ write, invoked, completed: Number.POSITIVE_INFINITY }));
		value.completed = Math.min(value.completed, completed);
	}
	return written;
}

function byCompletion(values: ValueMap<Written>): readonly Written[] {
	return [...values.entries()]
		.filter(({ completed }) => completed !== Number.POSITIVE_INFINITY)
		.sort((a, b) => a.completed - b.completed);
}

/** Looks for a value that is missing, although a later one is there. */
function judgeRead(
	read: Operation,
	elements: readonly JsonValue[],
	{ values, sorted }: { readonly values: ValueMap<Written>; readonly sorted: readonly Written[] },
	collector: AnomalyCollector,
): void {
	const unknown: Written = { write: read, invoked: -1, completed: Number.POSITIVE_INFINITY };
	const seen = new Set(elements.map((element) => values.find(element) ?? unknown));
	const last = [...seen].reduce((latest, one) => (one.invoked > latest.invoked ? one : latest), unknown);
	for (const earlier of sorted) {
		if (earlier.completed >= last.invoked) return;
		if (seen.has(earlier)) continue;
		const [missing, present] = [earlier, last].map(({ write }) => JSON.stringify(write.input));
		collector.add('causal-reverse', () => ({
			message:
				`Client ${read.process}'s read contains ${present}, but not ${missing}, ` +
				`which had been acknowledged before the write of ${present} began.`,
			operations: [earlier.write.invoked, last.write.invoked, read.invoked].sort((a, b) => a - b),
		}));
		return;
	}
}

function elementsOf(output: JsonValue): readonly JsonValue[] {
	return Array.isArray(output) ? output : [];
}

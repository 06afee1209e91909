import type {
	Generator,
	GeneratorContext,
	GeneratorEvent,
	Invocation,
	JsonValue,
} from '../../../harness/model/index.ts';

/** Offsets by key. */
export type ClientOffsets = { readonly [key: string]: number };

/** Maelstrom's keys are decimal strings. */
export const logKeys: readonly string[] = Array.from({ length: 8 }, (_, i) => String(i));
const keysOfConsumer = 4;

/** The state of a client that reads: it polls the same logs until it selects new ones. */
interface Consumer {
	/** The next offset to poll. */
	readonly next: ClientOffsets;
	/** The last offsets that it polled and did not commit. */
	readonly polled: ClientOffsets;
}

interface State {
	readonly count: number;
	/** The consumers by thread. */
	readonly consumers: ReadonlyMap<number, Consumer>;
}

/** Clients send messages, poll logs from their last offset, commit offsets, and start again from committed ones. */
export function logOperations(state: State = { count: 0, consumers: new Map() }): Generator {
	const self: Generator = {
		next(context) {
			if (context.freeProcesses.length === 0) return { type: 'pending', rest: self };
			const process = context.random.pick(context.freeProcesses) as number;
			const invocation = nextInvocation(state, process % context.concurrency, context);
			const rest = logOperations({ ...state, count: state.count + 1 });
			return { type: 'operation', operation: { process, time: context.time, invocation }, rest };
		},
		update({ concurrency }, event) {
			const thread = (event.process as number) % concurrency;
			const before = state.consumers.get(thread);
			const after = follow(before, event);
			if (after === undefined || after === before) return self;
			return logOperations({ ...state, consumers: new Map(state.consumers).set(thread, after) });
		},
	};
	return self;
}

function nextInvocation({ count, consumers }: State, thread: number, { random }: GeneratorContext): Invocation {
	if (random.chance(0.5)) return { f: 'send', key: random.pick(logKeys), value: count };
	const consumer = consumers.get(thread);
	if (consumer === undefined || random.chance(0.03)) {
		return { f: 'list_committed_offsets', value: random.shuffle(logKeys).slice(0, keysOfConsumer) };
	}
	const { next, polled } = consumer;
	if (Object.keys(polled).length > 0 && random.chance(0.3)) return { f: 'commit_offsets', value: polled };
	return { f: 'poll', value: next };
}

/** The consumer after this event. */
function follow(consumer: Consumer | undefined, { f, type, value }: GeneratorEvent): Consumer | undefined {
	if (f === 'list_committed_offsets') {
		if (type === 'invoke') return { next: startOf(value as readonly string[]), polled: {} };
		return consumer && type === 'ok'
			? { ...consumer, next: { ...consumer.next, ...(value as ClientOffsets) } }
			: consumer;
	}
	if (consumer === undefined || type !== 'ok') return consumer;
	if (f === 'commit_offsets') return { ...consumer, polled: {} };
	if (f !== 'poll') return consumer;
	const last = lastOffsets(value);
	return { next: { ...consumer.next, ...after(last) }, polled: { ...consumer.polled, ...last } };
}

export function startOf(keys: readonly string[]): ClientOffsets {
	return Object.fromEntries(keys.map((key) => [key, 0]));
}

/** The last offset of each log in the answer to a poll. */
export function lastOffsets(records: JsonValue): ClientOffsets {
	const logs = Object.entries(records as { readonly [key: string]: readonly (readonly [number, JsonValue])[] });
	return Object.fromEntries(logs.map(([key, pairs]) => [key, pairs.at(-1)?.[0] ?? 0]));
}

export function after(offsets: ClientOffsets): ClientOffsets {
	return Object.fromEntries(Object.entries(offsets).map(([key, offset]) => [key, offset + 1]));
}

import type { JsonValue } from '../../model/index.ts';
import type { ForeignOperation } from '../foreign-events.ts';
import { timeOf } from '../jepsen-entry.ts';
import type { TextLocation } from '../text/malformed-text.ts';
import { type EtcdFields, isFields, listOf, numberOf, textOf, valueIn } from './raw-values.ts';

type Event = { readonly [field: string]: JsonValue };

/** Whether a record is a watch of `watch.json`, and not an operation. */
export function isWatch(record: JsonValue): record is EtcdFields {
	return isFields(record) && isFields(record['Request']) && !('Call' in record);
}

/**
 * Converts watches to operations of the model `etcd`. Each watch is one `watch` with all that it received. Each revision
 * that some watch received is also one `event`, which shows that the change had taken effect.
 */
export class Watches {
	readonly #watches: ForeignOperation[] = [];
	/** By revision and content: the earliest answer that contains it. */
	readonly #events = new Map<string, ForeignOperation>();

	get operations(): readonly ForeignOperation[] {
		return [...this.#watches, ...this.#events.values()];
	}

	add(location: TextLocation, record: EtcdFields): void {
		const responses = listOf(record['Responses']);
		const times = responses.map(({ Time }) => timeOf(Time ?? null) ?? 0);
		const answers = responses.map((response, i) => this.#answerOf(location, response, times[i]!));
		this.#watches.push({
			location,
			process: null,
			f: 'watch',
			input: requestOf(record['Request'] as EtcdFields),
			output: answers,
			type: 'ok',
			calledAt: times[0] ?? 0,
			returnedAt: times.at(-1) ?? 0,
		});
	}

	#answerOf(location: TextLocation, response: EtcdFields, returnedAt: number): Event {
		const events = listOf(response['Events']).map(eventOf);
		for (const revision of new Set(events.map((event) => event['revision'] as number))) {
			const changes = events.filter((event) => event['revision'] === revision);
			const name = `${revision} ${JSON.stringify(changes)}`;
			const known = this.#events.get(name);
			if (known !== undefined && known.returnedAt <= returnedAt) continue;
			const output = { revision, changes: changes.map(({ revision: _, ...change }) => change) };
			const interval = { calledAt: Number.NEGATIVE_INFINITY, returnedAt };
			this.#events.set(name, { location, process: null, f: 'event', input: null, output, type: 'ok', ...interval });
		}
		const revision = numberOf(response['Revision']);
		return {
			events,
			...(response['IsProgressNotify'] === true && { progress: revision ?? 0 }),
		};
	}
}

function requestOf({ Key, Revision, WithPrefix }: EtcdFields): JsonValue {
	const revision = numberOf(Revision);
	return {
		key: textOf(Key),
		...(WithPrefix === true && { prefix: true }),
		...(revision !== undefined && { revision }),
	};
}

function eventOf({ Type, Key, Value, Revision, IsCreate }: EtcdFields): Event {
	const revision = numberOf(Revision) ?? 0;
	if (Type === 'delete-operation') return { delete: textOf(Key), revision };
	return { put: textOf(Key), value: valueIn(Value), create: IsCreate === true, revision };
}

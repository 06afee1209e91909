import type { JsonValue, Link, Message, NodeId } from '../../../model/index.ts';
import type { ConditionChange, LinkCondition } from '../../conditions.ts';
import { cutOffLine } from '../cut-off-line.ts';

/** One line of `trace.jsonl.gz`, in the format of the simulation. */
export type RealTraceRow =
	| ({ readonly kind: 'send' | 'deliver' | 'drop' } & Message)
	| Exclude<ConditionChange, { readonly kind: 'link' | 'repair' | 'revive' }>
	/** Its disk failed. */
	| { readonly kind: 'end'; readonly node: NodeId }
	| { readonly kind: 'state'; readonly node: NodeId; readonly detail: JsonValue }
	/** A server's state was polled. */
	| { readonly kind: 'inspected'; readonly node: NodeId }
	| ({ readonly kind: 'link'; readonly condition: LinkCondition } & Link);

/**
 * The maximum length of the trace in characters, so that a long run under load, or a node that floods its peers, does
 * not fill the memory.
 */
const lengthMax = 256 * 1024 * 1024;

/**
 * Records the visible events of real nodes, in order. After a limit it only counts; the last line states the number
 * of missing events.
 */
export class RealTrace {
	/** Strings need a fraction of the memory of message objects, and cause less garbage collection. */
	readonly #lines: string[] = [];
	#length = 0;
	#dropped = 0;

	/** @param time nanoseconds since the start of the run */
	record(time: number, row: RealTraceRow): void {
		if (this.#length >= lengthMax) {
			this.#dropped++;
			return;
		}
		const line = JSON.stringify({ time, ...row });
		this.#length += line.length;
		this.#lines.push(line);
	}

	*lines(): Generator<string> {
		yield* this.#lines;
		if (this.#dropped > 0) yield cutOffLine(this.#dropped);
	}
}

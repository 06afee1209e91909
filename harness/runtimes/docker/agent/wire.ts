import type { Socket } from 'node:net';
import type { Random } from '../../../model/index.ts';
import { startTimer } from '../../../model/support/timer.ts';
import type { LinkCondition } from '../../conditions.ts';
import { drawMs } from '../../shared/distribution.ts';

/** If more data than this is buffered for one connection, the sender gets backpressure. */
const waitingBytesMax = 4 * 1024 * 1024;

const newline = 0x0a;
/** The beginning of a message. Other lines are greetings and keep-alives, which link faults do not affect. */
const brace = 0x7b;

export interface WireOptions {
	readonly from: Socket;
	readonly to: Socket;
	/** Returns the current condition of the link. */
	readonly conditionOf: () => LinkCondition;
	readonly random: Random;
}

/**
 * One connection from a peer to the node, as lines. It is a stream, so a delayed line holds back all later ones, like a
 * late packet in TCP. TCP would repair duplicates and reordering, so the proxy applies them to whole messages: it
 * duplicates them, or removes them from the stream and inserts them later.
 */
export class PeerWire {
	readonly #options: WireOptions;
	/** The start of an incomplete line. */
	#rest: Buffer = Buffer.alloc(0);
	/** The delayed messages in order. Null is the end of the stream. */
	readonly #waiting: { readonly bytes: Buffer | null; readonly dueMs: number }[] = [];
	readonly #held = new Set<() => void>();
	/** The peer has ended the stream, and no message is waiting. */
	#ended = false;
	#waitingBytes = 0;
	#cancelWait: (() => void) | undefined;

	constructor(options: WireOptions) {
		this.#options = options;
		options.to.on('close', () => {
			for (const cancel of [this.#cancelWait, ...this.#held]) cancel?.();
		});
	}

	push(chunk: Buffer): void {
		const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
		const end = bytes.lastIndexOf(newline) + 1;
		this.#rest = bytes.subarray(end);
		if (end > 0) this.#carry(bytes.subarray(0, end));
	}

	end(): void {
		if (this.#rest.length > 0) this.#queue(this.#rest, 0);
		this.#queue(null, 0);
	}

	#carry(lines: Buffer): void {
		const { conditionOf, random } = this.#options;
		const condition = conditionOf();
		const delayMs = condition.delays.reduce((sum, delay) => sum + drawMs(delay, random), 0);
		const { duplicateProbability, reorderProbability, reorderHoldMs } = condition;
		if (duplicateProbability === 0 && reorderProbability === 0) {
			this.#queue(lines, delayMs);
			return;
		}
		const passing: Buffer[] = [];
		for (const line of eachLine(lines)) {
			for (const copy of this.#copiesOf(line, duplicateProbability)) {
				if (isMessage(copy) && random.chance(reorderProbability)) this.#hold(copy, delayMs + reorderHoldMs);
				else passing.push(copy);
			}
		}
		if (passing.length > 0) this.#queue(Buffer.concat(passing), delayMs);
	}

	#copiesOf(line: Buffer, probability: number): readonly Buffer[] {
		return isMessage(line) && this.#options.random.chance(probability) ? [line, line] : [line];
	}

	#hold(message: Buffer, ms: number): void {
		this.#count(message.length);
		const cancel = startTimer(ms, () => {
			this.#held.delete(cancel);
			this.#count(-message.length);
			this.#pass(message);
			this.#passEnd();
		});
		this.#held.add(cancel);
	}

	#queue(bytes: Buffer | null, delayMs: number): void {
		const behind = this.#waiting.at(-1);
		if (behind === undefined && delayMs === 0) {
			this.#pass(bytes);
			return;
		}
		this.#waiting.push({ bytes, dueMs: Math.max(performance.now() + delayMs, behind?.dueMs ?? 0) });
		this.#count(bytes?.length ?? 0);
		if (behind === undefined) this.#wait();
	}

	#wait(): void {
		const next = this.#waiting[0];
		if (next === undefined) return;
		this.#cancelWait = startTimer(Math.max(0, next.dueMs - performance.now()), () => this.#passDue());
	}

	#passDue(): void {
		const now = performance.now();
		for (let next = this.#waiting[0]; next !== undefined && next.dueMs <= now; next = this.#waiting[0]) {
			this.#waiting.shift();
			this.#count(-(next.bytes?.length ?? 0));
			this.#pass(next.bytes);
		}
		this.#wait();
	}

	#count(bytes: number): void {
		this.#waitingBytes += bytes;
		if (this.#waitingBytes > waitingBytesMax) this.#options.from.pause();
		else if (bytes < 0) this.#options.from.resume();
	}

	#pass(bytes: Buffer | null): void {
		const { to, conditionOf } = this.#options;
		if (bytes === null) {
			this.#ended = true;
			this.#passEnd();
		}
		// A cut loses the messages in transit.
		else if (to.writable && !conditionOf().cut) to.write(bytes);
	}

	/** Always after the last held message, because timers of a busy process may fire out of order. */
	#passEnd(): void {
		if (this.#ended && this.#held.size === 0) this.#options.to.end();
	}
}

function isMessage(line: Buffer): boolean {
	return line[0] === brace;
}

/** Each line, with its newline. */
function* eachLine(lines: Buffer): Generator<Buffer> {
	for (let start = 0; start < lines.length;) {
		const end = lines.indexOf(newline, start) + 1;
		yield lines.subarray(start, end);
		start = end;
	}
}

import type { Inspection, JsonValue, MessageBody } from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import { DataRecorder } from './data-recorder.ts';
import { DataError, eventStormError } from './program-errors.ts';
import { hashText } from './trace-hash.ts';
import { type TraceCause, type TraceKind, type TraceLabel, traceKinds } from './trace-label.ts';
import { TraceLines } from './trace-lines.ts';

const kindNumbers = Object.fromEntries(traceKinds.map((kind, number) => [kind, number])) as Record<TraceKind, number>;

const causes: ReadonlySet<TraceKind> = new Set(['start', 'deliver', 'timer', 'synced', 'resume']);

/** All events, in order. They are hashed immediately and, if `keep` is set, stored for `trace.jsonl.gz`. */
export class Trace {
	readonly #recorder: DataRecorder;
	readonly #lines: TraceLines | undefined;
	/** The body of each message, by its number, if the trace is kept. */
	readonly #bodies: JsonValue[] = [];
	readonly #counts: number[] = traceKinds.map(() => 0);
	readonly #labels: TraceLabel[] = [];
	readonly #eventsPerSecondMax: number;
	#length = 0;
	/** The length at which the event rate is checked next. The last check was at `#reviewedAt`. */
	#reviewLength: number;
	#reviewedAt = 0;
	/** The number of messages of clients at the last check. */
	#requests = 0;
	#causeNumber = 0;
	#causeLabel: TraceLabel | undefined;
	#messageType: string | undefined;

	constructor(keep: boolean, eventsPerSecondMax: number) {
		this.#eventsPerSecondMax = eventsPerSecondMax;
		this.#reviewLength = eventsPerSecondMax;
		this.#recorder = new DataRecorder(keep);
		if (keep) this.#lines = new TraceLines();
	}

	label(kind: TraceKind, subject: string, other: string): TraceLabel {
		const hash = hashText(`${kind} ${subject} ${other}`);
		const label = {
			kind,
			kindNumber: kindNumbers[kind],
			subject,
			other,
			hash,
			count: 0,
			isRequest: kind === 'send' && isClient(subject),
			isCause: causes.has(kind),
		};
		this.#labels.push(label);
		return label;
	}

	/** Takes data from a node, and returns a copy that shares nothing with it. Throws a `TypeError` unless it is JSON data. */
	record(time: number, label: TraceLabel, detail: unknown): JsonValue {
		const recorder = this.#recorder;
		recorder.word(label.hash);
		recorder.number(time);
		let copy: JsonValue;
		try {
			copy = recorder.take(detail, label.kind);
		} catch (error) {
			throw refusalOf(error);
		}
		this.#push(time, label, recorder.kept);
		return copy;
	}

	/** `record` for some fields of an object. Their copies go to `copies`. */
	recordFields(
		time: number,
		label: TraceLabel,
		from: Inspection,
		names: readonly string[],
		copies: Record<string, JsonValue>,
	): void {
		const recorder = this.#recorder;
		recorder.word(label.hash);
		recorder.number(time);
		try {
			recorder.takeFields(from, names, copies);
		} catch (error) {
			throw refusalOf(error);
		}
		this.#push(time, label, recorder.kept);
	}

	/** `record` for a message. Returns the number of messages sent before. */
	recordSending(time: number, label: TraceLabel, body: MessageBody): MessageBody {
		const copy = this.record(time, label, body) as MessageBody;
		if (this.#lines?.isCutOff === false) this.#bodies.push(this.#recorder.kept);
		return copy;
	}

	/**
	 * Records a message that arrives or is lost. Its content was hashed when it was sent, so only its number is
	 * hashed.
	 */
	recordMessage(time: number, label: TraceLabel, number: number, type: string): void {
		const recorder = this.#recorder;
		recorder.word(label.hash);
		recorder.number(time);
		recorder.number(number);
		this.#push(time, label, this.#bodies[number] ?? null);
		if (label.isCause) this.#messageType = type;
	}

	/** Adds a line that is not an event of the run: it changes neither the hash nor any count. */
	note(time: number, label: TraceLabel, detail: JsonValue): void {
		this.#lines?.push(time, label, detail);
	}

	/** The number of events of this kind, recorded or not. */
	count(kind: TraceKind): number {
		return this.#counts[kindNumbers[kind]]!;
	}

	/** The last event that made a node act. */
	get cause(): TraceCause {
		return { number: this.#causeNumber, label: this.#causeLabel, messageType: this.#messageType };
	}

	digest(): string {
		return this.#recorder.digest();
	}

	/** Sets the time from which `lines` counts. */
	startAt(time: number): void {
		if (this.#lines !== undefined) this.#lines.startsAt = time;
	}

	/** A node that resumes handles these events of its pause at once. That is no storm. */
	expectBacklog(events: number): void {
		this.#reviewLength += events * usualEventsPerRequest;
	}

	/** Keeps no further lines. The events are still hashed and counted. */
	cutOff(): void {
		if (this.#lines !== undefined) this.#lines.isCutOff = true;
	}

	/** One JSON object per line; empty if the trace is not kept. */
	lines(): Iterable<string> {
		return this.#lines ?? [];
	}

	/** Throws an `event-storm` if there were too many events within a second. */
	#review(time: number, label: TraceLabel): void {
		const requests = this.#labels.reduce((sum, { isRequest, count }) => (isRequest ? sum + count : sum), 0);
		const isBusy = (requests - this.#requests) * eventsPerRequestMax > this.#eventsPerSecondMax;
		if (isBusy || time - this.#reviewedAt >= 1e9) {
			this.#reviewedAt = time;
			this.#requests = requests;
			this.#reviewLength = this.#length + this.#eventsPerSecondMax;
			return;
		}
		// An action of the program has a stack trace that shows its origin. A loop of timers has no such action.
		if (label.isCause && this.#length < this.#reviewLength + graceEvents) return;
		throw eventStormError(this.#labels, this.#messageType, (time - this.#reviewedAt) / 1e6);
	}

	#push(time: number, label: TraceLabel, detail: JsonValue): void {
		this.#counts[label.kindNumber]!++;
		label.count++;
		if (this.#length >= this.#reviewLength) this.#review(time, label);
		if (label.isCause) {
			this.#causeNumber = this.#length;
			this.#causeLabel = label;
		}
		this.#length++;
		this.#lines?.push(time, label, detail);
	}
}

/** In a cluster of seven nodes. */
const usualEventsPerRequest = 50;
const eventsPerRequestMax = 1_000;
/** The number of further events in which to wait for an action of the program. */
const graceEvents = 1_000;

/** Creates an error with the stack trace of the program, without the frames of the copying code. */
function refusalOf(error: unknown): DataError {
	const isEndless = error instanceof RangeError;
	const message = isEndless
		? 'Expected plain JSON data, got an object that contains itself: other runtimes could not transfer it'
		: (error as Error).message;
	const refusal = new DataError(message);
	Error.captureStackTrace(refusal, refusalOf);
	return refusal;
}

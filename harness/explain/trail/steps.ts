/** Describes hops as steps of a story. */
import { type SourceFrame, type StoryStep, truncate } from '../../model/index.ts';
import { formatDuration } from '../../model/support/words.ts';
import type { Threads } from '../overlap/threads.ts';
import type { Hop } from './hops.ts';

/** What the end or the fork of a trail adds to its hops. */
export interface Explanation {
	/** A sentence to follow the step of a hop, which need not be a part of the trail. */
	readonly notes: ReadonlyMap<Hop, string>;
	/** A last step, with the hop whose code it names. */
	readonly end?: { readonly time: number; readonly node: string; readonly text: string; readonly hop?: Hop };
	readonly cause?: { readonly text: string; readonly hop: Hop };
}

/** In characters. */
const requestMax = 160;
const responseMax = 80;
/** An answer that takes longer is shown with its duration, in nanoseconds. */
const slowNanos = 0.5e9;

/** When a hop moved its job. A blocking pop may have been sent long before. */
export function timeOf({ exchange: { request, response }, sent, returned }: Hop): number {
	return sent.size === 0 && returned.size > 0 ? response!.sentAt : request.sentAt;
}

/** The request in backticks. */
export function quote({ exchange }: Hop): string {
	return `\`${truncate(exchange.request.text, requestMax, 'middle')}\``;
}

export class HopSteps {
	readonly #threads: Threads;
	/** The shapes that each stack has sent. */
	readonly #shapes = new Map<readonly SourceFrame[], Set<string>>();

	constructor(hops: readonly Hop[], threads: Threads) {
		this.#threads = threads;
		// One hop of each shape and node is enough to find the helpers.
		for (const hop of new Map(hops.map((one) => [`${one.conversation.from} ${one.shape}`, one])).values()) {
			const frames = this.stackOf(hop);
			if (frames) this.#shapes.set(frames, (this.#shapes.get(frames) ?? new Set<string>()).add(hop.shape));
		}
	}

	/** `relay → db: SELECT id, item FROM outbox ⇒ id=5, item=17` */
	stepOf(hop: Hop, job: string | undefined, note = ''): StoryStep {
		const { from, to } = hop.conversation;
		const request = truncate(hop.exchange.request.text, requestMax, 'middle');
		const text = `${from} → ${to}: ${request}${outcomeOf(hop, job)}${note && `. ${note}`}`;
		return { time: timeOf(hop), kind: 'state', subject: from, text, ...this.codeOf(hop) };
	}

	/** The stack without the helpers that also send other statements, such as a function `query`. */
	codeOf(hop: Hop | undefined): Pick<StoryStep, 'frames'> {
		const frames = hop && this.stackOf(hop);
		if (hop === undefined || frames === undefined) return {};
		const others = [...this.#shapes].filter(([, shapes]) => !shapes.has(hop.shape)).map(([stack]) => stack);
		const depths = others.map((other) => frames.findIndex((frame, i) => !isSameLine(frame, other[i])));
		const start = Math.max(0, ...depths.filter((depth) => frames.slice(depth).some(isOwnLine)));
		return { frames: start === 0 ? frames : frames.slice(start) };
	}

	stackOf({ conversation, exchange }: Hop): readonly SourceFrame[] | undefined {
		return this.#threads.callOf(conversation, exchange.request)?.frames;
	}
}

const isOwnLine = ({ origin, line }: SourceFrame): boolean => origin === undefined && line !== undefined;

function isSameLine(a: SourceFrame, b: SourceFrame | undefined): boolean {
	return a.file === b?.file && a.line === b?.line && a.function === b?.function;
}

/** Shows only the job's row if a response has many rows. */
function outcomeOf(hop: Hop, job: string | undefined): string {
	const { request, response } = hop.exchange;
	if (request.arrivedAt === null) return ', which never arrives';
	if (response === undefined) return ' ⇒ no answer';
	const item = hop.returned.get(job ?? '');
	const others = response.items().length - 1;
	const text = truncate(item !== undefined && others > 0 ? item : response.text.trim(), responseMax);
	const result = item !== undefined && others > 0 ? `${text} and ${others} more` : text;
	if (response.arrivedAt === null) return ` ⇒ ${result}, which never arrives`;
	const nanos = response.arrivedAt - timeOf(hop);
	if (nanos >= slowNanos) return ` ⇒ ${result}, after ${formatDuration(nanos, 2)}`;
	return /^(OK|QUEUED)$/.test(result) || result === request.text.toUpperCase() ? '' : ` ⇒ ${result}`;
}

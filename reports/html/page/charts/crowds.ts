import { formatCount, formatSeconds } from '../../../text/format.ts';

/** A time span in nanoseconds since the start of the run; `null` stands for the end of the run. */
export interface TimeSpan {
	readonly from: number;
	readonly to: number | null;
}

/** A shape with its position in pixels: one span, or several adjacent spans that are too narrow to be distinguished. */
export interface Drawn<Span> {
	readonly left: number;
	readonly right: number;
	readonly spans: readonly Span[];
}

/** The explanation of dark blocks. */
export const crowdNote = 'A dark block contains many items that are too close together: zoom in.';

export function isCrowd({ spans }: Drawn<unknown>): boolean {
	return spans.length > 1;
}

/** @param what the name of the items: `changes` */
export function inWordsOfCrowd({ spans }: Drawn<TimeSpan>, what: string): string {
	return `${formatCount(spans.length)} ${what} ${timeOf(spans)}: zoom in to see them`;
}

/** `from 1.000 s to 2.500 s`: from the beginning of the first to the end of the last, if it has one. */
export function timeOf(spans: readonly TimeSpan[]): string {
	const first = spans[0]!;
	const last = spans.at(-1)!;
	return `from ${formatSeconds(first.from)}${last.to === null ? '' : ` to ${formatSeconds(last.to)}`}`;
}

/** Converts times to pixels. */
export interface PixelScale {
	/** The pixel of a second. */
	readonly x: (second: number) => number;
	/** The visible pixels. */
	readonly left: number;
	readonly right: number;
	/** The end of the run, in seconds. */
	readonly end: number;
}

/** Narrower spans are merged with neighbours that are also narrow. */
const crowdPixels = 3;
const spanPixelsMin = 1;

/**
 * Returns the shapes for adjacent spans: the visible ones, with narrow neighbours merged. The number of shapes is
 * limited by the number of pixels.
 */
export function drawnOf<Span extends TimeSpan>(spans: readonly Span[], scale: PixelScale): readonly Drawn<Span>[] {
	const drawn: { left: number; right: number; spans: Span[] }[] = [];
	let crowd: (typeof drawn)[number] | undefined;
	for (const span of spans) {
		const left = scale.x(span.from / 1e9);
		const right = Math.max(scale.x(span.to === null ? scale.end : span.to / 1e9), left + spanPixelsMin);
		if (right < scale.left || left > scale.right) continue;
		const isNarrow = right - left < crowdPixels;
		if (isNarrow && crowd !== undefined && left - crowd.right < 1) {
			crowd.right = Math.max(crowd.right, right);
			crowd.spans.push(span);
			continue;
		}
		const one = { left, right, spans: [span] };
		drawn.push(one);
		crowd = isNarrow ? one : undefined;
	}
	return drawn;
}

import type { TestOptions } from '../../../model/index.ts';

/** The sizes from which `--pace progress` derives all others. Times are in nanoseconds. */
export interface PaceScale {
	/** A time that outlasts the system's own timeouts. Each span of a run has about the same number of faults and operations. */
	readonly span: number;
	/** How long a fault waits for progress. */
	readonly patience: number;
	/** The usual time between two faults. */
	readonly beat: number;
	/** The number of operations in a usual burst: one for each client. */
	readonly burst: number;
	/** The time between two operations of a burst. */
	readonly burstGap: number;
	/** The mean time between two operations, rests included. */
	readonly meanGap: number;
}

type Load = Pick<TestOptions, 'concurrency' | 'rate'>;

const spanMinMs = 1000;
const beatsPerSpan = 50;
const burstsPerSpan = 20;
/** A few clients need as many operations to build a state as many do. */
const burstMin = 10;

/** @param usual the load of the system's definition. A rate above it adds operations in proportion */
export function scaleOf(options: TestOptions, usual: Load): PaceScale {
	const { rate, concurrency } = options;
	const span = spanMsOf(options) * 1e6;
	const beat = span / beatsPerSpan;
	const burst = Math.max(concurrency, burstMin);
	const operations = burstsPerSpan * Math.max(burst, (Math.max(usual.concurrency, burstMin) * rate) / usual.rate);
	return { span, patience: span / 4, beat, burst, burstGap: 1e9 / rate, meanGap: span / operations };
}

/** The margin of `LostRequests`: one beat. */
export function giveUpMsOf(options: TestOptions): number {
	return spanMsOf(options) / beatsPerSpan;
}

function spanMsOf({ timeMs, recoveryMs }: TestOptions): number {
	return Math.min(timeMs, Math.max(recoveryMs, spanMinMs));
}

import { type EffectKind, isConnectionEffect, kindOfEffect } from '../../model/index.ts';
import { isolate } from '../../model/support/delta-debugging.ts';
import type { RecordedCall, Trial } from './trials.ts';

/** A fault at any recorded call, also at one without details. */
export type FaultAtCall = Trial<RecordedCall>;

export interface CauseSearch {
	/** The calls of the recording. */
	readonly calls: readonly RecordedCall[];
	readonly kinds: readonly EffectKind[];
	/** Whether a whole run with this fault has the anomaly. */
	fails(cause: FaultAtCall): Promise<boolean>;
}

/**
 * Returns the mildest and earliest fault with the anomaly of a failed trial. A bug opens a window in which every crash
 * shows it, and the call that opens the window is nearest to the cause.
 */
export async function earliestCause(failed: FaultAtCall, search: CauseSearch): Promise<FaultAtCall> {
	if (isConnectionEffect(failed.effect)) return failed;
	const mildest = (await firstFailing(milderThan(failed, search), search)) ?? failed;
	const start = kindOfEffect(mildest.effect) === 'error' ? mildest : await startOfWindow(mildest, search);
	return (await firstFailing(earlierAlike(start, search), search)) ?? start;
}

async function firstFailing(causes: readonly FaultAtCall[], search: CauseSearch): Promise<FaultAtCall | undefined> {
	for (const cause of causes) if (await search.fails(cause)) return cause;
	return undefined;
}

/** The same code may open the window many times. These are earlier calls on the same file, in the earliest phases. */
function earlierAlike({ call, effect }: FaultAtCall, { calls }: CauseSearch): readonly FaultAtCall[] {
	const isAlike = ({ index, at }: RecordedCall): boolean =>
		index < call.index && at.call === call.at.call && at.target === call.at.target;
	const alike = calls.filter(isAlike);
	const serving = alike.filter(({ at }) => at.phase === 'serving');
	const chosen = new Set([alike[0], serving[0], call.at.phase === 'serving' ? undefined : serving.at(-1)]);
	return [...chosen].flatMap((one) => (one === undefined ? [] : { call: one, effect }));
}

/** A failed call changes nothing, like a kill before it. A failed sync is followed by a power failure. */
export function milderThan(
	{ call, effect }: FaultAtCall,
	{ calls, kinds }: Omit<CauseSearch, 'fails'>,
): readonly FaultAtCall[] {
	const lost: readonly FaultAtCall[] = kinds.includes('power-failure') ? [{ call, effect: 'lost' }] : [];
	const kill: FaultAtCall = { call, effect: 'kill' };
	if (effect === 'kill') return [];
	if (kindOfEffect(effect) === 'power-failure') return effect === 'lost' ? [kill] : [kill, ...lost];
	if (call.at.call === 'sync') return [kill, ...lost];
	const before = calls.findLast(({ index, node }) => index < call.index && node === call.node);
	return before === undefined ? [] : [{ call: before, effect: 'kill' }];
}

/**
 * Steps back through the node's calls until a crash passes, and then bisects. The steps end at multiples of growing
 * powers of two, so that searches from different calls share their runs.
 */
async function startOfWindow({ call, effect }: FaultAtCall, search: CauseSearch): Promise<FaultAtCall> {
	const own = search.calls.filter(({ node }) => node === call.node);
	const failsAt = (position: number): Promise<boolean> => search.fails({ call: own[position]!, effect });
	let failing = own.indexOf(call);
	let passing = -1;
	for (let step = 1; failing > 0 && passing === -1; step *= 4) {
		const position = Math.floor((failing - 1) / step) * step;
		if (await failsAt(position)) failing = position;
		else passing = position;
	}
	const start: FaultAtCall = { call: own[await isolate(passing, failing, failsAt)]!, effect };
	const kill: FaultAtCall = { ...start, effect: 'kill' };
	return effect !== 'kill' && (await search.fails(kill)) ? kill : start;
}

import { formatDuration, listOf } from '../../harness/model/support/words.ts';
import type { Level } from './levels.ts';
import type { DecidedLevels } from './summary.ts';

const titles: { readonly [level in Level]: string } = {
	sequential: 'sequentially consistent',
	'causal-convergence': 'causally convergent (CCv)',
	causal: 'weakly causally consistent (CC)',
	'read-your-writes': 'read your writes',
	'monotonic-reads': 'monotonic reads',
	'monotonic-writes': 'monotonic writes',
	'writes-follow-reads': 'writes follow reads',
	regular: 'regular',
};

/** `Not linearizable, but sequentially consistent. Reads are up to 13.2 s old: they return one of the last 4 values.` */
export function describeLevels(levels: DecidedLevels): string {
	return `${[kept(levels), ...open(levels)].join('; ')}. ${howStale(levels)}.`;
}

/** `monotonic writes and sequentially consistent: not decided, time ran out`, once for each reason. */
function open({ undecided }: DecidedLevels): readonly string[] {
	const reasons = new Set(undecided.map(({ reason }) => reason));
	return [...reasons].map((reason) => {
		const levels = undecided.filter((one) => one.reason === reason).map(({ level }) => titleOf(level));
		return `${listOf(levels)}: not decided, ${reason}`;
	});
}

function kept({ strongest, firstBroken, undecided }: DecidedLevels): string {
	if (strongest.length === 0)
		return undecided.length === 0 ? 'Not linearizable, and no weaker consistency level holds' : 'Not linearizable';
	const words = listOf(strongest.map(titleOf));
	if (firstBroken === 'linearizable') return `Not linearizable, but ${words}`;
	return `Not linearizable. Levels that hold: ${words}. The next level is violated: ${titleOf(firstBroken)}`;
}

function howStale({ stalenessMs, stalenessUndecided, versions }: DecidedLevels): string {
	const unknown =
		stalenessUndecided === null
			? 'Reads may be arbitrarily old'
			: `How old reads may be: not decided, ${stalenessUndecided}`;
	const time = stalenessMs === null ? unknown : `Reads are up to ${formatDuration(stalenessMs * 1e6)} old`;
	if (versions === null) return time;
	const { atLeast, atMost } = versions;
	if (atMost === 1) return `${time}: they return the last value`;
	return `${time}: they return one of the last ${atLeast === atMost ? atMost : `${atLeast} to ${atMost}`} values`;
}

function titleOf(level: string): string {
	return titles[level as Level];
}

import type { History, JsonValue } from '../../harness/model/index.ts';
import { versionsOf } from './k-atomicity/index.ts';
import { implies, judgeLevels, type LevelAnswers, levelNames } from './levels.ts';
import { type Prepared, type PrepareOptions, prepare } from './register-history.ts';
import { stalenessOf, timesOf } from './staleness.ts';
import { thinAirRead } from './thin-air.ts';
import type { LevelViolation } from './violation.ts';

/**
 * The weaker levels that a history without linearizability still satisfies: `statistics.levels` of a verdict.
 * Sessions are processes. All keys are checked together, because a read of one key constrains the others.
 */
export type LevelsSummary = LevelsNotDecided | DecidedLevels;

/** The reason why no level was decided. */
export interface LevelsNotDecided {
	readonly [field: string]: JsonValue;
	/** The reason why the levels are undecided. */
	readonly notDecided: string;
}

/** The levels that hold and the levels that are violated. */
export interface DecidedLevels {
	readonly [field: string]: JsonValue;
	/** The strongest levels that hold. */
	readonly strongest: readonly string[];
	/**
	 * The weakest violated level, `linearizable` included. `regular` is separate, because it does not depend on
	 * sessions.
	 */
	readonly firstBroken: string;
	readonly holds: readonly string[];
	/** The violated levels, the weakest first, each with a sentence and the operations that prove it. */
	readonly broken: readonly (LevelViolation & { readonly level: string })[];
	readonly undecided: readonly {
		readonly [field: string]: JsonValue;
		readonly level: string;
		readonly reason: string;
	}[];
	/** The smallest Δ in milliseconds; null if there is none, or if it is unknown. */
	readonly stalenessMs: number | null;
	/** Why the smallest Δ is unknown; otherwise null. */
	readonly stalenessUndecided: string | null;
	/** The range of the smallest k; null if there is none, or if it is unknown. */
	readonly versions: { readonly atLeast: number; readonly atMost: number } | null;
}

export function isDecided(levels: LevelsSummary): levels is DecidedLevels {
	return levels['notDecided'] === undefined;
}

/** The fraction of the time for levels. The rest is for staleness. */
const shareOfLevels = 0.7;

/**
 * Decides the levels of a history that is not linearizable.
 *
 * @param deadline a `performance.now()` timestamp; the rest is reported as undecided
 */
export function summarizeLevels(history: History, options: PrepareOptions, deadline: number): LevelsSummary {
	const prepared = prepare(history, options);
	if (prepared.kind === 'not-decided') return { notDecided: prepared.reason };
	if (prepared.kind === 'thin-air') return outOfThinAir(prepared);
	const now = performance.now();
	const answers = judgeLevels(prepared.history, now + shareOfLevels * (deadline - now));
	const staleness = stalenessOf(prepared.history, timesOf(history), deadline);
	const versions = versionsOf(prepared.history, deadline);
	const holds = levelNames.filter((level) => answers[level].holds === true);
	const strongest = holds.filter((level) => !holds.some((other) => implies[other].includes(level)));
	const broken = brokenAmong(answers);
	const firstBroken = broken.find(({ level }) => level !== 'regular')?.level ?? 'linearizable';
	return {
		strongest,
		firstBroken,
		holds,
		broken,
		undecided: undecidedAmong(answers),
		stalenessMs: staleness.kind === 'bound' ? staleness.nanoseconds / 1e6 : null,
		stalenessUndecided: staleness.kind === 'not-decided' ? staleness.reason : null,
		versions: versions.kind === 'bound' ? { atLeast: versions.atLeast, atMost: versions.atMost } : null,
	};
}

function brokenAmong(answers: LevelAnswers) {
	return levelNames.flatMap((level) => {
		const answer = answers[level];
		return answer.holds === false ? [{ level, ...answer.violation }] : [];
	});
}

function undecidedAmong(answers: LevelAnswers) {
	return levelNames.flatMap((level) => {
		const answer = answers[level];
		return answer.holds === 'unknown' ? [{ level, reason: answer.reason }] : [];
	});
}

/** No level allows a value that was never written. */
function outOfThinAir(found: Extract<Prepared, { kind: 'thin-air' }>): LevelsSummary {
	const violation = thinAirRead(found);
	return {
		strongest: [],
		firstBroken: levelNames[0]!,
		holds: [],
		broken: levelNames.map((level) => ({ level, ...violation })),
		undecided: [],
		stalenessMs: null,
		stalenessUndecided: null,
		versions: null,
	};
}

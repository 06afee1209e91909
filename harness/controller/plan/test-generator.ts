import {
	any,
	clients,
	followedBy,
	nemesis,
	nemesisSchedule,
	nothing,
	once,
	phases,
	sequence,
	staggerMs,
	timeLimitMs,
} from '../../generator/index.ts';
import { exhausted, pending, rewrap } from '../../generator/next.ts';
import {
	type Generator,
	type GeneratorEvent,
	type Nemesis,
	needsLongDuration,
	type Preparation,
	preparationLimitMs,
	type Random,
	type TestOptions,
	UsageError,
	type Workload,
} from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';
import { isQuiet } from '../prepare/recovery-limit.ts';
import { silenceUntilMs } from '../prepare/schedule/orders.ts';
import type { PlannedSchedule } from '../prepare/schedule/plan-schedule.ts';
import { afterOpenRequests } from './final-phase.ts';
import type { QuorumWait } from './heal-quorum.ts';
import { idleCrashes, idleCrashesOf } from './idle-crashes.ts';
import { endingAt, type Pace } from './pace/pace.ts';
import type { RemainingOperations } from './remaining-operations.ts';

/** Long faults decide themselves when they end, long before this time. */
const openEndMs = 1e9;

interface TestParts {
	readonly nemeses: readonly Nemesis[];
	readonly planned: PlannedSchedule | undefined;
	/** Replaces the operations of the nemesis. */
	readonly given: Generator | undefined;
	readonly beforeFinal: Generator | undefined;
	readonly pace: Pace | undefined;
	readonly quorum: QuorumWait | undefined;
	readonly remaining: RemainingOperations;
}

/**
 * The phases of a run. For `timeMs` clients work while nemeses inject and heal faults. Then everything is healed, and
 * clients continue for `recoveryMs`, unless the run is quiet. The final operations follow when no operation is pending. A workload with a preparation uses the
 * beginning of `timeMs` for it.
 */
export function testGenerator(
	options: TestOptions,
	workload: Workload,
	{ nemeses, planned, given, beforeFinal, pace, quorum, remaining }: TestParts,
): Generator {
	const main = (events: readonly GeneratorEvent[], beganMs: number, extended = options): Generator => {
		const timed = options.pace === 'long' && nemeses.length > 0 ? { ...extended, timeMs: openEndMs } : extended;
		const schedule = given ?? wholeSchedule(timed, nemeses, planned, beganMs, pace);
		const hasFaults = nemeses.length > 0 || planned !== undefined;
		const operations = remaining.track(generatorOf('operations', workload.operations(options, events)));
		const lasting = workload.hasNoClients ? silenceUntilMs(timed.timeMs + timed.recoveryMs) : operations;
		if (quorum)
			return mainPhase(timed, quorum.operations(lasting), sequence([schedule, quorum.faults()]), beganMs, pace);
		return mainPhase(timed, lasting, hasFaults ? schedule : undefined, beganMs, pace);
	};
	const final = (events: readonly GeneratorEvent[]): Generator | undefined => {
		const operationsAfter = (earlier: readonly GeneratorEvent[]): Generator =>
			clients(generatorOf('finalOperations', workload.finalOperations!(options, earlier)));
		const last = workload.finalOperations && afterOpenRequests(operationsAfter, events);
		return beforeFinal === undefined ? last : phases(beforeFinal, last ?? nothing);
	};
	if (workload.preparation !== undefined) {
		const crashes = idleCrashesOf(workload, [...nemeses, ...(planned?.nemeses ?? [])]);
		const prepared = preparationPhase(options, workload.preparation, crashes);
		const whole = followedBy(prepared, (events, time) => main(events, time / 1e6, extendedFor(time / 1e6, options)));
		return followedBy(whole, (events) => final(events) ?? nothing);
	}
	const last = final([]);
	return last === undefined ? main([], 0) : phases(main([], 0), last);
}

/** The preparation's operations, and the crashes of the idle system. */
export function preparationPhase(
	options: TestOptions,
	preparation: Preparation,
	crashes: readonly Nemesis[],
): Generator {
	const operations = clients(timeLimitMs(preparationLimitMs(options), preparation.operations(options)));
	const written = followedBy(operations, (events) => clients(preparation.beforeCrashes?.(options, events) ?? nothing));
	return followedBy(written, (events) =>
		idleCrashes(crashes, () => preparation.afterCrash?.(options, events) ?? nothing),
	);
}

/**
 * A long preparation, such as one that waits for a slow restart, extends the run: the test itself keeps half of `timeMs`.
 * With `--pace progress` it keeps all of it, because the time decides how many faults and operations it has.
 */
function extendedFor(preparedMs: number, options: TestOptions): TestOptions {
	const keptMs = options.pace === undefined ? options.timeMs / 2 : options.timeMs;
	return { ...options, timeMs: Math.max(options.timeMs, Math.ceil(preparedMs + keptMs)) };
}

function mainPhase(
	options: TestOptions,
	given: Generator,
	schedule: Generator | undefined,
	beganMs: number,
	pace: Pace | undefined,
): Generator {
	const { timeMs, recoveryMs, rate } = options;
	const endMs = timeMs + recoveryMs;
	// The cluster gets its time to recover even if the workload has only a few operations.
	const lasting = schedule === undefined ? given : sequence([given, silenceUntilMs(endMs)]);
	const staggered = staggerMs(1000 / rate, lasting);
	const paced = pace?.operations(staggered, schedule === undefined ? timeMs : undefined) ?? staggered;
	const until = (ms: number): Generator => timeLimitMs(Math.max(0, ms - beganMs), paced);
	const quiet = (): Generator => sequence([endingAt(() => pace?.faultsEndedAt, until(timeMs)), silenceUntilMs(endMs)]);
	const shortened = (whole: Generator): Generator =>
		pace ? endingAt((now) => pace.recoveryEndsAt(now), whole) : whole;
	const operations = clients(shortened(isQuiet(options) ? quiet() : until(endMs)));
	if (schedule === undefined) return operations;
	const faults = nemesis(sequence([schedule, once({ f: 'heal-all', value: null })]));
	if (isQuiet(options)) return any(operations, faults);
	return any(untilRecovered(Math.max(0, endMs - beganMs), recoveryMs, clients(shortened(paced)), pace), faults);
}

/** Throws a `UsageError` if the function of a workload returned something else, such as a single operation. */
function generatorOf(name: string, returned: Generator): Generator {
	if (typeof returned?.next === 'function') return returned;
	throw new UsageError(
		`Expected \`${name}\` to return a generator like \`repeat({ f: 'read', value: null })\`, got \`${JSON.stringify(returned)}\``,
	);
}

function wholeSchedule(
	options: TestOptions,
	nemeses: readonly Nemesis[],
	planned: PlannedSchedule | undefined,
	beganMs: number,
	pace: Pace | undefined,
): Generator {
	if (nemeses.length === 0 && planned === undefined) return silenceUntilMs(options.timeMs);
	const parts = nemeses.length === 0 ? [] : [drawnSchedule(options, nemeses, beganMs, pace)];
	if (planned?.schedule !== undefined) parts.push(planned.schedule);
	// Faults that wait for an event may start until the end of this phase, and are healed then.
	return planned === undefined ? any(...parts) : any(...parts, silenceUntilMs(options.timeMs));
}

/**
 * By the clock, each nemesis has its own schedule, so that faults of different kinds overlap. Each also draws its own pace from the
 * seed: some bugs need a long fault, others a second fault before the cluster has recovered.
 */
function drawnSchedule(
	{ timeMs, seed }: TestOptions,
	nemeses: readonly Nemesis[],
	beganMs: number,
	pace: Pace | undefined,
): Generator {
	const leftMs = Math.max(0, timeMs - beganMs);
	if (pace !== undefined) return timeLimitMs(leftMs, pace.faults(nemeses, beganMs, timeMs));
	const schedules = nemeses.map(({ name, kinds, retryMs }) => {
		const random = createRandom(seed, `pace:${name}`);
		return nemesisSchedule({
			name,
			intervalMs: drawPace(random, leftMs),
			durationMs:
				kinds.every(needsLongDuration) && kinds.length > 0 ? [leftMs / 4, leftMs / 2] : drawPace(random, leftMs),
			retryMs,
		});
	});
	return timeLimitMs(leftMs, any(...schedules));
}

/** The minimum and maximum time between two changes, in milliseconds; short enough for several faults in every run. */
function drawPace(random: Random, timeMs: number): readonly [number, number] {
	const maxMs = Math.min(random.pick(pacesMs), timeMs / 5);
	return [maxMs / 20, maxMs];
}

const pacesMs = [8000, 2000, 500] as const;

/**
 * Ends the clients' generator `recoveryMs` after the faults are healed, and not before `durationMs` have passed. The healing can take
 * long, for example if a server ignores SIGTERM.
 */
function untilRecovered(durationMs: number, recoveryMs: number, clients: Generator, pace?: Pace): Generator {
	const limited = (generator: Generator, plannedEnd: number | undefined, healedAt: number | undefined): Generator => ({
		next(context) {
			const planned = plannedEnd ?? context.time + Math.round(durationMs * 1e6);
			const recovered =
				healedAt === undefined ? Number.POSITIVE_INFINITY : Math.max(planned, healedAt + Math.round(recoveryMs * 1e6));
			const end = pace?.extended(recovered, context.time) ?? recovered;
			if (context.time >= end) return exhausted;
			const next = generator.next(context);
			const wrap = (rest: Generator): Generator => limited(rest, planned, healedAt);
			if (healedAt === undefined) return rewrap(next, wrap);
			if (next.type === 'pending') return pending(wrap(next.rest), Math.min(end, next.until ?? end));
			if (next.type === 'operation' && next.operation.time >= end) return pending(wrap(generator), end);
			return rewrap(next, wrap);
		},
		update: (context, event) =>
			limited(generator.update(context, event), plannedEnd, healedAt ?? (endsHealing(event) ? event.time : undefined)),
	});
	return limited(clients, undefined, undefined);
}

function endsHealing({ process, type, f }: GeneratorEvent): boolean {
	return process === 'nemesis' && type !== 'invoke' && f === 'heal-all';
}

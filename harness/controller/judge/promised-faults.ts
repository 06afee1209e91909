/**
 * An anomaly is unknown only if it needs a fault that the system does not promise to survive. The simulation decides that by a run
 * without those faults. In real time, such a fault must have had an effect before the anomaly.
 */

import { nameFaults } from '../../explain/describe-fault.ts';
import {
	type Anomaly,
	behaviorName,
	type CheckerResult,
	type FaultEvent,
	type FaultName,
	inOrderOfAnswers,
	isDamage,
	isSameFailure,
	majorityOf,
	namesOfFault,
	type ReviewItem,
	replicaGroupsOf,
	restartedBy,
	traitsOf,
} from '../../model/index.ts';
import { formatSeconds, listOf } from '../../model/support/words.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { declareKind, isUndeclared, passedLate } from '../recover/final-checks.ts';
import { canWaitForClocks, clockErrorMs, clockErrorsOf, hasBackgroundWork } from '../recover/postponed-work.ts';
import { type Results, unknown } from './check.ts';
import { type JudgeEnvironment, tryRun } from './judge-environment.ts';

/** The anomalies in which a read returns a value that no client wrote. */
const wrongData: readonly string[] = [
	'corrupt-value',
	'invented-value',
	'phantom',
	'thin-air-read',
	'unexpected-element',
	'unexpected-key',
	'unexpected-record',
];

/** The anomalies that background work can still resolve. */
const missingWork: readonly string[] = [
	'lost-effect',
	'half-done',
	'uncompensated',
	'not-settled',
	'final-check-failed',
];

/** Removes the anomalies that need a fault outside the promise. A result that has none left becomes `unknown`. Work that a clock may have
 * postponed beyond the run is to review. */
export async function requirePromisedFaults(
	results: Results,
	run: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const suspectsOf = (anomaly: Anomaly, checker: string): readonly FaultEvent[] =>
		faultsWithEffect(anomaly, run).filter((event) => unpromisedPart(event, anomaly, checker, run) !== undefined);
	const names = anomaliesOf(results).flatMap(({ anomaly, checker }) =>
		suspectsOf(anomaly, checker).flatMap((event) => unpromisedPart(event, anomaly, checker, run) ?? []),
	);
	if (names.length === 0) return results;
	const without = [...new Set([...(run.spec.without ?? []), ...names])].sort();
	const other = isRepeatable(run) ? await repeat({ ...run.spec, without }, environment) : undefined;
	return mapInvalid(results, (result, checker) => {
		const doubted = result.anomalies.filter((anomaly) => suspectsOf(anomaly, checker).length > 0);
		const gone = doubted.filter((anomaly) => !occursIn(other, anomaly, checker));
		const rest = withoutAnomalies(result, gone);
		if (gone.length < result.anomalies.length) {
			const told = gone.length === 0 ? rest : withRemark(rest, goneRemark(without, gone));
			return gone.length < doubted.length ? withRemark(told, stayRemark(without, other!)) : told;
		}
		const anomaly = gone.find(isWrongData) ?? inOrderOfAnswers(gone)[0]!;
		const suspects = suspectsOf(anomaly, checker);
		const name = unpromisedPart(suspects[0]!, anomaly, checker, run)!;
		if (!run.test.promise.has(name))
			return { ...rest, valid: 'unknown', reason: explain(anomaly, suspects, name, run, other) };
		const toReview = [...(result.toReview ?? []), ...postponedItems(gone, nameFaults(suspects, run.test.nodes))];
		if (Object.values(other ?? {}).every(({ valid }) => valid === true)) return { ...rest, valid: true, toReview };
		const reason = `${headlineOf(anomaly)} The run was repeated with correct clocks. ${describeOther(other!)}`;
		return { ...rest, valid: 'unknown', reason, toReview };
	});
}

/** One item for each check or type of anomaly whose work a clock may have postponed beyond the run. */
function postponedItems(anomalies: readonly Anomaly[], faults: string): readonly ReviewItem[] {
	const items = new Map<string, ReviewItem>();
	for (const anomaly of inOrderOfAnswers(anomalies)) {
		const behavior = behaviorName(`work postponed by a clock: ${anomaly.details?.['check'] ?? anomaly.type}`);
		const late = `A clock was wrong by more than the run can wait (${faults}), so the work may be due only after the run`;
		const reason = isUndeclared(anomaly) ? `${late}. ${declareKind}` : late;
		const first = items.get(behavior) ?? { behavior, anomaly, reason, count: 0 };
		items.set(behavior, { ...first, count: first.count + 1 });
	}
	return [...items.values()];
}

/**
 * Work that a clock has only postponed is no anomaly. If work is missing after a clock was wrong, the simulation repeats the run,
 * and waits as long as the clock was wrong. In real time the run has waited itself. A final check that does not say whether it is about
 * progress is then to review.
 */
export async function waitForPostponedWork(
	results: Results,
	run: RecordedRun,
	environment: JudgeEnvironment,
): Promise<Results> {
	const { spec, test, faults } = run;
	const errorMs = clockErrorMs(faults);
	const isLate = errorMs > 0 && anomaliesOf(results).some(({ anomaly }) => mayBeLate(anomaly, run));
	if (!isLate || !isRepeatable(run) || spec.awaitsClocks || !canWaitForClocks(test, faults)) return results;
	const other = await repeat({ ...spec, awaitsClocks: true }, environment);
	const wait = `a further wait of ${formatSeconds(errorMs * 1e6)}, because a clock was wrong by as much`;
	return mapInvalid(results, (result, checker) => {
		const done = result.anomalies.filter((anomaly) => mayBeLate(anomaly, run) && !occursIn(other, anomaly, checker));
		const items = [...(result.toReview ?? []), ...done.filter(isUndeclared).map(passedLate)];
		const toReview = items.length > 0 && { toReview: items };
		if (done.length < result.anomalies.length) return { ...withoutAnomalies(result, done), ...toReview };
		if (!Object.values(other).every(({ valid }) => valid === true))
			return {
				...unknown(`${headlineOf(done[0]!)} The run was repeated with ${wait}. ${describeOther(other)}`),
				...toReview,
			};
		const remark = `Some work was done only after ${wait}.`;
		return { valid: true, anomalies: [], millis: result.millis, remark, ...toReview };
	});
}

/** The name of a fault if the promise does not cover it for this anomaly. */
function unpromisedPart(
	{ fault }: FaultEvent,
	anomaly: Anomaly,
	checker: string,
	run: RecordedRun,
): FaultName | undefined {
	const { system, promise } = run.test;
	if (mayBeLate(anomaly, run) && clockErrorsOf(fault).length > 0 && !canWaitForClocks(run.test, run.faults))
		return fault.kind;
	const name = namesOfFault(fault).find((one) => !promise.has(one));
	if (name === undefined || !isDamage(name, system) || system.excludeFaults?.includes(name)) return name;
	if (system.hasChecksums && isWrongData(anomaly)) return undefined;
	// A node may refuse its damaged files even if the others can repair it.
	const isRefusal = ['recovery', 'programs', 'exits'].includes(checker);
	return system.toleratesMinorityDamage && !isRefusal && sparesMajority(run) ? undefined : name;
}

function sparesMajority({ test: { system, program, nodes }, faults }: RecordedRun): boolean {
	const damaged = faults.flatMap(({ fault }) => (isDamage(fault.kind, system) && 'nodes' in fault ? fault.nodes : []));
	return replicaGroupsOf(program, nodes).every(
		(group) => group.filter((node) => !damaged.includes(node)).length >= majorityOf(group.length),
	);
}

/** The injections that can have caused an anomaly. The simulation needs no times, because it repeats the run. */
function faultsWithEffect(anomaly: Anomaly, run: RecordedRun): readonly FaultEvent[] {
	const { without = [] } = run.spec;
	const end = isRepeatable(run) ? Number.POSITIVE_INFINITY : provenAt(anomaly, run);
	return run.faults.filter(
		(event) =>
			event.type === 'inject' &&
			!namesOfFault(event.fault).some((name) => without.includes(name)) &&
			firstEffectOf(event, run.faults) <= end,
	);
}

/** A disk that ignores syncs behaves like any other until its node crashes, or the fault is healed. */
function firstEffectOf(injection: FaultEvent, faults: readonly FaultEvent[]): number {
	const { id, time, orderedAt = time, fault } = injection;
	if (fault.kind !== 'disk-lost-sync') return orderedAt;
	const later = faults.find(
		(event) =>
			event.time >= time &&
			(event.id === id ? event.type === 'heal' : restartedBy(event).some((node) => fault.nodes.includes(node))),
	);
	return later === undefined ? time : (later.orderedAt ?? later.time);
}

/** When the run had shown an anomaly, in nanoseconds. A later answer may be part of a proof that names no wrong answer. */
function provenAt(anomaly: Anomaly, { history }: RecordedRun): number {
	const { witness, missed, operations, at } = anomaly;
	const wrongAnswer = witness?.failing ?? missed?.by ?? (isWrongData(anomaly) ? operations.at(-1) : undefined);
	if (wrongAnswer !== undefined) return history.operation(wrongAnswer).completedAt;
	return at === undefined || operations.length > 0 ? Number.POSITIVE_INFINITY : (at.toNanos ?? at.timeNanos);
}

function explain(
	anomaly: Anomaly,
	suspects: readonly FaultEvent[],
	name: FaultName,
	{ test: { system, nodes } }: RecordedRun,
	other: Results | undefined,
): string {
	const faults = nameFaults(suspects, nodes);
	const cause = `this anomaly ${other === undefined ? 'may need' : 'needs'} a fault that the system does not promise to survive (${faults})`;
	const advice =
		isDamage(name, system) && isWrongData(anomaly)
			? ' To require that it never serves damaged data, set `hasChecksums` of the system.'
			: ` To require that it does, add \`--include-faults ${name}\`.`;
	const isOtherValid = Object.values(other ?? {}).every(({ valid }) => valid === true);
	const without =
		other === undefined || isOtherValid ? '' : ` The run was repeated without that fault. ${describeOther(other)}`;
	return `${cause}.${advice} ${headlineOf(anomaly)}${without}`;
}

function stayRemark(without: readonly FaultName[], other: Results): string {
	const { summary, message } = anomaliesOf(other)[0]!.anomaly;
	return `The run also fails without ${listOf(without.map((name) => `\`${name}\``))}: ${summary ?? message}`;
}

function goneRemark(without: readonly FaultName[], gone: readonly Anomaly[]): string {
	const faults = listOf(without.map((name) => `\`${name}\``));
	const what = gone.length === 1 ? '1 anomaly' : `${gone.length} anomalies`;
	return `The verdict leaves out ${what} that may need ${faults}: ${headlineOf(gone[0]!)}`;
}

function withRemark(result: CheckerResult, remark: string): CheckerResult {
	return { ...result, remark: result.remark === undefined ? remark : `${result.remark}\n${remark}` };
}

/** A reason has one line, so it leaves out the log. */
function headlineOf({ summary, message }: Anomaly): string {
	return (summary ?? message).split('\n')[0]!;
}

function describeOther(results: Results): string {
	const [first] = anomaliesOf(results);
	if (first !== undefined) return `It then fails in another way: ${headlineOf(first.anomaly)}`;
	return `It then has no verdict: ${Object.values(results).find(({ valid }) => valid === 'unknown')?.reason}`;
}

function isRepeatable({ test }: RecordedRun): boolean {
	return traitsOf(test.options.runtime).deterministic;
}

/** The results of a changed run. */
export async function repeat(spec: RunSpec, environment: JudgeEnvironment): Promise<Results> {
	const other = await tryRun(environment, spec);
	return other instanceof Error ? { run: unknown(other.message) } : other.verdict.checkers;
}

function occursIn(results: Results | undefined, { type }: Anomaly, checker: string): boolean {
	const found = anomaliesOf(results ?? {}).map((one) => ({ checker: one.checker, type: one.anomaly.type }));
	return found.some((one) => isSameFailure(one, { checker, type }, 'type'));
}

function anomaliesOf(results: Results): readonly { readonly checker: string; readonly anomaly: Anomaly }[] {
	return Object.entries(results).flatMap(([checker, { valid, anomalies }]) =>
		valid === false ? anomalies.map((anomaly) => ({ checker, anomaly })) : [],
	);
}

function mapInvalid(results: Results, change: (result: CheckerResult, checker: string) => CheckerResult): Results {
	const isInvalid = ({ valid, anomalies }: CheckerResult): boolean => valid === false && anomalies.length > 0;
	return Object.fromEntries(
		Object.entries(results).map(([name, result]) => [name, isInvalid(result) ? change(result, name) : result]),
	);
}

function withoutAnomalies(result: CheckerResult, removed: readonly Anomaly[]): CheckerResult {
	const { anomalyCount: _, anomalies, ...rest } = result;
	return removed.length === 0
		? result
		: { ...rest, anomalies: anomalies.filter((anomaly) => !removed.includes(anomaly)) };
}

function isWrongData({ type, kind = type }: Anomaly): boolean {
	return wrongData.includes(kind);
}

function mayBeLate({ type, details }: Anomaly, { test }: RecordedRun): boolean {
	return missingWork.includes(type) && details?.['forbidden'] === undefined && hasBackgroundWork(test);
}

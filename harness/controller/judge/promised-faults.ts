/**
 * An anomaly is unknown only if it needs a fault that the system does not promise to survive. The simulation decides that by a run
 * without those faults. In real time, such a fault must have had an effect before the anomaly.
 */

import { nameFaults } from '../../explain/describe-fault.ts';
import {
	type Anomaly,
	type FaultEvent,
	type FaultName,
	isDamage,
	isSameFailure,
	namesOfFault,
	restartedBy,
} from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { clockErrorsOf, postponementMsOf } from '../drive/deadline.ts';
import type { RecordedRun } from '../execute/execute.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { toleratesDamage } from '../recover/damaged-nodes.ts';
import type { Results } from './check.ts';
import { isRepeatable } from './control-runs.ts';
import { type DecidedFinding, type InvalidFinding, resultsOf, toReview, unknown, valid } from './finding.ts';
import { declareKind } from './rules/background-work.ts';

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

/** The same run without the faults that may excuse a finding. Undefined if there are none, or the run cannot be repeated. */
export function withoutUnpromised(finding: InvalidFinding, run: RecordedRun): RunSpec | undefined {
	const names = namesOf(suspectsOf(finding, run));
	if (names.length === 0 || !isRepeatable(run)) return undefined;
	return { ...run.spec, without: [...(run.spec.without ?? []), ...names].sort() };
}

/**
 * A finding that needs a fault outside the promise becomes `unknown`. Work that a clock may have postponed beyond the run is to review.
 *
 * @param milder the results of the run from `withoutUnpromised`
 */
export function withPromise(
	finding: InvalidFinding,
	run: RecordedRun,
	milder: Results | Error | undefined,
): readonly DecidedFinding[] {
	const { checker, anomaly } = finding;
	const suspects = suspectsOf(finding, run);
	const [first] = suspects;
	if (first === undefined) return [finding];
	const other = milder instanceof Error ? resultsOf([unknown('run', milder.message)]) : milder;
	if (occursIn(other, anomaly, checker)) return [finding, valid(checker, stayRemark(namesOf(suspects), other!))];
	const faults = nameFaults(
		suspects.map(({ event }) => event),
		run.test.nodes,
	);
	if (!run.test.promise.has(first.name)) return [unknown(checker, explain(anomaly, faults, first.name, run, other))];
	const postponed = postponedWork(finding, faults);
	if (other === undefined || isValid(other)) return [postponed];
	return [
		postponed,
		unknown(checker, `${headlineOf(anomaly)} The run was repeated with correct clocks. ${describeOther(other)}`),
	];
}

/** An injection, and the part of it that the promise does not cover. */
interface Suspect {
	readonly event: FaultEvent;
	readonly name: FaultName;
}

function suspectsOf({ anomaly, checker }: InvalidFinding, run: RecordedRun): readonly Suspect[] {
	return faultsWithEffect(anomaly, run).flatMap((event) => {
		const name = unpromisedPart(event, anomaly, checker, run);
		return name === undefined ? [] : { event, name };
	});
}

function namesOf(suspects: readonly Suspect[]): readonly FaultName[] {
	return [...new Set(suspects.map(({ name }) => name))].sort();
}

function postponedWork({ checker, anomaly }: InvalidFinding, faults: string): DecidedFinding {
	const { check = anomaly.type, checkKind } = anomaly.details ?? {};
	const late = `A clock was wrong by more than the run can wait (${faults}), so the work may be due only after the run`;
	const reason = checkKind === 'undeclared' ? `${late}. ${declareKind}` : late;
	return toReview(checker, { behavior: `work postponed by a clock: ${check}`, anomaly, reason });
}

/** The name of a fault if the promise does not cover it for this anomaly. */
function unpromisedPart(
	{ fault }: FaultEvent,
	anomaly: Anomaly,
	checker: string,
	run: RecordedRun,
): FaultName | undefined {
	const { system, promise } = run.test;
	if (mayBeLate(anomaly) && clockErrorsOf(fault).length > 0 && postponementMsOf(run) === undefined) return fault.kind;
	const name = namesOfFault(fault).find((one) => !promise.has(one));
	if (name === undefined || !isDamage(name, system) || system.excludeFaults?.includes(name)) return name;
	if (system.hasChecksums && isWrongData(anomaly)) return undefined;
	// A node may refuse its damaged files even if the others can repair it.
	const isRefusal = ['recovery', 'programs', 'exits'].includes(checker) || anomaly.type === 'node-crashed';
	return !isRefusal && toleratesDamage(run) ? undefined : name;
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
	faults: string,
	name: FaultName,
	{ test: { system } }: RecordedRun,
	other: Results | undefined,
): string {
	const cause = `this anomaly ${other === undefined ? 'may need' : 'needs'} a fault that the system does not promise to survive (${faults})`;
	const checksums = ' To require only that it never serves damaged data, set `hasChecksums` of the system.';
	const advice = ` To require that it does, add \`--include-faults ${name}\`.${isDamage(name, system) && !system.hasChecksums ? checksums : ''}`;
	const without =
		other === undefined || isValid(other) ? '' : ` The run was repeated without that fault. ${describeOther(other)}`;
	return `${cause}.${advice} ${headlineOf(anomaly)}${without}`;
}

function stayRemark(without: readonly FaultName[], other: Results): string {
	const { summary, message } = anomaliesOf(other)[0]!.anomaly;
	return `The run also fails without ${listOf(without.map((name) => `\`${name}\``))}: ${summary ?? message}`;
}

function isValid(results: Results): boolean {
	return Object.values(results).every((result) => result.valid === true);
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

function occursIn(results: Results | undefined, { type }: Anomaly, checker: string): boolean {
	const found = anomaliesOf(results ?? {}).map((one) => ({ checker: one.checker, type: one.anomaly.type }));
	return found.some((one) => isSameFailure(one, { checker, type }, 'type'));
}

function anomaliesOf(results: Results): readonly { readonly checker: string; readonly anomaly: Anomaly }[] {
	return Object.entries(results).flatMap(([checker, { valid, anomalies }]) =>
		valid === false ? anomalies.map((anomaly) => ({ checker, anomaly })) : [],
	);
}

function isWrongData({ type, kind = type }: Anomaly): boolean {
	return wrongData.includes(kind);
}

function mayBeLate({ type, details }: Anomaly): boolean {
	return missingWork.includes(type) && details?.['forbidden'] === undefined;
}

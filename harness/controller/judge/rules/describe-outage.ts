/** The anomalies that show an outage. */
import { nameFaults } from '../../../explain/describe-fault.ts';
import { type Anomaly, type FaultEvent, type NodeId, restartedBy } from '../../../model/index.ts';
import { withoutTime } from '../../../model/support/log-excerpt.ts';
import { countOf, formatSeconds, listOf } from '../../../model/support/words.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { codeOf, groupBy, type RecoveryAttempt, symptomOf } from '../../recover/attempts.ts';
import { failedStartsMin, faultsBehind, type RecoveryFacts } from '../../recover/await-recovery.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { frequentErrors } from '../answers/frequent-errors.ts';

/** A run that has waited for a recovery. */
export type RecoveredRun = RecordedRun & { readonly recovery: RecoveryFacts };

/** The maximum numbers of logs and of operations in an anomaly. */
const logsMax = 3;
const operationsMax = 3;

export function failedStart(node: NodeId, { test, faults, recovery }: RecoveredRun): Anomaly {
	const { outages, notStarted, startingUntil, from, limitMs, logs } = recovery;
	const hitsNode = (event: FaultEvent): boolean => event.type === 'inject' && restartedBy(event).includes(node);
	const ofCluster = outages.filter(({ scope, endedAt }) => scope === 'cluster' && endedAt === undefined);
	const candidates = [faultsBehind(ofCluster, faults).filter(hitsNode), faults.filter(hitsNode).slice(-1)];
	const causes = candidates.find(({ length }) => length > 0) ?? lastInjection(faults);
	const starts = notStarted.get(node)!;
	const waited = (startingUntil.get(node) ?? from) - from;
	const hasMissedLimit = limitMs !== undefined && waited >= limitMs * 1e6;
	const why = recovery.whyNotReady.get(node);
	const check = why === undefined ? '' : ` Its last readiness check did not pass: ${why}.`;
	const attempts = `did not come up in ${countOf(starts, 'start')}, within ${formatSeconds(waited)} without faults.${check}${limitOf(recovery)}${logsOf([node], recovery)}`;
	return {
		// A node that is only slower than the limit may still start.
		type: hasMissedLimit && starts < failedStartsMin ? 'no-progress' : 'failed-start',
		message: `${node} started without faults, and did not start again after ${nameFaults(causes, test.nodes)}. It ${attempts}`,
		summary: `${node} ${attempts}`,
		operations: [],
		at: { timeNanos: from, node },
		log: logs.get(node) ?? [],
	};
}

export function lateStart(node: NodeId, seenAt: number, run: RecoveredRun): Anomaly {
	const { from } = run.recovery;
	const symptom = `${node} was still starting ${formatSeconds(seenAt - from)} after the healing.${limitOf(run.recovery)}`;
	return {
		type: 'no-progress',
		message: `${symptom} ${causeOf(lastInjection(run.faults), run)}`,
		summary: symptom,
		operations: [],
		at: { timeNanos: from, node },
	};
}

/** @param needsFault false if the run without faults ends with the same errors */
export function noRecovery(outages: readonly ProbedOutage[], run: RecoveredRun, needsFault = true): Anomaly {
	const { faults, recovery } = run;
	const { restarted, limitMs, logs } = recovery;
	const failed = failedIn(outages);
	// The wait for a key begins at the end of the history.
	const from = Math.min(
		...outages.map((one) => (one.scope === 'key' ? Math.max(recovery.from, one.failed[0].from) : one.from)),
	);
	const lasted = formatSeconds(Math.max(...outages.map(({ seenAt }) => seenAt)) - from);
	const again = restarted.length > 0 ? `, also after another restart of ${listOf(restarted)}` : '';
	const symptom = `${kindsOf(outages)}${earlierOf(outages)} failed${whereOf(outages)} for ${lasted} without an active fault${again}: ${errorsOf(failed, run)}.${probesOf(outages)}`;
	const suspects = faultsBehind(outages, faults);
	const telling = nodesWithTellingLogs({ suspects, healedAt: recovery.from }, logs);
	const shown = [...new Set([...nodesOf(outages), ...telling])].slice(0, logsMax);
	const rest = limitOf(recovery) + logsOf(shown, recovery);
	const cause = causeOf(needsFault ? causesOf(outages, faults) : [], run);
	const [node, otherNode] = nodesOf(outages);
	return {
		type: limitMs === undefined ? 'no-recovery' : 'no-progress',
		message: `${symptom} ${cause}${rest}`,
		summary: symptom + rest,
		...evidenceOf(failed),
		at: { timeNanos: from, ...(node !== undefined && otherNode === undefined && { node }) },
		log: shown.flatMap((one) => logs.get(one) ?? []),
	};
}

export function lateRecovery(outages: readonly ProbedOutage[], run: RecoveredRun): Anomaly {
	const failed = failedIn(outages);
	const symptom = `${describeEnd(outages)}: ${errorsOf(failed, run)}.${limitOf(run.recovery)}`;
	return {
		type: 'no-progress',
		message: `${symptom} ${causeOf(causesOf(outages, run.faults), run)}`,
		summary: symptom,
		...evidenceOf(failed),
		at: { timeNanos: Math.min(...outages.map(({ from }) => from)) },
	};
}

/** For outages that probes have seen end. */
export function describeEnd(outages: readonly ProbedOutage[]): string {
	const took = formatSeconds(Math.max(...outages.map(({ from, endedAt = from }) => endedAt - from)));
	return `${kindsOf(outages)} still failed${whereOf(outages)} at the end of the history, and worked again within ${took} without an active fault`;
}

/** The fields of an anomaly that say which operations have failed, and how. */
export function evidenceOf(failed: readonly RecoveryAttempt[]): Required<Pick<Anomaly, 'operations' | 'errors'>> {
	const groups = groupBy(failed, (one) => `${one.kind} ${codeOf(one)}`);
	return {
		operations: failed.slice(0, operationsMax).map(({ invoked }) => invoked),
		errors: groups.map(([{ kind, outcome, status }, ...others]) => ({
			kind,
			outcome,
			status,
			count: others.length + 1,
		})),
	};
}

export function errorsOf(failed: readonly RecoveryAttempt[], { history }: RecordedRun): string {
	return frequentErrors(
		history,
		failed.map(({ invoked }) => invoked),
	);
}

/** A sentence about the faults before an outage. */
export function causeOf(faults: readonly FaultEvent[], run: RecordedRun): string {
	if (faults.length > 0) return `It began after ${nameFaults(faults, run.test.nodes)}.`;
	return run.faults.length === 0 ? 'There was no fault.' : 'It also happens without faults.';
}

export function lastInjection(faults: readonly FaultEvent[]): readonly FaultEvent[] {
	return faults.filter(({ type }) => type === 'inject').slice(-1);
}

function causesOf(outages: readonly ProbedOutage[], faults: readonly FaultEvent[]): readonly FaultEvent[] {
	const behind = faultsBehind(outages, faults);
	return behind.length > 0 ? behind : lastInjection(faults);
}

/** The errors in the history may be those of a fault. */
function probesOf(outages: readonly ProbedOutage[]): string {
	const other = outages.find(({ failed, last }) => failed.every((one) => codeOf(one) !== codeOf(last)));
	return other === undefined ? '' : ` The probes then got: ${symptomOf(other.last)}.`;
}

function failedIn(outages: readonly ProbedOutage[]): readonly RecoveryAttempt[] {
	return outages.flatMap(({ failed }) => failed).toSorted((a, b) => a.invoked - b.invoked);
}

function kindsOf(outages: readonly ProbedOutage[]): string {
	return listOf([...new Set(outages.map(({ kind }) => `\`${kind}\``))]);
}

function earlierOf(outages: readonly ProbedOutage[]): string {
	if (outages.some(({ lastServed }) => lastServed)) return ' had worked, and then';
	return outages.some(({ scope }) => scope === 'key') ? '' : ' never worked in this run, and';
}

function nodesOf(outages: readonly ProbedOutage[]): readonly NodeId[] {
	return [...new Set(outages.flatMap(({ scope, nodes }) => (scope === 'node' ? nodes : [])))].sort();
}

function whereOf(outages: readonly ProbedOutage[]): string {
	if (outages.every(({ scope, failed }) => scope === 'key' && failed[0].key !== undefined)) {
		const [first, ...others] = new Set(outages.map(({ failed }) => JSON.stringify(failed[0].key)));
		const probed = [...new Set(outages.flatMap(({ nodes }) => nodes))].sort();
		const where = outages.some(({ nodes }) => nodes.length > 1) ? 'all nodes' : listOf(probed);
		return ` for the key ${first}${others.length > 0 ? ` and ${countOf(others.length, 'other')}` : ''} on ${where}`;
	}
	const nodes = nodesOf(outages);
	return nodes.length === 0 ? '' : ` on ${listOf(nodes)}`;
}

function limitOf({ limitMs }: RecoveryFacts): string {
	return limitMs === undefined ? '' : ` The limit is ${formatSeconds(limitMs * 1e6)}.`;
}

function logsOf(nodes: readonly NodeId[], { logs }: RecoveryFacts): string {
	const tails = nodes.map((node) => {
		const lines = logs.get(node) ?? [];
		return lines.length === 0
			? `\nThe log of ${node} is empty.`
			: `\nThe end of the log of ${node}:\n${lines.join('\n')}`;
	});
	return tails.join('');
}

const isComplaint = /error|exception|panic|fatal|fail|refused|timed? ?out|unreachable/i;

/**
 * The nodes whose logs may explain an outage: those that log errors after the healing, or else those that were
 * restarted. After a change of address, the other nodes are suspected, because they may still use the old one.
 */
export function nodesWithTellingLogs(
	{ suspects, healedAt }: { readonly suspects: readonly FaultEvent[]; readonly healedAt: number },
	logs: ReadonlyMap<NodeId, readonly string[]>,
): readonly NodeId[] {
	const nodes = [...logs.keys()];
	const moved = suspects.filter(({ fault }) => fault.kind === 'new-address').flatMap(restartedBy);
	const stayed = nodes.filter((node) => !moved.includes(node));
	const restarted = stayed.filter((node) => suspects.flatMap(restartedBy).includes(node));
	const complaining = [...new Set([...restarted, ...stayed, ...nodes])].filter((node) =>
		logs.get(node)?.some((line) => isComplaint.test(line) && isSince(healedAt, line)),
	);
	return [[...new Set([...restarted, ...complaining])], stayed].find((some) => some.length > 0) ?? nodes;
}

/** Only the simulation knows the time of a line. */
function isSince(time: number, line: string): boolean {
	return line === withoutTime(line) || Number.parseFloat(line) * 1e6 >= time;
}

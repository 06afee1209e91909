/** Rules that need no model, but a cluster that has recovered: its replicas, its own checker, its actions and its backups. */
import {
	type Anomaly,
	actionOf,
	isSameJson,
	type JsonValue,
	maskText,
	truncate,
	UsageError,
} from '../../../model/index.ts';
import { formatSeconds, listOf } from '../../../model/support/words.ts';
import { RuntimeError } from '../../../runtimes/runtime-error.ts';
import { whyFailed } from '../../drive/faults/operator.ts';
import { isWanted } from '../../execute/environment.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { RestoredBackup, RetriedAction } from '../../recover/maintenance.ts';
import { differingKeys, isAtOnePosition, type ReplicaAnswer, type ReplicaPair } from '../../recover/replicas.ts';
import { withoutFaults } from '../control-runs.ts';
import { invalid, type RuleContext, type RunFinding, toReview, unknown, valid } from '../finding.ts';
import { ifLate } from './late.ts';
import { findMissingWrite, writesOf } from './missing-write.ts';

const shownLengthMax = 200;

/** All replicas come to agree. */
export function replicas(run: RecordedRun): readonly RunFinding[] {
	const checker = 'replicas';
	if (run.replicas === undefined) return [];
	const { waited, different, error, repairedByRestart } = run.replicas;
	if (waited.isMet)
		return [valid(checker), ...ifLate(checker, 'agreement of replicas', 'The replicas agreed', waited, run)];
	const when = `${Math.round(waited.unmetMs / 1000)} s after the last operation`;
	if (different === undefined)
		return [unknown(checker, error ?? `the replicas still differ ${when}, but they keep changing`)];
	const anomaly = diverged(
		different,
		isAtOnePosition(different) ? `At position ${different[0].position} of the log` : when,
	);
	if (repairedByRestart === undefined) return [invalid(checker, anomaly)];
	// A replica may stop on purpose after an I/O error. The restart may also hide a bug, so the user decides.
	const reason = `They agreed after Faultline had restarted ${listOf(repairedByRestart)}. An operator or a liveness probe may be meant to do that`;
	return [
		toReview(checker, {
			behavior: 'replicas that agree only after a restart that follows a disk error',
			anomaly,
			reason,
		}),
	];
}

function diverged(pair: ReplicaPair, when: string): Anomaly {
	const [a, b] = pair;
	const [key = '', ...others] = differingKeys(a, b);
	const textOf = ({ data }: ReplicaAnswer): string =>
		Object.hasOwn(data, key) ? maskText(String(JSON.stringify(data[key]))) : 'missing';
	const [first, second] = fromDifference(textOf(a), textOf(b));
	const more = others.length === 0 ? '' : ` ${others.length + 1} keys differ.`;
	return {
		type: 'diverged-replicas',
		message: `${when}, \`${key}\` is ${first} on ${a.node}, but ${second} on ${b.node}.${more}`,
		meaning: 'Two replicas have different data, and neither is catching up.',
		operations: [],
		details: {
			nodes: [a.node, b.node],
			key,
			values: firstDifference(a.data[key], b.data[key]),
			...(isAtOnePosition(pair) && { position: a.position! }),
		},
	};
}

/** The first two numbers or strings in which two values differ; `null` where one has none. */
function firstDifference(a: JsonValue | undefined, b: JsonValue | undefined): JsonValue[] {
	const first = membersOf(a);
	const second = membersOf(b);
	const name = Object.keys({ ...first, ...second }).find((one) => !isSameJson(first[one], second[one]));
	if (name !== undefined) return firstDifference(first[name], second[name]);
	return [a, b].map((value) => (typeof value === 'object' ? null : (value ?? null)));
}

/** The fields of an object, or the elements of an array by their index. */
function membersOf(value: JsonValue | undefined): Readonly<Record<string, JsonValue>> {
	return typeof value === 'object' && value !== null ? Object.fromEntries(Object.entries(value)) : {};
}

/** Shortens two texts so that their first difference is visible. */
function fromDifference(a: string, b: string): readonly string[] {
	let same = 0;
	while (same < a.length && a[same] === b[same]) same++;
	const isShort = Math.max(a.length, b.length) <= shownLengthMax;
	const before = isShort ? a.slice(0, same) : truncate(a.slice(0, same), shownLengthMax / 4, 'start');
	return [a, b].map((text) => truncate(before + text.slice(same), shownLengthMax));
}

/** Lists what the run has not required of a damaged minority. */
export function damagedMinority(run: RecordedRun): readonly RunFinding[] {
	const emptied = run.recovery?.emptied ?? [];
	const uncompared = run.replicas === undefined ? [] : emptied;
	return [
		...emptied.map((node) =>
			valid('recovery', `${node} refused its damaged files, and was started with an empty disk.`),
		),
		...uncompared.map((node) => valid('replicas', `The disk of ${node} was emptied, so it was not compared.`)),
		...(run.replicas?.uncompared ?? []).map((node) =>
			valid('replicas', `${node} refused to serve its damaged files, so it was not compared.`),
		),
	];
}

/** The system's own checker finds no damage on any node. */
export function integrity(run: RecordedRun): readonly RunFinding[] {
	const checker = 'integrity';
	return [...(run.integrity ?? [])].map(([node, result]) => {
		if (result.type !== 'returned')
			return unknown(checker, `the integrity of ${node} could not be checked: ${whyFailed(result, {})}`);
		if (result.value.length === 0) return valid(checker);
		const [first, ...others] = result.value;
		const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
		return invalid(checker, {
			type: 'corrupt-storage',
			message: `After the run, ${node} reports damage: ${truncate(String(first), 300)}${more}`,
			meaning: "The system's own checker has found damage in its data, such as an index that does not match its table.",
			operations: [],
			details: { node },
		});
	});
}

/** Faults make actions fail. After the recovery, each works as it does without faults. */
export function actions(run: RecordedRun): readonly RunFinding[] {
	return (run.actions ?? []).flatMap((action) => {
		const { name } = action.fault;
		if (!action.waited.isMet) return failedAction(action, run);
		return ifLate('actions', `action ${name}`, `The action \`${name}\` succeeded`, action.waited, run);
	});
}

/** The system adds each removed node again. */
export function members(run: RecordedRun, context: RuleContext): readonly RunFinding[] {
	if (run.members === undefined || !isWanted(context, 'actions')) return [];
	const { awaited, waited } = run.members;
	const nodes = listOf(awaited);
	if (waited.isMet) return ifLate('actions', 'new members', `The system added ${nodes} again`, waited, run);
	const anomaly = {
		type: 'member-not-added',
		message: `The system was asked to add ${nodes} again, but had not done so ${formatSeconds(waited.unmetMs * 1e6)} after the last operation.`,
		meaning: 'The cluster no longer accepts a change of its members, although no fault is active.',
		operations: [],
	};
	return [invalid('actions', anomaly)];
}

/** An attempt without an answer may have had its effect. So the control run repeats all actions of the run, and then this one. */
function failedAction({ fault, waited, error, hasWorked }: RetriedAction, run: RecordedRun): RunFinding {
	const checker = 'actions';
	const earlier = run.faults.flatMap((event) =>
		event.type === 'inject' && event.fault.kind === 'action' ? event.fault : [],
	);
	const subject = `The action \`${fault.name}\``;
	const anomaly = {
		type: 'failed-action',
		message: `${subject} works without faults, but here it failed for ${formatSeconds(waited.unmetMs * 1e6)} after the recovery: ${error}`,
		meaning: 'An action of an operator no longer works, although no fault is active.',
		operations: [],
		details: { action: fault.name },
	};
	return {
		checker,
		level: 'open',
		control: { ...withoutFaults(run), finalActions: [...earlier, fault] },
		steps: [checker],
		conclude(control) {
			const tried = control instanceof Error ? undefined : control.actions;
			if (tried?.every((one) => one.waited.isMet)) return [invalid(checker, anomaly)];
			if (tried !== undefined && hasWorked) return [];
			const reason = `${subject} ${hasWorked ? 'no longer' : 'never'} succeeded, not even after all faults were healed: ${error}`;
			return [{ ...unknown(checker, reason), error: new RuntimeError('fault-not-injected', reason) }];
		},
	};
}

/** A restored backup has every write that was acknowledged before it began. Only the first backup that lacks one is reported. */
export function backups(run: RecordedRun): readonly RunFinding[] {
	const findings = (run.backups ?? []).flatMap((backup) => judgeBackup(backup, run) ?? []);
	if (findings.length === 0) return [];
	const checked = { valid: true, anomalies: [], millis: 0, statistics: { restored: findings.length } };
	const first = findings.find(({ level }) => level === 'invalid');
	return [{ ...valid('backups'), checked }, ...(first ? [first] : findings)];
}

/** Undefined if the backup has keys, and `writesOf` knows none of the writes. */
function judgeBackup(
	{ fault: { name, nodes }, beganAt, result }: RestoredBackup,
	{ test, history }: RecordedRun,
): RunFinding | undefined {
	const checker = 'backups';
	const action = actionOf(test.system, name);
	const { writes = 'add' } = action;
	const which = `that \`${name}\` began on ${nodes[0]} at ${formatSeconds(beganAt)}`;
	if (result.type !== 'returned')
		return unknown(checker, `the backup ${which} could not be restored: ${whyFailed(result, action)}`);
	const hasKeys = !Array.isArray(result.value);
	const written = [...history.operations()]
		.filter(({ f }) => hasKeys || f === writes)
		.flatMap((operation) => writesOf(operation, writes));
	if (written.length === 0)
		return hasKeys
			? undefined
			: unknown(checker, `no operation is \`${writes}\`: set \`writes\` of the action \`${name}\``);
	const lost = findMissingWrite(written, result.value, beganAt);
	if (lost === undefined) return valid(checker);
	const values = Object.values(result.value).flat();
	const hasNumbers = values.some((value) => typeof value === 'number');
	if (typeof lost.value === 'number' && !hasNumbers && values.includes(String(lost.value)))
		throw new UsageError(
			`Expected \`restore\` of the action \`${name}\` to return numbers as they were written, got the string "${lost.value}"`,
		);
	const where = lost.key === undefined ? '' : ` in \`${lost.key}\``;
	return invalid(checker, {
		type: 'incomplete-backup',
		message: `The backup ${which} lacks ${JSON.stringify(lost.value)}${where}, which had been acknowledged before.`,
		meaning: 'A restored backup lacks a write that was acknowledged before the backup began.',
		operations: [lost.operation.invoked],
		at: { timeNanos: beganAt, node: nodes[0]! },
		...(lost.key !== undefined && { details: { hasKey: Object.hasOwn(result.value, lost.key) } }),
	});
}

/** The run leaves these checks out during an outage. Allowing the outage must not make it valid. */
export function skippedMaintenance({ test, faults, recovery }: RecordedRun): readonly RunFinding[] {
	if (recovery?.hasRecovered !== false) return [];
	const skipped: string[] = [];
	if (test.system.replicaData !== undefined && test.nodes.length > 1) skipped.push('replicas');
	if (test.system.checkIntegrity !== undefined) skipped.push('integrity');
	if (faults.some(({ fault }) => fault.kind === 'action')) skipped.push('actions');
	if (skipped.length === 0) return [];
	return [unknown('recovery', `the system has not recovered, so the run could not check its ${listOf(skipped)}`)];
}

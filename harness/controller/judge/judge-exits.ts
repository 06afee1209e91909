/** Judges the exits that no fault has ordered, by the table in README.md. */
import {
	type Anomaly,
	type CheckerResult,
	decisionOn,
	type FaultEvent,
	isConnectionFault,
	isDamage,
	isDiskError,
	quoted,
	type ReviewDecisions,
	type ReviewItem,
	serverOf,
	traitsOf,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { crashOf, type Exit } from '../../runtimes/exits.ts';
import { isWanted } from '../execute/environment.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { type Results, unknown } from './check.ts';
import { withoutFaults } from './control-runs.ts';
import { anomalyOfExit, nameOfExit } from './describe-exit.ts';
import { type JudgeEnvironment, tryRun } from './judge-environment.ts';

/** A process that exits later than this after a disk error, while the disk works again, has survived that error. */
const afterDiskErrorNanos = 2e9;

/** The rows of the table. */
const rows = {
	crash: 'invalid',
	'no-fault': 'invalid',
	'crash-on-disk': 'review',
	'after-fault': 'review',
	'disk-error': 'listed',
	damage: 'listed',
	dependency: 'listed',
	deployment: 'listed',
	documented: 'listed',
} as const;
type Row = keyof typeof rows;

/** Why an exit is not invalid. */
const reasons: Readonly<Partial<Record<Row, string>>> = {
	'crash-on-disk': 'The process had just received a disk error, or its files were damaged',
	'after-fault': 'It happened only after a fault, and a design may give up on purpose',
	'disk-error': 'after a disk error',
	damage: 'with damaged files',
	dependency: 'while another node was down or cut off',
	deployment: 'while the nodes were starting for the first time',
	documented: 'as its manual describes',
};

interface Judged {
	readonly exit: Exit;
	readonly name: string;
	readonly row: Row;
	/** Set if a run without faults has the same exit. */
	readonly isInControl?: true;
}

/**
 * Adds the result `exits`, unless there was none. An exit that has ended the run is already in `programs` or `recovery`, and so are
 * the starts of a node that never came up again.
 */
export async function judgeExits(
	results: Results,
	run: RecordedRun,
	decisions: ReviewDecisions,
	environment: JudgeEnvironment,
): Promise<Results> {
	if (run.exits.length === 0 || !['exits', 'programs'].some((name) => isWanted(environment, name))) return results;
	const all = run.exits.map((exit) => ({ exit, name: nameOfExit(exit, run.test.program), row: rowOf(exit, run) }));
	const last = all.find(({ exit }) => exit.endsRun);
	const untold = isWanted(environment, 'exits') ? all.filter((one) => !isTold(one, last, run, results)) : [];
	// Only a server is restarted, and has then ended the run by exiting again and again.
	const fatal = last !== undefined && !isServer(run) ? [last] : [];
	const judged = await byControlRun([...fatal, ...untold], run, decisions, environment);
	const ofExits = judged.slice(fatal.length);
	const withoutFault = all.filter(({ row }) => row === 'no-fault').map(({ name }) => name);
	const statistics = { exits: all.length, withoutFault: [...new Set(withoutFault)] };
	const others = fatal.length === 0 ? results : withFatalExit(results, judged[0]!, decisions);
	if (!isWanted(environment, 'exits') || (ofExits.length === 0 && environment.checkers === undefined)) return others;
	const exits = { ...(await resultOf(ofExits, run, decisions)), statistics };
	// A crash comes before its consequences.
	return exits.valid === false ? Object.assign({ exits }, others, { exits }) : { ...others, exits };
}

function isServer({ test: { program } }: RecordedRun): boolean {
	return program.kind === 'server' || program.kind === 'roles';
}

/** Whether another result reports this exit. */
function isTold({ exit, name, row }: Judged, last: Judged | undefined, run: RecordedRun, results: Results): boolean {
	if (exit.endsRun && !isServer(run)) return true;
	if (name === last?.name && exit.node === last.exit.node && row !== 'crash') return true;
	const isDown = results['recovery']?.valid === false && run.recovery?.notStarted.has(exit.node) === true;
	const final = run.exits.findLast(({ node }) => node === exit.node)!;
	return isDown && exit.failedStartAfter !== undefined && name === nameOfExit(final, run.test.program);
}

function rowOf(exit: Exit, run: RecordedRun): Row {
	const before = run.faults.filter((event) => event.type === 'inject' && beginOf(event) <= exit.time);
	const onNode = before.filter(({ fault }) => 'nodes' in fault && fault.nodes.includes(exit.node));
	const hasDiskError = followsDiskError(exit, onNode, run);
	const isDamaged = onNode.some(({ fault }) => isDamage(fault.kind, run.test.system));
	if (crashOf(exit) !== undefined) return hasDiskError || isDamaged ? 'crash-on-disk' : 'crash';
	if (hasDiskError) return 'disk-error';
	if (isDocumented(exit, run)) return 'documented';
	if (isInDeployment(exit, run)) return 'deployment';
	if (awaitsDependency(exit, before, run)) return 'dependency';
	if (before.length === 0) return 'no-fault';
	return isDamaged ? 'damage' : 'after-fault';
}

/** In real time, nobody sees the results of a server's syscalls. An error is assumed while its disk is faulty. */
function followsDiskError({ time, sinceDiskError }: Exit, onNode: readonly FaultEvent[], run: RecordedRun): boolean {
	const faultyUntil = Math.max(
		...onNode.filter(({ fault }) => isDiskError(fault.kind)).map((event) => endOf(event, run)),
	);
	if (sinceDiskError !== undefined) return sinceDiskError <= afterDiskErrorNanos || time <= faultyUntil;
	return !traitsOf(run.test.options.runtime).deterministic && time <= faultyUntil + afterDiskErrorNanos;
}

function isDocumented({ node, lastLines }: Exit, { test: { program } }: RecordedRun): boolean {
	const server = program.kind === 'server' || program.kind === 'roles' ? serverOf(program, node) : undefined;
	return server?.documentedExits?.some((text) => lastLines.some((line) => line.includes(text))) ?? false;
}

/** Whether it is a failed start in the deployment of several nodes, of which another may not be ready yet. */
function isInDeployment({ time, failedStartAfter }: Exit, { test }: RecordedRun): boolean {
	return failedStartAfter !== undefined && test.nodes.length > 1 && time < failedStartAfter;
}

/**
 * Whether it is a failed start while another node may have been unavailable: from a fault or an exit of another node, or a fault of
 * the network, until the system has served a new operation after it.
 */
function awaitsDependency(exit: Exit, injections: readonly FaultEvent[], run: RecordedRun): boolean {
	const { node, time, failedStartAfter } = exit;
	if (failedStartAfter === undefined || run.test.nodes.length === 1) return false;
	const hitsOthers = ({ fault }: FaultEvent): boolean =>
		!('nodes' in fault) || isConnectionFault(fault) || fault.nodes.some((other) => other !== node);
	const disturbedUntil = Math.max(
		...injections.filter(hitsOthers).map((event) => endOf(event, run)),
		...run.exits.filter((other) => other.node !== node && other.time <= time).map((other) => other.time),
	);
	const startedAt = time - failedStartAfter;
	if (disturbedUntil === Number.NEGATIVE_INFINITY) return false;
	for (const { type, invokedAt, completedAt } of run.history.operations()) {
		if (type === 'ok' && invokedAt > disturbedUntil && completedAt < startedAt) return false;
	}
	return true;
}

function beginOf({ time, orderedAt = time }: FaultEvent): number {
	return orderedAt;
}

function endOf({ id }: FaultEvent, { faults }: RecordedRun): number {
	return faults.find((event) => event.type === 'heal' && event.id === id)?.time ?? Number.POSITIVE_INFINITY;
}

/** An exit after a fault may not need it. A run without faults decides that, unless the user has. */
async function byControlRun(
	judged: readonly Judged[],
	{ spec }: RecordedRun,
	decisions: ReviewDecisions,
	environment: JudgeEnvironment,
): Promise<readonly Judged[]> {
	const isSuspect = ({ exit, name, row }: Judged): boolean =>
		(row === 'after-fault' || (row === 'damage' && exit.failedStartAfter === undefined)) &&
		decisionOn(name, decisions) === undefined;
	const options = withoutFaults(spec.options, false);
	// A run with `steps` restarts its nodes even without faults.
	const isControl = spec.from === undefined && JSON.stringify(options) === JSON.stringify(spec.options);
	if (isControl || !judged.some(isSuspect)) return judged;
	const control = await tryRun(environment, { options }, { checkers: ['exits'] });
	if (control instanceof Error) return judged;
	const names = control.verdict.checkers['exits']?.statistics?.['withoutFault'];
	const isInControl = (one: Judged): boolean => isSuspect(one) && Array.isArray(names) && names.includes(one.name);
	return judged.map((one) => (isInControl(one) ? { ...one, row: 'no-fault', isInControl: true } : one));
}

async function resultOf(
	judged: readonly Judged[],
	run: RecordedRun,
	decisions: ReviewDecisions,
): Promise<CheckerResult> {
	const anomalies: Anomaly[] = [];
	const toReview: ReviewItem[] = [];
	const listed: string[] = [];
	const kinds = new Map<string, { readonly first: Judged; readonly count: number }>();
	for (const one of judged) {
		const key = `${one.row} ${one.name}`;
		const { first = one, count = 0 } = kinds.get(key) ?? {};
		kinds.set(key, { first, count: count + 1 });
	}
	for (const { first, count } of kinds.values()) {
		const { exit, name, row, isInControl } = first;
		const isAllowed = row === 'no-fault' && decisionOn(name, decisions) === 'allowed';
		const reason = reasons[row] ?? 'It is allowed';
		if (rows[row] === 'listed') {
			listed.push(`${countOf(count, 'exit')} ${reason}: ${name}`);
			continue;
		}
		const anomaly = await anomalyOfExit(exit, run, isInControl && 'It also happens in a run without faults.');
		if (rows[row] === 'invalid' && !isAllowed) anomalies.push(row === 'crash' ? anomaly : withAllowance(anomaly, name));
		else toReview.push({ behavior: name, anomaly, reason, count });
	}
	return {
		valid: anomalies.length === 0,
		anomalies,
		millis: 0,
		...(toReview.length > 0 && { toReview }),
		...(listed.length > 0 && { remark: listed.join('\n') }),
	};
}

function withAllowance(anomaly: Anomaly, name: string): Anomaly {
	return { ...anomaly, message: `${anomaly.message} If this exit is intended, add \`--allow ${quoted(name)}\`.` };
}

/** A node program is not restarted, so its run has no other verdict. With damaged files, the promise of the system decides. */
function withFatalExit(results: Results, { name, row }: Judged, decisions: ReviewDecisions): Results {
	const [checker, { anomalies: [anomaly] = [] } = {}] =
		Object.entries(results).find(([, { anomalies }]) => anomalies[0]?.type === 'node-crashed') ?? [];
	const isForbidden = decisionOn(name, decisions) === 'forbidden';
	if (checker === undefined || anomaly === undefined || rows[row] !== 'review' || isForbidden) return results;
	const ended = unknown(
		`the run ended early, because a node program is not restarted. ${anomaly.summary?.split('\n')[0]}`,
	);
	return {
		...results,
		[checker]: { ...ended, toReview: [{ behavior: name, anomaly, reason: reasons[row]!, count: 1 }] },
	};
}

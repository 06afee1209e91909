/** What came before an exit that no fault has ordered. */
import { type FaultEvent, isConnectionFault, isDamage, isDiskError, serverOf, traitsOf } from '../../../model/index.ts';
import { crashOf, type Exit, endsInCrash } from '../../../runtimes/exits.ts';
import type { RecordedRun } from '../../execute/execute.ts';

/** A process that exits later than this after a disk error, while the disk works again, has survived that error. */
const afterDiskErrorNanos = 2e9;

/** The rows of the table in ../README.md. */
export type ExitCause =
	| 'crash'
	| 'crash-on-disk'
	| 'crash-report'
	| 'no-fault'
	| 'first-start'
	| 'after-fault'
	| 'helper'
	| 'disk-error'
	| 'damage'
	| 'dependency'
	| 'documented';

export function causeOfExit(exit: Exit, run: RecordedRun): ExitCause {
	const before = run.faults.filter((event) => event.type === 'inject' && beginOf(event) <= exit.time);
	const onNode = before.filter(({ fault }) => 'nodes' in fault && fault.nodes.includes(exit.node));
	const hasDiskError = followsDiskError(exit, onNode, run);
	const isDamaged = onNode.some(({ fault }) => isDamage(fault.kind, run.test.system));
	if (crashOf(exit) !== undefined) {
		if (endsInCrash(exit)) return hasDiskError || isDamaged ? 'crash-on-disk' : 'crash';
		// Only the log says that it has crashed, so that cannot make the exit invalid. It rules out every excuse.
		const isUnprovoked = exit.process === 'server' && before.length === 0;
		return isUnprovoked && !isFirstStart(exit) && !isDocumented(exit, run) ? 'no-fault' : 'crash-report';
	}
	if (hasDiskError) return 'disk-error';
	if (isDocumented(exit, run)) return 'documented';
	if (isFirstStart(exit) && exit.mayLackDependency) return 'dependency';
	const mayBeHelper = exit.process === 'child' && exit.mayBeHelper;
	if (isFirstStart(exit) && before.length === 0 && !mayBeHelper) return 'first-start';
	if (awaitsDependency(exit, before, run)) return 'dependency';
	if (isDamaged) return 'damage';
	if (mayBeHelper) return 'helper';
	return before.length === 0 ? 'no-fault' : 'after-fault';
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

/** Whether it is a failed start that began before the run. */
function isFirstStart({ time, failedStartAfter }: Exit): boolean {
	return failedStartAfter !== undefined && time < failedStartAfter;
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

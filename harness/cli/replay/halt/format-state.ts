import type { HaltState } from '../../../controller/replay/halt-state.ts';
import { describeFault } from '../../../explain/describe-fault.ts';
import { describePending, formatValue } from '../../../explain/describe-operation.ts';
import {
	type FaultEvent,
	type Inspection,
	type NodeId,
	type OpenSocket,
	type Operation,
	type RunningProcess,
	truncate,
} from '../../../model/index.ts';
import { countOf } from '../../../model/support/words.ts';
import type { NodeView } from '../../../runtimes/simulation/node-view.ts';

const fieldsMax = 6;

/** Describes the nodes, the active faults and the pending operations, one per line. */
export function formatHaltState({ nodes, faults, operations }: HaltState): readonly string[] {
	const names = Object.keys(nodes);
	return [
		...Object.entries(nodes).flatMap(([node, view]) => formatNode(node, view, view.changedFiles)),
		'',
		...formatFaults(faults, names),
		...formatOperations(operations),
	];
}

function formatNode(node: NodeId, { condition, state, machine }: NodeView, files: number): readonly string[] {
	const { processes = [], sockets = [] } = machine ?? {};
	const listening = sockets.filter((socket) => socket.state === 'listening');
	const counts = [
		...(sockets.length > 0 ? [countOf(sockets.length - listening.length, 'connection')] : []),
		countOf(files, 'changed file'),
	];
	return [`${node}  ${[condition, ...formatFields(state), ...counts].join(' · ')}`, ...formatProcesses(processes)];
}

function formatFields(state: Inspection = {}): readonly string[] {
	const simple = Object.entries(state).filter(([, value]) => typeof value !== 'object');
	return simple.slice(0, fieldsMax).map(([name, value]) => `${name} ${formatValue(value)}`);
}

export function formatProcesses(processes: readonly RunningProcess[]): readonly string[] {
	return processes.map(({ pid, command }) => `${String(pid).padStart(9)}  ${onOneLine(command.join(' '))}`);
}

export function formatSocket({ protocol, state, local, remote, peer }: OpenSocket): string {
	const end = remote === undefined ? '' : `  ${remote}${peer === undefined ? '' : ` (${peer})`}`;
	return `  ${protocol}  ${state.padEnd(10)}  ${local}${end}`;
}

export function formatFaults(faults: readonly FaultEvent[], nodes: readonly NodeId[]): readonly string[] {
	if (faults.length === 0) return ['no fault is active'];
	return faults.map(
		(event) => `fault since ${formatExactSeconds(event.time)}: ${describeFault(event, nodes)} (${event.nemesis})`,
	);
}

export function formatOperations(operations: readonly Operation[]): readonly string[] {
	if (operations.length === 0) return ['no operation is pending'];
	return operations.map(
		(one) => `operation since ${formatExactSeconds(one.invokedAt)}: ${describePending(one)} (op:${one.invoked})`,
	);
}

/** `31.5 s`, exact to the nanosecond. */
export function formatExactSeconds(nanos: number): string {
	return `${(nanos / 1e9).toFixed(9).replace(/\.?0+$/, '')} s`;
}

function onOneLine(command: string): string {
	return truncate(command, 150).replaceAll(/[\s\p{Cc}]+/gu, ' ');
}

import {
	describeAction,
	type Fault,
	type FaultEvent,
	type FaultKind,
	isAimed,
	type NodeId,
	type RunRecord,
	type StoryStep,
	type TracedCall,
} from '../../model/index.ts';
import { forDisplay } from '../../model/secrets/credentials.ts';
import { countOf, listOf } from '../../model/support/words.ts';
import type { RequestHit } from '../../runtimes/fault-point-observer.ts';
import { stopGraceMs } from '../../runtimes/support.ts';
import { describeFault } from '../describe-fault.ts';
import { endOf, type FaultPeriod, type Proof } from '../proof.ts';

/** The errors that each kind of fault makes syscalls return. */
const errorsOf: Partial<Record<FaultKind, readonly string[]>> = {
	'disk-full': ['ENOSPC'],
	'disk-write-error': ['EIO'],
	'disk-read-error': ['EIO'],
	'syscall-error': ['ENOSPC', 'EIO', 'EMFILE'],
};

/** The end of these faults changes nothing by itself. */
const endsQuietly = /^(?:connection-(?!late)|syscall|client|burst|disk-(?!lost-sync))/;
/** Faults that keep nodes down until they are healed. */
const stopping: ReadonlySet<string> = new Set(['crash', 'stop', 'new-address']);
/** The maximum number of failed calls or requests of one fault. */
const callsMax = 3;

export interface FaultContext {
	readonly proof: Proof;
	readonly run: Pick<RunRecord, 'history' | 'faults'>;
	readonly nodes: readonly NodeId[];
	readonly hits: readonly RequestHit[];
	readonly calls: readonly TracedCall[];
}

/** The start of a fault, the syscalls and requests that it made fail, and its end. */
export function faultSteps(period: FaultPeriod, context: FaultContext): readonly StoryStep[] {
	const { inject, heal } = period;
	const { run, proof, nodes } = context;
	const source = { nodes, faults: run.faults };
	const failed = failedCallSteps(period, context);
	const hit = hitSteps(period, context);
	const isToldByEffect = hit.length > 0 || (inject.fault.kind === 'syscall-error' && failed.length > 0);
	const showsEnd = heal !== undefined && heal.time <= proof.to && !endsQuietly.test(heal.fault.kind);
	return [
		...(isToldByEffect ? [] : [faultStep(withActualCall(inject, context.calls), source)]),
		...failed,
		...hit,
		...(showsEnd ? [faultStep(heal, source)] : []),
	];
}

/** A fault point stands for many calls: `create keyN.new` also for one that truncates `key3.new`. */
function withActualCall(event: FaultEvent, calls: readonly TracedCall[]): FaultEvent {
	const { fault, time, file } = event;
	if (file === undefined || !isAimed(fault) || fault.at.matching !== undefined) return event;
	const { at, nodes } = fault;
	const hit = calls.findLast(
		(one) => one.node === nodes[0] && one.call === at.call && one.time <= time && [one.from, one.path].includes(file),
	);
	const call = at.call === 'create' && hit?.sizeBefore !== undefined ? 'truncate' : at.call;
	const target = call === 'rename' && hit !== undefined ? `${hit.from} to ${hit.path}` : file;
	return { ...event, fault: { ...fault, at: { ...at, call, target } } };
}

/** The requests that a fault of connections has hit at random. Those that belong to the missed change come first. */
function hitSteps({ inject, to }: FaultPeriod, { proof, run, hits }: FaultContext): readonly StoryStep[] {
	const { change } = proof;
	const own = hits.filter(
		({ time, fault }) =>
			!isAimed(fault) && isSameFault(fault, inject.fault) && time >= inject.time && time <= Math.min(to, proof.to),
	);
	const ofChange = own.filter(({ time, from, request }) => {
		if (change === undefined || time < change.invokedAt) return false;
		if (from === `c${change.process}`) return time <= endOf(change, run.history);
		return request?.split(/\W/).includes(String(change.input)) === true;
	});
	const shown = ofChange.length > 0 ? ofChange : own;
	return shown.slice(0, callsMax).map(({ time, fault, from, to, request }, i) => {
		const what = request === undefined ? 'a request' : `\`${forDisplay(request)}\``;
		const text = `${from.replace(/^c(?=\d+$)/, 'client ')} sends ${what} to ${to}, and ${describeAction(fault)}`;
		return { time, kind: 'fault', subject: from, text: text + othersAfter(i, shown.length, 'later request') };
	});
}

function isSameFault(a: Fault, b: Fault): boolean {
	return JSON.stringify(a) === JSON.stringify(b);
}

/** ` (also 7 later calls)`, after the last one that is shown. */
function othersAfter(index: number, count: number, what: string): string {
	return index === callsMax - 1 && count > callsMax ? ` (also ${countOf(count - callsMax, what)})` : '';
}

function failedCallSteps(
	{ inject, to }: FaultPeriod,
	{ proof, run: { history }, calls }: FaultContext,
): readonly StoryStep[] {
	const { fault, time: from } = inject;
	const errors = errorsOf[fault.kind];
	if (errors === undefined || !('nodes' in fault)) return [];
	const failed = calls.filter((call) => {
		const { time, endTime = time, node, error = '' } = call;
		const isShort = isAimed(fault) && call.call === 'write' && (call.bytes ?? 0) < (call.length ?? 0);
		const isWithin = endTime >= from && time <= Math.min(to, proof.to);
		return isWithin && fault.nodes.includes(node) && (errors.includes(error) || isShort);
	});
	const { change } = proof;
	const ofChange = failed.filter(({ time }) => change && time >= change.invokedAt && time <= endOf(change, history));
	// A failure in another operation can matter only if the change had none itself.
	const shown = ofChange.length > 0 && !isAimed(fault) ? ofChange : failed;
	return shown.slice(0, callsMax).map((call, i) => {
		const others = othersAfter(i, shown.length, 'later call');
		const { time, node, frames } = call;
		return { time, kind: 'fault', subject: node, text: describeFailure(call) + others, ...(frames && { frames }) };
	});
}

/** `fdatasync of journal fails with EIO on n1` */
function describeFailure({ syscall, path, node, error, bytes = 0, length }: TracedCall): string {
	const result = error === undefined ? `writes only ${bytes} of ${length} bytes` : `fails with ${error}`;
	return `${syscall}${path === undefined ? '' : ` of ${path}`} ${result} on ${node}`;
}

/** The start or end of a fault as a step of a story. */
export function faultStep(
	event: FaultEvent,
	{ nodes, faults }: { readonly nodes: readonly NodeId[]; readonly faults: readonly FaultEvent[] },
): StoryStep {
	const { time, type, fault, orderedAt = time } = event;
	const step = { time, kind: 'fault', subject: 'nodes' in fault ? [...fault.nodes] : null } as const;
	const text = describeFault(event, nodes);
	if (!stopping.has(fault.kind) || !('nodes' in fault)) return { ...step, text };
	if (type === 'heal') {
		const held = heldDown(event, faults).filter((node) => fault.nodes.includes(node));
		const freed = fault.nodes.filter((node) => !held.includes(node));
		if (held.length === 0) return { ...step, text };
		const stays = `another fault keeps ${listOf(held)} down`;
		if (freed.length === 0) return { ...step, text: `the \`${fault.kind}\` ends, but ${stays}` };
		return { ...step, text: `${describeFault({ ...event, fault: { ...fault, nodes: freed } }, nodes)}, but ${stays}` };
	}
	if (fault.kind === 'crash') return { ...step, text };
	// A shutdown is recorded when it is complete.
	const kill = time - orderedAt >= stopGraceMs * 1e6 ? `, and SIGKILL after ${stopGraceMs / 1000} s` : '';
	return { ...step, time: orderedAt, text: `${text} (SIGTERM${kill})` };
}

/** The nodes that other faults keep down when this one is healed. */
function heldDown({ id, time }: FaultEvent, faults: readonly FaultEvent[]): readonly NodeId[] {
	const over = new Set(faults.filter((one) => one.type === 'heal' && one.time <= time).map((one) => one.id));
	const active = faults.filter(
		(one) => one.type === 'inject' && one.id !== id && one.time <= time && !over.has(one.id),
	);
	return [...new Set(active.flatMap(({ fault }) => (stopping.has(fault.kind) && 'nodes' in fault ? fault.nodes : [])))];
}

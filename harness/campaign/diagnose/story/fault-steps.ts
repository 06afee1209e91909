import { faultStep } from '../../../controller/explain/separating-faults.ts';
import {
	type DiagnosisStep,
	type FaultKind,
	type History,
	isAimed,
	type NodeId,
	type TracedCall,
} from '../../../model/index.ts';
import { countOf } from '../../../model/support/words.ts';
import type { FaultPeriod } from './fault-periods.ts';
import { endOf, type Proof } from './proof.ts';

/** The errors that each kind of fault makes syscalls return. */
const errorsOf: Partial<Record<FaultKind, readonly string[]>> = {
	'disk-full': ['ENOSPC'],
	'disk-write-error': ['EIO'],
	'disk-read-error': ['EIO'],
	'syscall-error': ['ENOSPC', 'EIO', 'EMFILE'],
};

/** The end of these faults changes nothing by itself. */
const endsQuietly = /^(?:connection|syscall|client|burst|disk-(?!lost-sync))/;
/** The maximum number of failed calls of one fault. */
const callsMax = 3;

export interface FaultContext {
	readonly proof: Proof;
	readonly history: History;
	readonly nodes: readonly NodeId[];
	readonly calls: readonly TracedCall[];
}

/** The start of a fault, the syscalls that it made fail, and its end. */
export function faultSteps(period: FaultPeriod, context: FaultContext): readonly DiagnosisStep[] {
	const { inject, heal } = period;
	const { nodes, proof } = context;
	const failed = failedCallSteps(period, context);
	const isOneCall = inject.fault.kind === 'syscall-error' && failed.length > 0;
	const showsEnd = heal !== undefined && heal.time <= proof.to && !endsQuietly.test(heal.fault.kind);
	return [...(isOneCall ? [] : [faultStep(inject, nodes)]), ...failed, ...(showsEnd ? [faultStep(heal, nodes)] : [])];
}

function failedCallSteps(
	{ inject, to }: FaultPeriod,
	{ proof, history, calls }: FaultContext,
): readonly DiagnosisStep[] {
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
	const [shown, hidden] = ofChange.length > 0 && !isAimed(fault) ? [ofChange, 0] : [failed, failed.length - callsMax];
	return shown.slice(0, callsMax).map((call, i) => {
		const others = hidden > 0 && i === callsMax - 1 ? `, and ${countOf(hidden, 'later call')} too` : '';
		const { time, node, frames } = call;
		return { time, kind: 'fault', subject: node, text: describeFailure(call) + others, ...(frames && { frames }) };
	});
}

/** `fdatasync of journal fails with EIO on n1` */
function describeFailure({ syscall, path, node, error, bytes = 0, length }: TracedCall): string {
	const result = error === undefined ? `writes only ${bytes} of ${length} bytes` : `fails with ${error}`;
	return `${syscall}${path === undefined ? '' : ` of ${path}`} ${result} on ${node}`;
}

import type { NodeId } from '../node/message.ts';
import type { Fault, FaultEvent, FaultKind } from './fault.ts';

/** The families of faults. */
export type FaultFamily =
	'network' | 'connection' | 'process' | 'clock' | 'disk' | 'traitor' | 'membership' | 'operator' | 'load';

/** What the controller, the judge and the search need to know about a kind of fault. */
export interface FaultTraits {
	readonly family: FaultFamily;
	/**
	 * When its nodes restart.
	 *
	 * - `at-healing`: the fault stops them, and the healing starts them.
	 * - `at-once`: they restart at the injection, so that they read their disk.
	 * - `indirect`: they may exit on an error, or restart in a later step of the fault.
	 */
	readonly restart: 'never' | 'at-healing' | 'at-once' | 'indirect';
	/** `error`: file operations fail. `damage`: synced data is lost or changed without an error. */
	readonly disk: 'intact' | 'error' | 'damage';
	/**
	 * How long it must last to show something: a time in milliseconds, or until the caller has reached its `timeout` or used up its
	 * `retries`. A slow lookup ends before the resolver gives up.
	 */
	readonly needsMs: number | 'timeout' | 'retries';
}

/** The compiler checks that each kind has a row, and each row all traits. */
export const faultTraits: Readonly<Record<FaultKind, FaultTraits>> = {
	cut: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	loss: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	duplicate: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	delay: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	reorder: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	bandwidth: { family: 'network', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-reset': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-lost-answer': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-half-open': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-late-answer': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 'timeout' },
	'connection-split': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-http-error': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-late-request': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 'timeout' },
	'connection-truncated-request': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-truncated-answer': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'connection-outage': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 'retries' },
	'dns-error': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 0 },
	'dns-slow': { family: 'connection', restart: 'never', disk: 'intact', needsMs: 4_000 },
	crash: { family: 'process', restart: 'at-healing', disk: 'intact', needsMs: 0 },
	'crash-loop': { family: 'process', restart: 'at-healing', disk: 'intact', needsMs: 0 },
	stop: { family: 'process', restart: 'at-healing', disk: 'intact', needsMs: 0 },
	'new-address': { family: 'process', restart: 'at-healing', disk: 'intact', needsMs: 0 },
	pause: { family: 'process', restart: 'never', disk: 'intact', needsMs: 0 },
	'syscall-slow': { family: 'process', restart: 'never', disk: 'intact', needsMs: 5_000 },
	'clock-step': { family: 'clock', restart: 'never', disk: 'intact', needsMs: 0 },
	'clock-skew': { family: 'clock', restart: 'never', disk: 'intact', needsMs: 0 },
	'clock-drift': { family: 'clock', restart: 'never', disk: 'intact', needsMs: 0 },
	'clock-strobe': { family: 'clock', restart: 'never', disk: 'intact', needsMs: 0 },
	'disk-slow': { family: 'disk', restart: 'never', disk: 'intact', needsMs: 0 },
	'disk-full': { family: 'disk', restart: 'indirect', disk: 'error', needsMs: 0 },
	'disk-write-error': { family: 'disk', restart: 'indirect', disk: 'error', needsMs: 0 },
	'disk-read-error': { family: 'disk', restart: 'at-once', disk: 'error', needsMs: 0 },
	'disk-bit-flip': { family: 'disk', restart: 'at-once', disk: 'damage', needsMs: 0 },
	'disk-truncate': { family: 'disk', restart: 'at-once', disk: 'damage', needsMs: 0 },
	'disk-wipe': { family: 'disk', restart: 'at-once', disk: 'damage', needsMs: 0 },
	'disk-lost-sync': { family: 'disk', restart: 'indirect', disk: 'damage', needsMs: 0 },
	'syscall-error': { family: 'disk', restart: 'indirect', disk: 'error', needsMs: 0 },
	traitor: { family: 'traitor', restart: 'never', disk: 'intact', needsMs: 0 },
	twins: { family: 'traitor', restart: 'never', disk: 'intact', needsMs: 0 },
	'member-remove': { family: 'membership', restart: 'indirect', disk: 'intact', needsMs: 0 },
	'member-replace': { family: 'membership', restart: 'indirect', disk: 'damage', needsMs: 0 },
	action: { family: 'operator', restart: 'never', disk: 'intact', needsMs: 0 },
	burst: { family: 'load', restart: 'never', disk: 'intact', needsMs: 0 },
	'client-slow': { family: 'load', restart: 'never', disk: 'intact', needsMs: 0 },
	'client-crash': { family: 'load', restart: 'never', disk: 'intact', needsMs: 0 },
};

/** Every kind of fault. */
export const faultKinds: readonly FaultKind[] = Object.keys(faultTraits) as FaultKind[];

/** The family of a kind of fault: network, connection, process, clock, disk, traitor, membership, operator or load. */
export function familyOf(kind: FaultKind): FaultFamily {
	return faultTraits[kind].family;
}

/** Whether the fault ends the programs of its nodes, which start again when it is healed. */
export function takesNodesDown(kind: FaultKind): boolean {
	return faultTraits[kind].restart === 'at-healing';
}

export function isDiskError(kind: FaultKind): boolean {
	return faultTraits[kind].disk === 'error';
}

/** Whether faults of this kind show something only if they outlast a timeout or a retry. */
export function needsLongDuration(kind: FaultKind): boolean {
	return faultTraits[kind].needsMs !== 0;
}

/** Whether it is a crash that may lose unsynced writes. */
export function isPowerFailure(fault: Fault): boolean {
	return fault.kind === 'crash' && fault.unsynced !== undefined;
}

/** The nodes that a fault restarts, or that may exit on it, or refuse to work until their next start. */
export function restartedBy({ fault }: Pick<FaultEvent, 'fault'>): readonly NodeId[] {
	return faultTraits[fault.kind].restart !== 'never' && 'nodes' in fault ? fault.nodes : [];
}

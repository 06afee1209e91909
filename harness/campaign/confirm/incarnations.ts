import type { FaultPointCall } from '../../model/index.ts';
import type { CrashState, Launch, SyscallArguments, SyscallResult } from '../../runtimes/fault-point-observer.ts';

/** The number of the connection that stands for stdin and stdout. */
export const stdio = 0;

/** Consecutive bytes in one direction of a connection, as Latin-1. */
export interface Bytes {
	readonly kind: 'request' | 'answer';
	readonly connection: number;
	/** Absent for stdin and stdout. */
	readonly client?: string;
	readonly text: string;
}

export interface IncarnationCall extends SyscallArguments {
	readonly kind: 'call';
	readonly call: FaultPointCall;
	result(): SyscallResult;
}

/** `time` is in nanoseconds since the start of the run. */
export type IncarnationEvent = { readonly time: number } & (
	| Bytes
	| IncarnationCall
	| { readonly kind: 'close'; readonly connection: number }
	| { readonly kind: 'start' | 'stop' }
);

/** A simulated program from one start to its end. Secrets are not masked. */
export interface Incarnation {
	readonly launch: Launch;
	/** The files on which it started. */
	readonly files: CrashState;
	/** In order. The first is its `start`. */
	readonly events: IncarnationEvent[];
	/** The last lines of its output. */
	readonly log: string[];
	/** `files` are those before any power failure. A killed program has no `exitCode`. */
	end?: { readonly time: number; readonly exitCode: number | undefined; readonly files: CrashState };
}

export function isBytes(event: IncarnationEvent): event is IncarnationEvent & Bytes {
	return event.kind === 'request' || event.kind === 'answer';
}

/** Whether the call returned an error that a fault has caused. */
export function isFailedCall(event: IncarnationEvent): event is IncarnationEvent & IncarnationCall {
	return event.kind === 'call' && ['EIO', 'ENOSPC', 'EMFILE'].includes(event.result().error ?? '');
}

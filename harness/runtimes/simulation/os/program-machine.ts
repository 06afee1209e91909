import type { MachineView, NodeContext, NodeId } from '../../../model/index.ts';
import { defect, defectOf, unsupportedDefect } from '../../defect.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { DiskError } from '../../shared/disk-error.ts';
import { FileStore } from './files/file-store.ts';
import { FileSystem } from './files/file-system.ts';
import { type Execution, type ProgramEnd, type ProgramEnvironment, SimulationLimit } from './program.ts';
import type { HasFaultPoints } from './program-fault-points.ts';
import { EndlessComputation, NotSimulated, UnsupportedFeature } from './simulation-limit.ts';

/** Each node gets a small clock offset: real clocks never agree exactly, and some programs seed random numbers with the time. */
const clockSkewMaxNanos = 5_000_000;

/** The clocks, the files and the randomness of a node, as a program uses them. */
export type ProgramMachine = Pick<
	ProgramEnvironment,
	| 'openDisk'
	| 'checkDisk'
	| 'losses'
	| 'openedCutFile'
	| 'monotonicNanos'
	| 'wallNanos'
	| 'random'
	| 'fillRandom'
	| 'faultPoints'
>;

/** What a machine needs from its node. */
export type MachineContext = Pick<NodeContext, 'random' | 'storage' | 'now' | 'monotonic'> & HasFaultPoints;

/** @param epochMs milliseconds since 1970 when the node's clock reads 0, where that is virtual; otherwise 0 */
export function machineOf(context: MachineContext, epochMs: number): ProgramMachine {
	const { random, storage } = context;
	const skew = epochMs === 0 ? 0n : BigInt(random.integer(0, clockSkewMaxNanos));
	return {
		openDisk: (options, before) => new FileSystem(new FileStore(storage, options), before),
		checkDisk: () => void new FileStore(storage).nameChanges(),
		losses: storage.losses ?? 0,
		openedCutFile: storage.openedCutFile,
		monotonicNanos: () => monotonicNanos(context),
		wallNanos: () => toNanos(context.now() + epochMs) + skew,
		random,
		faultPoints: context.faultPoints,
		fillRandom(bytes) {
			for (let i = 0; i < bytes.length; i++) bytes[i] = random.integer(0, 255);
		},
	};
}

/** The processes of a program, if it has any. */
export function viewOf(running: Execution | undefined): Pick<MachineView, 'processes'> {
	return running?.processes === undefined ? {} : { processes: running.processes };
}

export function monotonicNanos(context: Pick<NodeContext, 'monotonic'>): number {
	return Math.round(context.monotonic() * 1e6);
}

/** A fast clock could round a shorter delay to zero. Time would then stand still, and the program would spin. */
const delayMinNanos = 10;

/**
 * The delay in milliseconds after which a program continues.
 *
 * @param until nanoseconds of the node's monotonic clock
 */
export function delayUntil(context: NodeContext, until: number): number {
	const delay = until - monotonicNanos(context);
	return delay <= 0 ? 0 : Math.max(delay, delayMinNanos) / 1e6;
}

/**
 * The error for a program that exited unexpectedly. It blames the node, unless the simulation terminated the program.
 */
export function endedByItself(node: NodeId, end: ProgramEnd, log: string): RuntimeError {
	return (
		endedBySimulation(node, end) ?? new RuntimeError('program-failed', `${node} ${describeEnd(end)}${log}`, { node })
	);
}

/** The error for a termination that is not the program's fault: a limit of the simulation, or an exception in it. */
export function endedBySimulation(node: NodeId, end: ProgramEnd): RuntimeError | undefined {
	if (!('trap' in end)) return undefined;
	const { trap } = end;
	// The simulation has refused a message, for example.
	if (trap instanceof RuntimeError) return trap;
	if (trap instanceof UnsupportedFeature) return unsupportedDefect(`The program of ${node} ${trap.message}`);
	if (trap instanceof NotSimulated) return defect(`The program of ${node} ${trap.message}`);
	const limit = limitOf(trap);
	const details = trap instanceof EndlessComputation ? ({ isEndless: true } as const) : {};
	if (limit !== undefined) return new RuntimeError('program-failed', `The program of ${node} ${limit}`, { details });
	// A WebAssembly trap has the name `RuntimeError`. Other exceptions come from the code of a syscall.
	return trap.name === 'RuntimeError' || trap instanceof DiskError
		? undefined
		: defectOf(trap, ` while it ran ${node}`);
}

/** The limit of the simulation that a program has reached, if any. */
function limitOf(trap: Error): string | undefined {
	if (trap instanceof SimulationLimit) return trap.message;
	const isStackOverflow = trap.name === 'RangeError' && trap.message.includes('call stack');
	return isStackOverflow
		? 'overflows the stack of this thread. Run it in `campaign`, whose threads have larger stacks'
		: undefined;
}

export function describeEnd(end: ProgramEnd): string {
	return 'trap' in end ? `trapped: ${end.trap.message}` : `exited with code ${end.exitCode}`;
}

/** Nanoseconds since 1970 do not fit into a number. */
function toNanos(ms: number): bigint {
	const whole = Math.floor(ms);
	return BigInt(whole) * 1_000_000n + BigInt(Math.round((ms - whole) * 1e6));
}

import type { TriggerVerb } from '../../../../model/fault/fault-point.ts';
import type { FaultPointCall, InjectedError } from '../../../../model/index.ts';
import type { SyscallArguments, SyscallResult } from '../../../fault-point-observer.ts';
import { linux } from '../../../shared/linux-abi/errno.ts';
import { nameOf } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { RegularFile } from '../../os/files/inode.ts';
import type { ProgramCall, ProgramFaultPoints, ReachedFaultPoint, SlowCall } from '../../os/program-fault-points.ts';
import { blocked, type SyscallOutcome } from '../process/outcome.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState, SyscallInterceptor } from '../program/program-state.ts';
import { captureStack } from '../stacks/capture-stack.ts';
import { stackOf } from '../stacks/stack-of.ts';
import { noSpace } from '../syscalls/files/disk-full.ts';
import { attributeCalls } from './attribute-calls.ts';
import type { FileCall, Recognizers } from './file-call.ts';
import { nameCalls } from './name-calls.ts';
import { readAndSyncCalls } from './read-sync-calls.ts';
import { sendsOf } from './sends.ts';
import { writeCalls } from './write-calls.ts';

const recognizers: Recognizers = { ...nameCalls, ...writeCalls, ...readAndSyncCalls, ...attributeCalls };

/**
 * A scan reads all mapped files. It precedes this many calls at each fault point, so that the simulated disk has stores and
 * writes in their order. Later calls get a scan only if somebody asks for the state of the disk.
 */
const scannedOccurrences = 64;

const verbs: Partial<Record<FaultPointCall, TriggerVerb>> = {
	create: 'creates',
	write: 'writes',
	sync: 'syncs',
	rename: 'renames',
	unlink: 'removes',
};

/** Thrown out of the tracer's loop when a crash is injected, so that no thread runs any further. */
export class Frozen extends Error {}

/** Reports the fault points that a program reaches, and carries out the faults that are aimed at them. It adds no stop and no virtual time. */
export class FaultPointWatch implements SyscallInterceptor {
	readonly #program: ProgramState;
	readonly #faultPoints: ProgramFaultPoints;
	/** With a slash at its end. */
	readonly #workingFolder: string;
	/** The file of a short write. Its next write finds the disk full. */
	#fullFile: RegularFile | undefined;
	/** What to do with the result of each call that waits for its sync. */
	readonly #syncing = new WeakMap<Thread, (result: number) => void>();
	/** How each thread continues that is in a slow call. */
	readonly #slowed = new WeakMap<Thread, () => SyscallOutcome>();

	constructor(program: ProgramState, faultPoints: ProgramFaultPoints, workingFolder: string) {
		this.#program = program;
		this.#faultPoints = faultPoints;
		this.#workingFolder = workingFolder.replace(/\/*$/, '/');
	}

	/** Whether it must also see the syscalls of the fast path. */
	get isActive(): boolean {
		return this.#faultPoints.isWatched || this.#fullFile !== undefined;
	}

	handle(thread: Thread, proceed: () => SyscallOutcome): SyscallOutcome {
		const resume = this.#slowed.get(thread);
		if (resume !== undefined) return resume();
		const whenSynced = this.#syncing.get(thread);
		this.#syncing.delete(thread);
		// A thread that a sync has woken repeats its syscall.
		const fileCall = thread.isWoken ? undefined : recognizers[thread.call]?.(this.#program, thread);
		if (fileCall !== undefined) return this.#handleFileCall(thread, fileCall, proceed);
		const outcome = proceed();
		if (typeof outcome !== 'number') return outcome;
		if (thread.isWoken) whenSynced?.(outcome);
		let slow: SlowCall | undefined;
		for (const send of outcome > 0 ? sendsOf(this.#faultPoints, thread, outcome) : []) {
			const reached = this.#scanBefore(this.#reach(send));
			reached.returned({ bytes: outcome });
			this.#pass(thread, reached, () => (send.sent === undefined ? {} : { sent: send.sent }));
			slow ??= reached.slow;
		}
		return slow === undefined ? outcome : this.#after(slow, thread, () => outcome);
	}

	#after(slow: SlowCall, thread: Thread, then: () => SyscallOutcome): SyscallOutcome {
		this.#slowed.delete(thread);
		if (slow.isOver()) return then();
		this.#slowed.set(thread, () => this.#after(slow, thread, then));
		slow.wake = () => this.#program.host.wake();
		return this.#program.block(thread, { isReady: slow.isOver, isUninterruptible: true });
	}

	#handleFileCall(thread: Thread, fileCall: FileCall, proceed: () => SyscallOutcome): SyscallOutcome {
		const { call, path, errors, randomLength } = fileCall;
		const file = this.#relative(path);
		const target = this.#faultPoints.targetOf(file, randomLength);
		const verb = verbs[call];
		const reached = this.#reach({ call, target, file, errors, text: verb && { verb, text: path } });
		if (reached.slow === undefined) return this.#perform(thread, fileCall, reached, proceed);
		return this.#after(reached.slow, thread, () => this.#perform(thread, fileCall, reached, proceed));
	}

	#perform(
		thread: Thread,
		fileCall: FileCall,
		reached: ReachedFaultPoint,
		proceed: () => SyscallOutcome,
	): SyscallOutcome {
		const { call } = fileCall;
		if (call !== 'read') this.#scanBefore(reached);
		const error = this.#errorAfterShortWrite(fileCall) ?? reached.error;
		const outcome = error === undefined ? proceed() : this.#fail(fileCall, error, proceed);
		const returned = (result: number): void => reached.returned(resultOf(call, result));
		const pass = (): void => this.#pass(thread, reached, () => this.#argumentsOf(fileCall));
		if (typeof outcome !== 'function') {
			// The call is done, waits for its sync, or changes nothing on the disk.
			if (typeof outcome === 'number') returned(outcome);
			if (outcome === blocked) this.#syncing.set(thread, returned);
			pass();
			return outcome;
		}
		return (result) => {
			const replaced = outcome(result);
			if (replaced !== blocked) returned(typeof replaced === 'number' ? replaced : result);
			pass();
			return replaced;
		};
	}

	#fail(
		{ syncs, file, shortCount = 0 }: FileCall,
		error: InjectedError,
		proceed: () => SyscallOutcome,
	): SyscallOutcome {
		const program = this.#program;
		if (error === 'ENOSPC') return noSpace(program);
		if (error === 'EIO' && syncs) return this.#faultPoints.withFailingSync(proceed);
		program.diskFailed(error === 'short-write' ? 'ENOSPC' : 'EIO');
		if (error !== 'short-write') return -linux[error];
		this.#fullFile = file;
		return program.disk.space.withRoomFor(shortCount, proceed);
	}

	#errorAfterShortWrite({ file, errors }: FileCall): InjectedError | undefined {
		if (file === undefined || file !== this.#fullFile) return undefined;
		this.#fullFile = undefined;
		return errors.includes('ENOSPC') ? 'ENOSPC' : undefined;
	}

	#reach(call: ProgramCall): ReachedFaultPoint {
		return this.#faultPoints.reach(call, this.#fullFile !== undefined);
	}

	#scanBefore(reached: ReachedFaultPoint): ReachedFaultPoint {
		if ((reached.occurrence ?? Infinity) <= scannedOccurrences) this.#program.disk.mappings.scan();
		return reached;
	}

	#pass(thread: Thread, reached: ReachedFaultPoint, details: () => Partial<SyscallArguments>): void {
		let isScanned = false;
		const scanMappings = (): void => {
			if (!isScanned) this.#program.disk.mappings.scan();
			isScanned = true;
		};
		const { root } = this.#program.machine;
		const isHit = reached.pass({
			arguments: () => ({ syscall: nameOf.get(thread.call)!, thread: thread.namespacePid, ...details() }),
			stack: () => stackOf(thread, root),
			capture: () => captureStack(thread, root, 'syscall'),
			scanMappings,
		});
		if (isHit) throw new Frozen();
	}

	#argumentsOf({ call, path, from, extent, syncs }: FileCall): Partial<SyscallArguments> {
		return {
			path: this.#relative(path),
			...(from !== undefined && { from: this.#relative(from) }),
			...extent,
			...((syncs || call === 'sync') && { syncs: true }),
		};
	}

	#relative(path: string): string {
		const folder = this.#workingFolder;
		return `${path}/`.startsWith(folder) ? path.slice(folder.length).replace(/\/$/, '') || '.' : path;
	}
}

function resultOf(call: FaultPointCall, result: number): SyscallResult {
	if (result >= 0) return call === 'write' || call === 'read' ? { bytes: result } : {};
	return { error: Object.entries(linux).find(([, errno]) => errno === -result)?.[0] ?? `error ${-result}` };
}

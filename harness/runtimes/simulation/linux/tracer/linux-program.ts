import type { RunningProcess } from '../../../../model/index.ts';
import { LineOutput } from '../../../shared/line-output.ts';
import { SIGTERM } from '../../../shared/linux-abi/signal.ts';
import { nanos } from '../../../shared/linux-abi/stubs/layout.generated.ts';
import { workWeights } from '../../engine/work.ts';
import { parseHosts } from '../../os/network/name-server.ts';
import {
	type Execution,
	type ExitDetails,
	type ProgramEnd,
	type ProgramEnvironment,
	SimulationLimit,
	type Wait,
} from '../../os/program.ts';
import { type ByteOutput, StandardInput } from '../../os/standard-streams.ts';
import { upNanos } from '../clock/clock-page.ts';
import type { DiskMirror } from '../disk/disk-mirror.ts';
import { FaultPointWatch, Frozen } from '../fault-points/fault-point-watch.ts';
import { signalBit } from '../kernel/signals.ts';
import type { LinuxMachine } from '../machine/linux-machine.ts';
import { Process, type Thread } from '../process/process.ts';
import { setWallClock } from '../program/clock-steps.ts';
import { chargeCpuTime, startSlice } from '../program/cpu-time.ts';
import { ProgramState } from '../program/program-state.ts';
import { settleTerminals } from '../program/terminals.ts';
import type { UnsimulatedCalls } from '../program/unsimulated-calls.ts';
import type { StallWork } from '../stalls/stall-work.ts';
import type { SyscallLogger } from '../syscall-log/syscall-logger.ts';
import { enableBreakpoints } from './breakpoints.ts';
import { describeThreads } from './describe-threads.ts';
import { guarded } from './hang-watchdog.ts';
import { continueThread } from './stops.ts';

/** The program may run this far ahead of its node's clock. */
const leadMaxNanos = 1_000_000;

export interface LinuxProgramOptions {
	readonly disk: DiskMirror;
	readonly workingFolder: string;
	readonly unsimulated: UnsimulatedCalls;
	readonly trace?: SyscallLogger | undefined;
	/** Present if threads should stall between syscalls. The program notes there whether the host allows that. */
	readonly stalls?: StallWork | undefined;
	/** Called once when the program has ended. */
	readonly ended?: (() => void) | undefined;
}

/** Runs a Linux program on a simulated node. One of its threads runs at a time. */
export class LinuxProgram implements Execution {
	readonly #state: ProgramState;
	readonly #input: StandardInput;
	readonly #outputs: readonly ByteOutput[];
	readonly #workingFolder: string;
	readonly #faultPoints: FaultPointWatch | undefined;
	/** A crash has been injected at a fault point. The node is about to die, and no thread runs again. */
	#isFrozen = false;
	readonly #stalls: LinuxProgramOptions['stalls'];
	#whenEnded: (() => void) | undefined;
	/** The network's change counter when the program last ran. */
	#seenChanges = -1;
	readonly followsClockFaults = true;
	end: ProgramEnd | undefined;
	survivors: readonly string[] = [];
	wait: Wait | undefined;

	constructor(
		host: ProgramEnvironment,
		machine: LinuxMachine,
		{ disk, workingFolder, unsimulated, trace, stalls, ended }: LinuxProgramOptions,
	) {
		this.#state = new ProgramState(host, machine, disk, unsimulated, trace);
		this.#workingFolder = workingFolder;
		this.#faultPoints =
			host.faultPoints && new FaultPointWatch(this.#state, host.faultPoints, machine.places.inMachine(workingFolder));
		this.#state.interceptor = this.#faultPoints;
		this.#stalls = stalls;
		if (host.network !== undefined) host.network.udp.hosts = parseHosts(host.provided?.get('/etc/hosts') ?? '');
		this.#whenEnded = ended;
		this.#input = host.streams?.stdin ?? new StandardInput();
		const linesOf = (kind: 'stdout' | 'stderr'): LineOutput =>
			new LineOutput((line) => {
				const { running, exits } = this.#state;
				if (running !== undefined) exits.wrote(running.process, line);
				host.faultPoints?.report({ kind, line });
				host[kind === 'stdout' ? 'output' : 'log'](line);
			});
		this.#outputs = [host.streams?.stdout ?? linesOf('stdout'), host.streams?.stderr ?? linesOf('stderr')];
	}

	get processes(): readonly RunningProcess[] {
		return [...this.#state.processes.values()].map(({ namespacePid: pid, parent, command }) => ({
			pid,
			parent: parent?.namespacePid,
			command,
		}));
	}

	get exitDetails(): ExitDetails | undefined {
		return this.#state.exits.ofFirst;
	}

	start(): void {
		const { faultPoints, args, env, provided = new Map(), hasSamePids = false } = this.#state.host;
		faultPoints?.started();
		faultPoints?.report({
			kind: 'start',
			launch: { args, env, provided, hasSamePids, workingFolder: this.#workingFolder },
		});
		this.#synchronize();
		const { machine, processes, scheduler } = this.#state;
		machine.work += workWeights.start;
		const pid = this.#startFirst();
		if (typeof pid === 'string') {
			this.end = { trap: new SimulationLimit(`cannot start: ${pid}`) };
			return;
		}
		const process = new Process(pid, undefined, machine);
		process.startedAt = this.#state.now;
		this.#openStreams(process);
		processes.set(pid, process);
		const thread = this.#state.addThread(pid, process);
		scheduler.makeReady(thread);
		this.#run(() => {
			this.#state.prepare(thread);
			if (this.#stalls !== undefined)
				this.#stalls.usesBreakpoints = enableBreakpoints(this.#state, thread, this.#stalls);
		});
	}

	/** Returns the PID of the first process, or why it cannot start. That is never a verdict on the program. */
	#startFirst(): number | string {
		const { host, machine } = this.#state;
		try {
			const { args, env, hasSamePids } = host;
			return guarded(() => machine.start({ args, env, hasSamePids, folder: this.#workingFolder }));
		} catch (error) {
			return (error as Error).message;
		}
	}

	feed(line: string): void {
		this.#state.host.faultPoints?.report({ kind: 'stdin', line });
		this.#input.push(line);
		this.inputArrived();
	}

	endInput(): void {
		this.#input.end();
		this.inputArrived();
	}

	inputArrived(): void {
		this.#state.machine.shared.forget();
	}

	describeThreads(): readonly string[] {
		return describeThreads(this.#state);
	}

	terminate(): void {
		const [first] = this.#state.processes.values();
		if (first === undefined) return;
		this.#state.exits.stopping();
		this.#state.machine.shared.forget();
		if (diesOf(first, SIGTERM)) this.#state.host.faultPoints?.report({ kind: 'unhandled-sigterm' });
		this.#state.sendSignal(first, SIGTERM);
	}

	resume(): void {
		if (this.#isFrozen) return;
		this.#synchronize();
		this.#run();
	}

	dispose(): void {
		this.wait = undefined;
		const { machine, processes, threads, scheduler } = this.#state;
		const tracees = [...threads.values()].map(({ tracee }) => tracee);
		guarded(() => machine.end(new Set(processes.keys()), tracees));
		guarded(() => this.#state.disk.mappings.scan());
		for (const thread of threads.values()) this.#state.endWait(thread);
		for (const process of processes.values()) process.dispose();
		threads.clear();
		processes.clear();
		scheduler.clear();
		const exitCode = this.end !== undefined && 'exitCode' in this.end ? this.end.exitCode : undefined;
		this.#state.host.faultPoints?.report({ kind: 'end', exitCode });
		this.#whenEnded?.();
		this.#whenEnded = undefined;
	}

	#openStreams(process: Process): void {
		const input = { input: this.#input, isNonblocking: false, drained: 0, filled: 0, references: 0 };
		process.put(0, { kind: 'input', ...input });
		for (const [i, output] of this.#outputs.entries()) process.put(i + 1, { kind: 'output', output, references: 0 });
	}

	/** The node's clock goes on while the program waits. */
	#synchronize(): void {
		const { clock, host, machine, disk } = this.#state;
		machine.shared.isDiskFull = disk.space.isFull;
		machine.shared.stopsAtDescriptors = this.#faultPoints?.isActive ?? false;
		const node = host.monotonicNanos() + upNanos;
		this.#noticeNetwork();
		if (node > clock.now) clock.now = node;
		setWallClock(this.#state, host.wallNanos() - BigInt(node));
	}

	/** Packets may have arrived since the program ran last. */
	#noticeNetwork(): void {
		const { host, machine } = this.#state;
		const changes = host.network?.changes ?? 0;
		if (changes !== this.#seenChanges) machine.shared.networkChanged();
		this.#seenChanges = changes;
	}

	#run(first?: () => void): void {
		this.wait = undefined;
		const { clock, host } = this.#state;
		const beganAt = clock.now;
		try {
			guarded(() => {
				first?.();
				this.#runUntilAllWait();
			});
			host.faultPoints?.spinWatch?.ran(clock.now - beganAt);
		} catch (error) {
			if (error instanceof Frozen) {
				this.#isFrozen = true;
				this.wait = { stdin: false, until: Number.POSITIVE_INFINITY };
				return;
			}
			if (!(error instanceof SimulationLimit)) throw error;
			this.end = { trap: error };
			this.dispose();
		}
	}

	#runUntilAllWait(): void {
		const { scheduler, clock, host, timers, machine } = this.#state;
		const limit = host.monotonicNanos() + upNanos + leadMaxNanos;
		const { mappings } = this.#state.disk;
		this.#state.limit = limit;
		mappings.scanIfDue(clock.now);
		for (let thread = this.#next(); thread !== undefined; thread = this.#next()) {
			const beganAt = clock.now;
			startSlice(this.#state, thread);
			continueThread(this.#state, thread);
			// The fast path counts no syscalls, but each advances the clock.
			machine.work += workWeights.slice + workWeights.syscall * Math.floor((clock.now - beganAt) / nanos.syscall);
			mappings.scheduleScan(clock.now);
			chargeCpuTime(this.#state, thread);
			if (this.#state.exitCode !== undefined) {
				this.#ended(this.#state.exitCode);
				return;
			}
			if (clock.now > limit && scheduler.hasReady) {
				this.wait = { stdin: false, until: clock.now - upNanos };
				return;
			}
		}
		this.wait = {
			stdin: scheduler.waiting.some(({ waiting }) => waiting?.stdin),
			until: Math.min(scheduler.wakesAt, timers.next, mappings.nextScan) - upNanos,
			isReady: () => {
				this.#noticeNetwork();
				return scheduler.waiting.some(({ waiting }) => waiting?.isReady?.());
			},
		};
	}

	/** The thread that runs next; none if all wait. */
	#next(): Thread | undefined {
		const { scheduler, clock, timers } = this.#state;
		if (timers.next <= clock.now) this.#state.machine.shared.forget();
		timers.expire(clock.now);
		if (this.#state.usesTerminals) settleTerminals(this.#state);
		return scheduler.next(clock.now);
	}

	#ended(exitCode: number): void {
		for (const output of this.#outputs) output.end();
		this.end = { exitCode };
		this.survivors = [...this.#state.processes.values()].map(({ name }) => name);
		this.dispose();
	}
}

function diesOf({ threads }: Process, signal: number): boolean {
	const isDefault = ({ signals }: Thread): boolean =>
		((signals.caught | signals.ignored | signals.blocked) & signalBit(signal)) === 0n;
	return [...threads.values()].every(isDefault);
}

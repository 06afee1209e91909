import type { Inspection, NodeContext, NodeProgram } from '../../../model/index.ts';
import { epochMs } from '../engine/epoch.ts';
import { addressOf } from '../os/network/addresses.ts';
import { NetworkStack } from '../os/network/network-stack.ts';
import type { Execution, LoadedProgram, ProgramEnd } from '../os/program.ts';
import type { HasFaultPoints } from '../os/program-fault-points.ts';
import { delayUntil, machineOf } from '../os/program-machine.ts';
import type { ByteStreams } from '../os/standard-streams.ts';
import type { SimulatedCommand } from './command.ts';

export interface CommandNodeOptions
	extends Pick<SimulatedCommand, 'args' | 'env' | 'timeLimitMs' | 'dateMs' | 'laterMs'> {
	readonly streams: ByteStreams;
	/** Called whenever the program has run. */
	ran(end: ProgramEnd | undefined): void;
}

/** A node that runs one command once. It sets no timer beyond the time limit, so the events end there. */
export class CommandNode implements NodeProgram {
	readonly #context: NodeContext;
	readonly #options: CommandNodeOptions;
	readonly #execution: Execution;
	/** The timers that would fire after the time limit. */
	readonly #lateTimers = new Set<string>();

	constructor(context: NodeContext & HasFaultPoints, program: LoadedProgram, options: CommandNodeOptions) {
		const { id, random, monotonic, log } = context;
		this.#context = context;
		this.#options = options;
		// A command has only the phase `serving`.
		context.faultPoints?.ready();
		const setTimer = (name: string, delayMs: number, then: () => void): void => this.#setTimer(name, delayMs, then);
		this.#execution = program.start({
			...machineOf(context, (options.dateMs ?? epochMs) + (options.laterMs ?? 0)),
			provided: new Map([
				['/etc/hosts', `127.0.0.1 localhost\n${addressOf(id)} ${id}\n`],
				['/etc/nsswitch.conf', 'hosts: files dns\n'],
			]),
			args: options.args,
			env: { HOSTNAME: id, TZ: 'UTC', ...options.env },
			processId: 1,
			network: new NetworkStack({ name: id, nodes: [id], random, now: monotonic, setTimer, send() {} }, () =>
				this.#resumeIfReady(),
			),
			streams: options.streams,
			output: log,
			log,
			wake: () => this.#resume(),
		});
	}

	start(): void {
		this.#execution.start();
		this.#settle();
	}

	/** The machine is alone in its network. */
	receive(): void {}

	inspect(): Inspection {
		return {};
	}

	dispose(): void {
		this.#execution.dispose();
	}

	/** Call it between two events, after stdin has received bytes or has ended. */
	inputArrived(): void {
		this.#execution.inputArrived?.();
		this.#setTimer('input', 0, () => this.#resumeIfReady());
	}

	/** Whether something would still happen without the time limit. */
	get hasLateTimers(): boolean {
		return this.#lateTimers.size > 0;
	}

	get survivors(): readonly string[] {
		return this.#execution.survivors ?? [];
	}

	describeThreads(): readonly string[] {
		return this.#execution.describeThreads?.() ?? [];
	}

	#resumeIfReady(): void {
		if (this.#execution.wait?.isReady?.()) this.#resume();
	}

	#resume(): void {
		if (this.#execution.wait === undefined) return;
		this.#execution.resume();
		this.#settle();
	}

	#settle(): void {
		const { wait, end } = this.#execution;
		const delayMs = delayUntil(this.#context, wait?.until ?? Number.POSITIVE_INFINITY);
		this.#setTimer('program', delayMs, () => this.#resume());
		this.#options.ran(end);
	}

	#setTimer(name: string, delayMs: number, then: () => void): void {
		const { monotonic, setTimer, cancelTimer } = this.#context;
		this.#lateTimers.delete(name);
		if (monotonic() + delayMs <= this.#options.timeLimitMs) {
			setTimer(name, delayMs, then);
			return;
		}
		cancelTimer(name);
		if (Number.isFinite(delayMs)) this.#lateTimers.add(name);
	}
}

import {
	type ClientId,
	type ClientProgram,
	type ClientProgramEvents,
	type NodeId,
	type Random,
	type UnsimulatedCall,
	UsageError,
} from '../../model/index.ts';
import type { Clock } from '../cluster.ts';
import { commandFromProject, withInterpreter } from '../shared/host/executable.ts';
import { lineOf } from '../shared/node-runner/transport.ts';
import { MemoryStorage } from '../shared/traitor/memory-storage.ts';
import { epochMs } from './engine/epoch.ts';
import { type LinuxPrograms, linuxPrograms, Places, whyNoLinuxSimulation } from './linux/index.ts';
import { addressOf } from './os/network/addresses.ts';
import { NetworkStack } from './os/network/network-stack.ts';
import type { Packet } from './os/network/packet.ts';
import type { Execution } from './os/program.ts';
import {
	describeEnd,
	endedBySimulation,
	type MachineContext,
	machineOf,
	monotonicNanos,
} from './os/program-machine.ts';

export interface ClientProgramOptions {
	readonly id: ClientId;
	readonly nodes: readonly NodeId[];
	readonly command: readonly [string, ...string[]];
	readonly env: Readonly<Record<string, string>> | undefined;
	readonly clock: Clock;
	readonly random: Random;
	send(node: NodeId, packet: Packet): void;
	readonly events: ClientProgramEvents;
}

/** A client that is a program from the host, with an address in the simulated network. Its links have no faults. */
export class SimulatedClientProgram implements ClientProgram {
	readonly #options: ClientProgramOptions;
	readonly #programs: LinuxPrograms;
	readonly #network: NetworkStack;
	readonly #context: MachineContext;
	readonly #timers = new Map<string, () => void>();
	#execution: Execution | undefined;
	#usedFiles: readonly string[] = [];

	constructor(options: ClientProgramOptions) {
		const { id, nodes, clock, random, send } = options;
		this.#options = options;
		const now = (): number => clock.now() / 1e6;
		const setTimer = (name: string, delayMs: number, then: () => void): void => this.#setTimer(name, delayMs, then);
		this.#network = new NetworkStack({ name: id, nodes, random, now, send, setTimer }, () => {
			if (this.#execution?.wait?.isReady?.()) this.#resume();
		});
		const whileAlive = (then: () => void) => (): void => {
			if (this.#execution !== undefined) then();
		};
		this.#context = { random, storage: new MemoryStorage(emptyDisk, whileAlive), now, monotonic: now };
		const reason = whyNoLinuxSimulation();
		if (reason !== undefined) throw new UsageError(`The client cannot start: ${reason}. Use \`--runtime docker\``);
		const places = Places.of([options.command]);
		this.#programs = linuxPrograms(process.cwd(), () => ({ places }));
		try {
			this.#start();
		} catch (error) {
			// Nobody else can close a program whose constructor throws.
			this.close();
			this.#programs.dispose();
			throw error;
		}
	}

	#start(): void {
		const { id, nodes, command, env, events } = this.#options;
		this.#execution = this.#programs.start({
			...machineOf(this.#context, epochMs),
			provided: new Map([
				['/etc/hosts', ['127.0.0.1 localhost', ...nodes.map((node) => `${addressOf(node)} ${node}`), ''].join('\n')],
				['/etc/nsswitch.conf', 'hosts: files dns\n'],
			]),
			args: withInterpreter(commandFromProject(command)),
			env: { HOSTNAME: id, TZ: 'UTC', ...env },
			processId: 1,
			network: this.#network,
			output: (line) => events.output(line),
			log: (line) => events.log(line),
			wake: () => this.#resume(),
		});
		this.#execution.start();
		this.#settle();
	}

	send(message: object): void {
		this.#execution?.feed(lineOf(message));
		if (this.#execution?.wait?.stdin) this.#resume();
	}

	receive(src: string, packet: Packet): void {
		this.#network.receive(src, packet);
	}

	close(): void {
		if (this.#execution === undefined) return;
		this.#execution.dispose();
		this.#execution = undefined;
		this.#network.abortAll();
		for (const cancel of this.#timers.values()) cancel();
		this.#usedFiles = this.#programs.usedFiles();
		this.#programs.dispose();
	}

	/** The host files that it has used so far. */
	get usedFiles(): readonly string[] {
		return this.#execution === undefined ? this.#usedFiles : this.#programs.usedFiles();
	}

	get unsimulated(): readonly UnsimulatedCall[] {
		return this.#programs.unsimulated();
	}

	#resume(): void {
		if (this.#execution?.wait === undefined) return;
		this.#execution.resume();
		this.#settle();
	}

	/** Schedules whatever resumes the program, which is now blocked or has exited. */
	#settle(): void {
		if (this.#execution === undefined) return;
		const { wait, end } = this.#execution;
		if (end !== undefined) {
			this.close();
			const ofSimulation = endedBySimulation(this.#options.id, end);
			if (ofSimulation !== undefined) throw ofSimulation;
			this.#options.events.ended(describeEnd(end));
			return;
		}
		const until = wait?.until ?? Number.POSITIVE_INFINITY;
		this.#timers.get('program')?.();
		if (until === Number.POSITIVE_INFINITY) return;
		this.#setTimer('program', Math.max(0, until - monotonicNanos(this.#context)) / 1e6, () => this.#resume());
	}

	#setTimer(name: string, delayMs: number, then: () => void): void {
		this.#timers.get(name)?.();
		this.#timers.set(name, this.#options.clock.setTimer(delayMs * 1e6, then));
	}
}

/** A client's files are discarded when it exits. */
const emptyDisk = {
	list: () => [],
	read: () => [],
	append() {},
	replace() {},
	remove() {},
	sync: (then: () => void) => then(),
};

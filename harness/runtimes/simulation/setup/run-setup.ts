import { setImmediate } from 'node:timers/promises';
import type { NodeId, Storage } from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { defect, unsupportedDefect } from '../../defect.ts';
import { RuntimeError } from '../../runtime-error.ts';
import type { InitialFiles } from '../linux/disk/initial-files.ts';
import { linuxPrograms, type Places } from '../linux/index.ts';
import { NetworkStack } from '../os/network/network-stack.ts';
import type { Execution, ProgramEnd, ProgramEnvironment } from '../os/program.ts';
import { describeEnd, machineOf } from '../os/program-machine.ts';
import { NotSimulated, UnsupportedFeature } from '../os/simulation-limit.ts';
import { adviceOnUsers } from '../os/users.ts';

/** The initial files of each node. */
export type Setups = ReadonlyMap<NodeId, SetupResult>;

/** A command that creates a node's initial files. */
export interface SetupCommand {
	readonly args: readonly string[];
	readonly env: Readonly<Record<string, string>>;
	/** Its working directory. */
	readonly folder: string;
	readonly places?: Places;
	/** Seeds its random numbers. It is independent of the run's seed, so that all runs can share the files. */
	readonly seed: string;
}

/** The result of a setup. */
export interface SetupResult extends InitialFiles {
	/** The host files that it used. Some may not exist. */
	readonly usedFiles: readonly string[];
}

const name = 'setup';
/** 31 December 2025, the day before the runs begin. */
const epochMs = 1_767_139_200_000;
const virtualNanosMax = 600e9;
/** A program may wait for a deadline that has already passed. */
const stepMinNanos = 10;
const logLinesKept = 20;

/** The files are copied at the end, and nothing reads the disk before. */
const nullDisk: Storage = {
	list: () => [],
	read: () => [],
	append() {},
	replace() {},
	remove() {},
	sync: (then) => then(),
};

/** Runs the command alone on a simulated machine. The result is the same each time. */
export async function runSetup(command: SetupCommand, signal?: AbortSignal): Promise<SetupResult> {
	const programs = linuxPrograms(command.folder, () => ({ places: command.places }));
	const log: string[] = [];
	const clock = { nanos: 0 };
	const loopback = new Loopback('n1', clock);
	try {
		const execution = programs.start({ ...environmentOf(command, clock, log), network: loopback.network });
		const end = await untilEnd(execution, clock, loopback, signal);
		if (end === undefined) throw new SetupError(`did not end within ${virtualNanosMax / 1e9} s`, log);
		if ('trap' in end && end.trap instanceof UnsupportedFeature)
			throw unsupportedDefect(`The setup of the server ${end.trap.message}`);
		if ('trap' in end && end.trap instanceof NotSimulated) throw defect(`The setup of the server ${end.trap.message}`);
		if (!('exitCode' in end) || end.exitCode !== 0) throw new SetupError(describeEnd(end), log);
		return { ...programs.copyFiles(name), usedFiles: programs.usedFiles() };
	} finally {
		programs.dispose();
	}
}

function environmentOf(
	{ args, env, seed }: SetupCommand,
	clock: { readonly nanos: number },
	log: string[],
): ProgramEnvironment {
	const now = (): number => clock.nanos / 1e6;
	const write = (line: string): void => void log.push(line);
	return {
		...machineOf({ random: createRandom(seed, name), storage: nullDisk, now, monotonic: now }, epochMs),
		provided: new Map([
			['/etc/hosts', '127.0.0.1 localhost\n'],
			['/etc/nsswitch.conf', 'hosts: files dns\n'],
		]),
		args,
		env: { HOSTNAME: name, TZ: 'UTC', ...env },
		processId: 1,
		output: write,
		log: write,
		wake() {},
	};
}

/** Returns undefined if the program does not exit. */
async function untilEnd(
	execution: Execution,
	clock: { nanos: number },
	loopback: Loopback,
	signal: AbortSignal | undefined,
): Promise<ProgramEnd | undefined> {
	try {
		execution.start();
		while (execution.end === undefined) {
			await setImmediate();
			signal?.throwIfAborted();
			clock.nanos = Math.max(Math.min(execution.wait?.until ?? 0, loopback.nextNanos), clock.nanos + stepMinNanos);
			if (clock.nanos > virtualNanosMax) break;
			loopback.fireDueTimers();
			execution.resume();
		}
		return execution.end;
	} finally {
		execution.dispose();
	}
}

/** A setup failed. The message includes the end of its log. */
export class SetupError extends RuntimeError {
	readonly log: readonly string[];

	constructor(how: string, log: readonly string[]) {
		super(
			'node-not-ready',
			`The setup of the server ${how}. The end of its log:\n${log.slice(-logLinesKept).join('\n')}${adviceOnUsers(log)}`,
		);
		this.log = log;
	}
}

interface Timer {
	readonly nanos: number;
	readonly fire: () => void;
}

/**
 * The loopback-only network of a setup machine. A setup may start its server and connect to it, for example to create
 * tables.
 */
class Loopback {
	readonly network: NetworkStack;
	readonly #clock: { readonly nanos: number };
	readonly #timers = new Map<string, Timer>();

	constructor(name: string, clock: { readonly nanos: number }) {
		this.#clock = clock;
		this.network = new NetworkStack(
			{
				name,
				nodes: [name],
				random: createRandom('0', 'loopback'),
				now: () => clock.nanos / 1e6,
				send() {},
				setTimer: (timer, delayMs, fire) =>
					this.#timers.set(timer, { nanos: clock.nanos + Math.ceil(delayMs * 1e6), fire }),
			},
			() => {},
		);
	}

	/** When the next packet arrives or is retransmitted, in nanoseconds. */
	get nextNanos(): number {
		return Math.min(...[...this.#timers.values()].map(({ nanos }) => nanos));
	}

	fireDueTimers(): void {
		for (const [name, timer] of [...this.#timers]) {
			if (timer.nanos > this.#clock.nanos || this.#timers.get(name) !== timer) continue;
			this.#timers.delete(name);
			timer.fire();
		}
	}
}

import { type Storage, UsageError } from '../../../model/index.ts';
import type { SimulationSettings } from '../../deployment.ts';
import type { FaultPointVisit } from '../../fault-point-observer.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { measureSimulation } from '../../shared/host/cpu-time.ts';
import { Deadline } from '../../shared/host/deadline.ts';
import { canStart } from '../../shared/host/executable.ts';
import { defaultSimulationOptions } from '../engine/options.ts';
import { loadLinuxNodes } from '../launchers/linux-nodes.ts';
import { type LinuxPrograms, runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { SimulatedDisk } from '../nodes/disk.ts';
import type { ProgramEnd } from '../os/program.ts';
import { endedBySimulation } from '../os/program-machine.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { machineFailed } from '../trace/program-errors.ts';
import { TraceHash } from '../trace/trace-hash.ts';
import { type CommandResult, type DiskAccess, type SimulatedCommand, stoppedExitCodes } from './command.ts';
import { CommandNode } from './command-node.ts';
import { HostStreams } from './host-streams.ts';

const nodeId = 'n1';
/** A command may cause any number of events. */
const options = { ...defaultSimulationOptions, keepTrace: false, eventsPerSecondMax: Number.POSITIVE_INFINITY };

/**
 * Runs a command to its end on a simulated machine, in the current directory. Rejects with a `UsageError` if it cannot start, with a
 * `RuntimeError` if the simulation refuses something that it does, and with the reason of the signal after an abort.
 */
export async function runCommand(command: SimulatedCommand): Promise<CommandResult> {
	command.signal?.throwIfAborted();
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new RuntimeError('no-engine', `The command cannot run in the simulation: ${reason}`);
	const support = canStart({ kind: 'executable', command: command.args });
	if (!support.supported) throw new UsageError(`Expected a program to run, but ${support.reason}`);
	return new CommandRun(command).run();
}

class CommandRun {
	readonly #command: SimulatedCommand;
	readonly #streams: HostStreams;
	#cluster!: SimulatedCluster;
	#node!: CommandNode;
	#programs!: LinuxPrograms;
	#storage!: Storage;
	#cpuLimit: Deadline | undefined;
	#isOutOfCpuTime = false;
	#exitCode: number | undefined;
	#outputError: NodeJS.ErrnoException | undefined;
	/** Resolves when the simulation must stop. */
	readonly #stopped: Promise<void>;
	#stop: () => void = () => {};
	#finish: () => void = () => {};

	constructor(command: SimulatedCommand) {
		this.#command = command;
		this.#stopped = new Promise((resolve) => {
			this.#stop = resolve;
		});
		this.#streams = new HostStreams(command, (error) => {
			this.#outputError ??= error;
			this.#stop();
		});
	}

	async run(): Promise<CommandResult> {
		const { signal, cpuLimitMs } = this.#command;
		using cpuLimit = cpuLimitMs === undefined ? undefined : new Deadline(cpuLimitMs, measureSimulation(), undefined);
		this.#cpuLimit = cpuLimit;
		this.#cluster = await this.#deploy();
		signal?.addEventListener('abort', this.#stop);
		try {
			signal?.throwIfAborted();
			await this.#simulate();
			await Promise.race([this.#streams.flush(), this.#stopped]);
			signal?.throwIfAborted();
			return this.#result();
		} finally {
			signal?.removeEventListener('abort', this.#stop);
			await this.#cluster.shutdown();
		}
	}

	#deploy(): Promise<SimulatedCluster> {
		const { args, seed, prepare, laterMs, disk } = this.#command;
		const nodeOptions = { ...this.#command, streams: this.#streams, ran: (end?: ProgramEnd) => this.#ran(end) };
		return SimulatedCluster.deploy(
			{
				runId: 'exec',
				seed,
				nodes: [nodeId],
				program: { kind: 'executable', command: args },
				simulation: this.#settings(),
			},
			options,
			{
				errorOf: machineFailed,
				load: () =>
					loadLinuxNodes(
						runHasStalls({ seed }),
						process.cwd(),
						(programs) => (context) => {
							this.#programs = programs;
							this.#storage = context.storage;
							this.#node = new CommandNode(context, programs, nodeOptions);
							return this.#node;
						},
						undefined,
						new Map(),
						{ prepare, ageMs: laterMs, isData: disk?.isData },
					),
			},
		);
	}

	#settings(): SimulationSettings {
		const { fileSystem, sectorSize, visit, error: injected } = this.#command.disk ?? {};
		return {
			fileSystem,
			sectorSize,
			faultPointObserver: visit && { visit: (one) => visit(one, this.#programs.diskOf(nodeId)) },
			beforeFirstStart(cluster) {
				if (injected === undefined) return;
				const { at, error, onInjected } = injected;
				cluster.arm!({ kind: 'syscall-error', nodes: [nodeId], at, error }, onInjected);
			},
		};
	}

	/** Returns when the command has ended, was stopped, or no event is left. */
	async #simulate(): Promise<void> {
		try {
			await this.#cluster.drive((finish) => {
				this.#finish = finish;
				void this.#stopped.then(() => finish());
			});
		} catch (error) {
			if (!(error instanceof RuntimeError && error.details.hasNoEvents)) throw error;
		}
	}

	#ran(end: ProgramEnd | undefined): void {
		if (end === undefined) {
			this.#isOutOfCpuTime = this.#cpuLimit?.signal.aborted === true;
			if (this.#isOutOfCpuTime) this.#finish();
			else if (this.#streams.needsTransfer) this.#cluster.haltAfter(-1, () => this.#transfer());
		} else if ('trap' in end) throw endedBySimulation(nodeId, end) ?? end.trap;
		else {
			this.#exitCode = end.exitCode;
			if (this.#command.disk === undefined) this.#finish();
			else this.#showDisk(this.#command.disk);
		}
	}

	#showDisk({ exited }: DiskAccess): void {
		const disk = this.#programs.diskOf(nodeId);
		disk.mirror.mappings.scan();
		const storage = this.#storage;
		if (!(storage instanceof SimulatedDisk)) throw new Error('the command has no simulated disk');
		const stateAfter: FaultPointVisit['stateAfter'] = (crash) => storage.stateAfter(crash, disk.owners());
		exited?.({ outcomes: () => storage.outcomes(), stateAfter }, disk);
		// An error that has been injected in this event is reported in the next one.
		this.#cluster.clock.setTimer(0, () => this.#finish());
	}

	/** No virtual time passes meanwhile. */
	async #transfer(): Promise<void> {
		if (await Promise.race([this.#streams.transfer(), this.#stopped])) this.#node.inputArrived();
	}

	#result(): CommandResult {
		const end = this.#end();
		const exitCode = end === 'exit' ? this.#exitCode! : stoppedExitCodes[end];
		const hash = new TraceHash();
		hash.text(
			[this.#cluster.traceHash(), this.#streams.stdout.digest(), this.#streams.stderr.digest(), exitCode].join(),
		);
		return {
			end,
			exitCode,
			threads: end === 'deadlock' || end === 'time-limit' ? this.#node.describeThreads() : [],
			survivors: this.#node.survivors,
			unsimulated: this.#cluster.unsimulated(),
			virtualMs:
				end === 'time-limit' && !this.#isOutOfCpuTime ? this.#command.timeLimitMs : this.#cluster.clock.now() / 1e6,
			traceHash: hash.digest(),
		};
	}

	#end(): CommandResult['end'] {
		const error = this.#outputError;
		if (error !== undefined && error.code !== 'EPIPE')
			throw new RuntimeError('log-not-written', `The output of the command cannot be written: ${error.message}`);
		if (error !== undefined) return 'broken-pipe';
		if (this.#exitCode !== undefined) return 'exit';
		return this.#isOutOfCpuTime || this.#node.hasLateTimers ? 'time-limit' : 'deadlock';
	}
}

import {
	type Completion,
	type Generator,
	type GeneratorContext,
	type HistoryEvent,
	type Invocation,
	type JsonValue,
	type ProcessId,
	type Random,
	textOfError,
	UsageError,
} from '../../model/index.ts';
import type { Clock } from '../../runtimes/cluster.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { TriggeredFaults } from '../plan/triggered-faults.ts';
import { type ClientEnvironment, ClientProcess } from './clients/client-process.ts';
import type { Load, LoadTarget } from './clients/load.ts';
import type { NemesisProcess } from './faults/nemesis-process.ts';

export interface DriverEnvironment {
	readonly clock: Clock;
	readonly concurrency: number;
	/** The process of the first thread, a multiple of `concurrency`. Default: 0. */
	readonly firstProcess?: number | undefined;
	readonly random: Random;
	readonly clients: ClientEnvironment;
	readonly nemesisProcess: NemesisProcess;
	readonly triggeredFaults: TriggeredFaults;
	readonly load: Load;
	/** Called once, after the last fault has been healed. */
	healed(): void;
	/** Called for each event of the history, as it happens. */
	record(event: Omit<HistoryEvent, 'index'>): void;
}

/**
 * Executes a generator: takes the next operation, starts it on a client or on the nemesis when it is due, and reports
 * events back. Everything is a callback on the cluster's clock, so that virtual and real time behave alike.
 *
 * There are `concurrency` threads, each with one process at a time. When an operation ends in `info`, its process is
 * retired. The thread continues with a new process, whose number is higher by `concurrency`.
 */
export class Driver implements LoadTarget {
	readonly #environment: DriverEnvironment;
	readonly #finish: (error?: Error) => void;
	/** The process of each thread, and the nemesis. */
	#processes: readonly ProcessId[];
	readonly #busy = new Set<ProcessId>();
	/** The idle processes of `#processes`; undefined after a change. */
	#free: readonly ProcessId[] | undefined;
	readonly #clients = new Map<number, ClientProcess>();
	#generator: Generator;
	#cancelWakeUp: () => void = () => {};
	/** The number of nemesis operations in flight. */
	#faultsInFlight = 0;
	#asking = false;
	#ended = false;

	constructor(generator: Generator, environment: DriverEnvironment, finish: (error?: Error) => void) {
		this.#generator = generator;
		this.#environment = environment;
		this.#finish = finish;
		const { concurrency, firstProcess = 0 } = environment;
		this.#processes = [...Array.from({ length: concurrency }, (_, thread) => firstProcess + thread), 'nemesis'];
	}

	get concurrency(): number {
		return this.#environment.concurrency;
	}

	start(): void {
		this.#environment.load.attach(this);
		this.#guard(() => this.#advance());
	}

	/** Ends the run now. Pending operations have no completion, and count as `info`. */
	stop(error?: Error): void {
		if (this.#ended) return;
		this.#ended = true;
		this.#cancelWakeUp();
		for (const client of this.#clients.values()) client.close();
		this.#finish(error);
	}

	/** Tells the generator of an event of the nemesis process that it has not ordered. */
	notify(f: string, value: JsonValue): void {
		if (this.#ended) return;
		this.#guard(() => this.#happened('nemesis', 'info', { f, value }, value));
		this.wake();
	}

	/** Asks the generator again, because something has ended that the driver may wait for. */
	wake(): void {
		// The caller may be in the middle of a node's event.
		this.#environment.clock.setTimer(0, () => this.#guard(() => this.#advance()));
	}

	isBusy(thread: number): boolean {
		return this.#busy.has(this.#processes[thread]!);
	}

	crash(thread: number): void {
		const process = this.#processes[thread] as number;
		if (this.#busy.has(process)) this.#clients.get(process)?.crash();
		else this.#retire(process);
	}

	/** Ends the pending operation of a process as its timeout would. */
	timeOut(process: number): void {
		if (!this.#ended) this.#clients.get(process)?.timeOut();
	}

	/** Replaces all clients, whose connections a restart has broken. Pending operations end in `info` with this error. */
	replaceClients(error: string): void {
		const clients = [...this.#clients];
		for (const [process] of clients) if (!this.#busy.has(process)) this.#retire(process);
		for (const [process, client] of clients) if (this.#busy.has(process)) client.crash(error);
	}

	/** Starts all due operations, then sleeps until the next one is due or until an operation completes. */
	#advance(): void {
		// A client may complete inside `invoke`. The loop below then handles the change.
		if (this.#asking) return;
		this.#asking = true;
		this.#cancelWakeUp();
		while (!this.#ended && this.#startNext());
		this.#asking = false;
	}

	#startNext(): boolean {
		const { clock } = this.#environment;
		const next = this.#generator.next(this.#context());
		if (next.type === 'exhausted') {
			if (this.#isIdle()) this.stop();
			return false;
		}
		if (next.type === 'pending') {
			this.#generator = next.rest;
			if (next.until !== undefined) this.#wakeUpAt(next.until);
			else if (this.#isIdle()) {
				throw new RuntimeError('stalled', 'The generator is waiting, but no pending operation could wake it');
			}
			return false;
		}
		const { operation, rest } = next;
		assertOperation(operation.invocation);
		if (operation.time > clock.now()) {
			this.#wakeUpAt(operation.time);
			return false;
		}
		this.#generator = rest;
		this.#invoke(operation.process, operation.invocation);
		return true;
	}

	#isIdle(): boolean {
		return this.#busy.size === 0 && this.#faultsInFlight === 0 && !this.#environment.triggeredFaults.isHealing;
	}

	#wakeUpAt(time: number): void {
		const { clock } = this.#environment;
		this.#cancelWakeUp = clock.setTimer(time - clock.now(), () => this.#guard(() => this.#advance()));
	}

	#invoke(process: ProcessId, invocation: Invocation): void {
		this.#environment.triggeredFaults.checkpoint();
		if (process !== 'nemesis') this.#occupy(process);
		this.#happened(process, 'invoke', invocation, invocation.value);
		if (process === 'nemesis') this.#runNemesis(invocation);
		else
			this.#client(process).invoke(invocation, (completion) =>
				this.#guard(() => this.#completed(process, invocation, completion)),
			);
	}

	#completed(process: number, invocation: Invocation, completion: Completion): void {
		if (this.#ended) return;
		this.#release(process);
		if (completion.type === 'info') this.#retire(process);
		const isOk = completion.type === 'ok';
		// Client code is not type-checked, and JSON has no `undefined`.
		const value = isOk ? (completion.value ?? null) : invocation.value;
		this.#happened(process, completion.type, invocation, value, detailsOf(completion));
		this.#advance();
	}

	/**
	 * Faults of different nemeses are injected and healed concurrently, so a node that starts slowly does not delay other
	 * faults.
	 */
	#runNemesis(invocation: Invocation): void {
		const { f, value } = invocation;
		const isLast = f === 'heal-all' || f === 'heal-others';
		if (isLast) this.#occupy('nemesis');
		this.#faultsInFlight++;
		this.#environment.nemesisProcess.perform(f, String(value), (outcome) =>
			this.#guard(() => {
				if (this.#ended) return;
				if (outcome instanceof Error) throw outcome;
				this.#faultsInFlight--;
				if (isLast) {
					this.#release('nemesis');
					this.#environment.healed();
				}
				this.#happened('nemesis', eventTypeOf[outcome], invocation, value);
				this.#advance();
			}),
		);
	}

	#retire(process: number): void {
		this.#clients.get(process)?.close();
		this.#clients.delete(process);
		const { concurrency } = this.#environment;
		// Creates a new list, because generators may have kept the old one.
		this.#processes = this.#processes.with(process % concurrency, process + concurrency);
		this.#free = undefined;
	}

	#client(process: number): ClientProcess {
		let client = this.#clients.get(process);
		if (client === undefined) {
			client = new ClientProcess(process, this.#environment.clients);
			this.#clients.set(process, client);
		}
		return client;
	}

	/** Reports an event to the generator, and records it unless it belongs to the nemesis. */
	#happened(
		process: ProcessId,
		type: HistoryEvent['type'],
		{ f, key }: Invocation,
		value: JsonValue,
		details?: Pick<HistoryEvent, 'error' | 'version'>,
	): void {
		const time = this.#environment.clock.now();
		const done = key === undefined ? { time, process, type, f, value } : { time, process, type, f, key, value };
		const event = details === undefined ? done : { ...done, ...details };
		if (process !== 'nemesis') this.#environment.record(event as Omit<HistoryEvent, 'index'>);
		this.#generator = this.#generator.update(this.#context(), event);
	}

	#context(): GeneratorContext {
		const { clock, concurrency, random, load } = this.#environment;
		this.#free ??= this.#processes.filter((process) => !this.#busy.has(process));
		return {
			time: clock.now(),
			processes: this.#processes,
			freeProcesses: this.#free,
			concurrency,
			random,
			rateFactor: load.rateFactor,
		};
	}

	#occupy(process: ProcessId): void {
		this.#busy.add(process);
		this.#free = undefined;
	}

	#release(process: ProcessId): void {
		this.#busy.delete(process);
		this.#free = undefined;
	}

	/** An error in any callback ends the run and rejects its promise. */
	#guard(task: () => void): void {
		try {
			task();
		} catch (error) {
			this.#asking = false;
			this.stop(error instanceof Error ? error : new UsageError(textOfError(error)));
		}
	}
}

const eventTypeOf = { done: 'ok', 'nothing-to-do': 'fail', 'still-needed': 'info' } as const;

/** The function of a user's generator may return anything. */
function assertOperation(invocation: Invocation): void {
	if (typeof invocation?.f === 'string') return;
	throw new UsageError(
		`Expected the generator of \`operations\` to create operations like \`{ f: 'read', value: null }\`, got \`${JSON.stringify(invocation)}\`. To end the operations, use \`limit\``,
	);
}

function detailsOf(completion: Completion): Pick<HistoryEvent, 'error' | 'version'> | undefined {
	if (completion.type === 'ok') return completion.version === undefined ? undefined : { version: completion.version };
	return completion.error === undefined ? undefined : { error: completion.error };
}

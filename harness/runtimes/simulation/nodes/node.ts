import type { AssertionLog } from '../../../model/assertions/assertion-log.ts';
import { assertionsAsLines } from '../../../model/assertions/sdk-lines.ts';
import {
	type CreateNode,
	type FileSystemName,
	type Inspection,
	isSameJson,
	type JsonValue,
	type Message,
	type MessageBody,
	type NodeContext,
	type NodeId,
	type NodeProgram,
	type PowerOutcome,
	type Random,
	UsageError,
} from '../../../model/index.ts';
import type { ClusterObserver } from '../../cluster.ts';
import {
	type ClockCondition,
	type DiskCondition,
	type DiskDamage,
	isLoyal,
	loyal,
	type TraitorCondition,
	type Unsynced,
} from '../../conditions.ts';
import type { NodeExit } from '../../exits.ts';
import type { RuntimeError } from '../../runtime-error.ts';
import { DiskError } from '../../shared/disk-error.ts';
import { NodeClock } from '../../shared/node-clock.ts';
import { Traitor } from '../../shared/traitor/traitor.ts';
import type { Draws } from '../engine/draws.ts';
import type { Task } from '../engine/event-queue.ts';
import type { SimulationOptions } from '../engine/options.ts';
import { NamedTimers } from '../engine/timers.ts';
import type { SimulatedNetwork } from '../network/network.ts';
import type { NodeView } from '../node-view.ts';
import type { InvariantMonitor } from '../observers/invariant-monitor.ts';
import type { DiskRecords } from '../os/files/snapshot.ts';
import type { Trace } from '../trace/trace.ts';
import type { TraceKind, TraceLabel } from '../trace/trace-label.ts';
import { type DiskEnvironment, SimulatedDisk } from './disk.ts';
import type { ObservedDisks } from './observed-disks.ts';
import { SyncWatch } from './sync-watch.ts';

export interface NodeEnvironment {
	readonly options: SimulationOptions;
	/** See `ProgramTraits`. */
	readonly hasOwnFiles: boolean;
	readonly draws: Draws;
	readonly trace: Trace;
	readonly network: SimulatedNetwork;
	/** The observer of state changes, if any. */
	observer(): ClusterObserver | undefined;
	/** Undefined if the system has no invariants. */
	readonly invariants: InvariantMonitor | undefined;
	readonly assertions: AssertionLog | undefined;
	now(): number;
	schedule(time: number, task: Task): void;
	log(node: NodeId, line: string): void;
	exited(node: NodeId, exit: NodeExit): void;
	/** Converts an exception during an event of a node to the error that ends the run. */
	errorOf(node: NodeId, exception: unknown): RuntimeError;
	/** The first request to every new program, if there is one. */
	readonly setup: MessageBody | undefined;
	/** Set if the nodes run Linux programs. */
	readonly pageCache?: DiskEnvironment['pageCache'];
	/** Set if the disks are observed. */
	readonly disks?: ObservedDisks | undefined;
	/** The initial content of a node's disk. */
	firstRecords?(node: NodeId): DiskRecords | undefined;
}

/**
 * One node: its program while it is up, and the disk and the clock that outlive the program.
 *
 * All events of a program go through `#run`. So a restarted program receives no event of an earlier one, and events
 * during a pause wait, in order, until the node resumes. A server handles a pause itself, unless its machine is frozen.
 */
export class SimulatedNode {
	readonly id: NodeId;
	readonly #peers: readonly NodeId[];
	readonly #create: CreateNode;
	readonly #environment: NodeEnvironment;
	readonly #clock = new NodeClock();
	readonly disk: SimulatedDisk;
	readonly syncs: SyncWatch = new SyncWatch();
	/** Shared by all programs of the node. Draws depend on the time, so they differ anyway. */
	readonly #random: Random;
	readonly #timers: NamedTimers;
	readonly #labels = new Map<TraceKind, Map<string, TraceLabel>>();
	#program: NodeProgram | undefined;
	#treason: TraitorCondition = loyal;
	/** Sits between the program and the network while the node is a traitor. */
	#traitor: Traitor | undefined;
	/** Invariants are properties of correct nodes, so a former traitor is not checked. */
	#wasTraitor = false;
	/** Counts restarts. An event from before a restart is ignored. */
	#incarnation = 0;
	#paused = false;
	/** The number of active pauses that freeze the whole machine. */
	#freezes = 0;
	#defersEvents = false;
	#isDying = false;
	/** Whether it is down because of a disk error, not because of a kill. */
	#endedByDisk = false;
	#deferred: (() => void)[] = [];
	/** The callbacks of the clean stops that wait for the end of the program. */
	#stops: (() => void)[] = [];
	/** The last reported state: the original values for a fast comparison, and copies. */
	#seen: Record<string, JsonValue> = {};
	#inspection: Record<string, JsonValue> = {};
	/** The last poll result of a program whose `inspect` is polled. */
	#answer: Inspection | undefined;
	/** A caller of `inspect` has the object, so the next change must create a new one. */
	#inspectionIsShared = false;

	constructor(id: NodeId, peers: readonly NodeId[], create: CreateNode, environment: NodeEnvironment) {
		this.id = id;
		this.#peers = peers;
		this.#create = create;
		this.#environment = environment;
		const schedule = (time: number, task: () => void): void => this.#schedule(time, task);
		const disk: DiskEnvironment = {
			options: environment.options,
			hasOwnFiles: environment.hasOwnFiles,
			pageCache: environment.pageCache,
			watch: environment.disks?.watchOf(id),
			syncBegan: () => this.syncs.began(environment.now()),
			openedCutFile: (file) => environment.trace.note(environment.now(), this.#label('cut-file', ''), { ...file }),
			random: environment.draws.random(`disk:${id}`),
			schedule: (delay, task) => schedule(environment.now() + delay, task),
			record: (kind, file, detail) => this.#record(kind, file, detail),
		};
		this.disk = new SimulatedDisk(disk, environment.firstRecords?.(id));
		this.#random = environment.draws.random(`node:${id}`);
		this.#timers = new NamedTimers({ now: environment.now, schedule }, (name) => this.#record('timer', name, null));
	}

	start(): void {
		this.#incarnation++;
		this.#timers.clear();
		this.#record('start', '', null);
		this.#environment.network.attach(this.id, (message) => this.#receive(message));
		this.#endedByDisk = false;
		this.run(this.#incarnation, () => {
			this.disk.verify();
			const context = this.#context();
			this.#program = this.#create(context);
			this.#betray(context);
			this.#program.start();
			const { setup } = this.#environment;
			if (setup !== undefined) this.#program.receive({ src: 'controller', dest: this.id, body: setup });
		});
	}

	/** Returns the file systems that can leave what a power failure has left: see `SimulatedDisk.crash`. */
	kill(unsynced?: Unsynced, outcome?: PowerOutcome): readonly FileSystemName[] | undefined {
		this.#record('kill', '', null);
		this.#endedByDisk = false;
		const isPowerFailure = unsynced !== undefined || this.#program?.killed === undefined;
		const receive = isPowerFailure ? undefined : this.#program?.killed?.();
		if (isPowerFailure) this.disk.withoutPower(() => this.#die());
		else {
			this.disk.finishSyncs();
			this.#die(true);
		}
		const crashed = this.#environment.disks?.beforeCrash(this.id, this.disk);
		const fileSystems = isPowerFailure ? this.disk.crash(unsynced, outcome) : undefined;
		crashed?.(isPowerFailure, fileSystems);
		if (receive !== undefined) this.#environment.network.attach(this.id, receive);
		return fileSystems;
	}

	/** Asks the program to shut down, and resumes it if it is paused. Calls `ended` when it has exited, or has been killed. */
	stop(ended: () => void): void {
		if (this.#paused) this.resume();
		this.#stops.push(ended);
		if (this.#program?.stop === undefined) this.#stopped();
		else this.run(this.#incarnation, () => this.#program?.stop?.(() => this.#stopped()));
	}

	#stopped(): void {
		for (const ended of this.#stops.splice(0)) ended();
	}

	/** Restarts the node if a disk error terminated it. */
	revive(paused: boolean): void {
		if (!this.#endedByDisk) return;
		this.start();
		if (paused) this.pause();
	}

	/** A node that is shutting down counts as down, as in the other runtimes: `FaultLedger` pauses it when it restarts. */
	pause(): void {
		if (this.#stops.length > 0) return;
		this.#record('pause', '', null);
		this.#paused = true;
		this.#program?.setPaused?.(true);
		this.#updateDeferral();
	}

	resume(): void {
		this.#record('resume', '', null);
		this.#paused = false;
		this.#updateDeferral();
		if (this.#program?.setPaused !== undefined) this.run(this.#incarnation, () => this.#program?.setPaused?.(false));
	}

	/** Call it before the pause of a fault that freezes the machine, and after its end. */
	setFrozen(isFrozen: boolean): void {
		this.#freezes += isFrozen ? 1 : -1;
		this.#updateDeferral();
	}

	#updateDeferral(): void {
		this.#defersEvents = this.#paused && (this.#freezes > 0 || this.#program?.setPaused === undefined);
		if (this.#defersEvents) return;
		this.#environment.trace.expectBacklog(this.#deferred.length);
		for (const task of this.#deferred.splice(0)) task();
	}

	setClock(condition: ClockCondition): void {
		this.#record('clock', '', { offsetMs: condition.offsetMs, rate: condition.rate });
		this.#clock.set(condition, this.#environment.now());
		if (this.#program?.clockChanged !== undefined) this.run(this.#incarnation, () => this.#program?.clockChanged?.());
	}

	setDisk(condition: DiskCondition): void {
		this.disk.setCondition(condition);
	}

	setTraitorCondition(condition: TraitorCondition): void {
		this.#record('treason', '', condition);
		this.#treason = condition;
		this.#wasTraitor = true;
		if (this.#program !== undefined) this.run(this.#incarnation, () => this.#betray(this.#context()));
	}

	/** Call it while the node is down. Returns false if the program's files hold no data to damage. */
	damage(damage: DiskDamage): boolean {
		const changes = this.disk.damage(damage);
		if (!this.#environment.hasOwnFiles) return true;
		for (const change of changes.length > 0 ? changes : ['found no data to damage'])
			this.#environment.log(this.id, `(disk-${damage.kind} ${change})`);
		return changes.length > 0;
	}

	repair(): void {
		this.disk.repair();
	}

	/** Undefined if the node is down. */
	inspect(): Inspection | undefined {
		if (this.#program === undefined) return undefined;
		this.#inspectionIsShared = true;
		return this.#inspection;
	}

	/** See `NodeProgram`. */
	failedStarts(): number | undefined {
		return this.#program?.failedStarts?.();
	}

	get isReady(): boolean {
		return this.#program !== undefined && (this.#program.isReadyForClients?.() ?? true);
	}

	view(): NodeView {
		const condition = this.#program === undefined ? 'down' : this.#paused ? 'paused' : 'up';
		return { condition, state: this.inspect(), machine: this.#program?.machine?.() };
	}

	/** Polls a program whose `inspect` returns cached results. Does nothing for other programs. */
	askNow(then: (state: Inspection) => void): void {
		this.run(this.#incarnation, () => this.#program?.askNow?.(then));
	}

	/** Like `#run`, but without a closure for each message. */
	#receive(message: Message): void {
		if (this.#defersEvents) {
			this.#deferred.push(() => this.#receive(message));
			return;
		}
		try {
			const received = this.#traitor === undefined ? message : this.#traitor.receive(message);
			if (received !== undefined) this.#program?.receive(received);
			this.#observe();
		} catch (error) {
			this.#failed(error);
		}
	}

	#schedule(time: number, task: () => void): void {
		const incarnation = this.#incarnation;
		this.#environment.schedule(time, new NodeTask(this, incarnation, task));
	}

	run(incarnation: number, task: () => void): void {
		if (incarnation !== this.#incarnation) return;
		if (this.#defersEvents) {
			this.#deferred.push(() => this.run(incarnation, task));
			return;
		}
		try {
			task();
			this.#observe();
		} catch (error) {
			this.#failed(error);
		}
	}

	/** An exception in the program aborts the run; a disk error terminates the node. */
	#failed(error: unknown): void {
		if (error instanceof UsageError) throw error;
		if (!(error instanceof DiskError)) {
			const failure = this.#environment.errorOf(this.id, error);
			if (failure.reason === 'program-failed') this.#reportException(error, { endsRun: true });
			throw failure;
		}
		this.#reportException(error, { sinceDiskError: 0 });
		this.#record('end', '', error.message);
		this.#environment.log(this.id, `the disk failed: ${error.message}`);
		this.#endedByDisk = true;
		this.#die();
		// The exit of a process is not a power failure: its files keep all writes.
		if (!this.#environment.hasOwnFiles) this.disk.crash();
		// The program took so long to exit that the disk is healthy again.
		if (this.disk.isHealthy) this.revive(false);
	}

	/** A program with its own files reports its exits itself. */
	#reportException(error: unknown, facts: Partial<NodeExit>): void {
		const { hasOwnFiles, exited } = this.#environment;
		const log = (error instanceof Error ? (error.stack ?? error.message) : String(error)).split('\n');
		if (!hasOwnFiles) exited(this.id, { process: 'server', log, lastLines: log, ...facts });
	}

	/** @param keepsMachine whether the timers that `dispose` sets still fire */
	#die(keepsMachine = false): void {
		this.#incarnation++;
		this.#timers.clear();
		this.#environment.network.detach(this.id);
		// Disposing of a program closes its sockets. A machine without power sends no FIN, and retransmits nothing.
		this.#isDying = true;
		this.dispose();
		this.#isDying = false;
		if (!keepsMachine) this.#timers.clear();
		this.#seen = {};
		this.#inspection = {};
		this.#paused = false;
		this.#defersEvents = false;
		this.#deferred = [];
		this.disk.abandonSyncs();
		this.#stopped();
	}

	#betray(context: NodeContext): void {
		if (isLoyal(this.#treason)) {
			this.#traitor?.dispose();
			this.#traitor = undefined;
			return;
		}
		const { network, now, draws } = this.#environment;
		this.#traitor ??= new Traitor({
			createNode: this.#create,
			random: draws.random(`traitor:${this.id}`),
			context,
			send: (dest, body) => network.send(this.id, dest, body),
			later: (delayMs, then) => this.#schedule(now() + delayMs * 1e6, then),
			sign: (body) => this.#program?.sign?.(body) ?? body,
		});
		this.#traitor.turn(this.#treason);
	}

	/** Stops the program without recording an event. */
	dispose(): void {
		this.#traitor?.dispose();
		this.#traitor = undefined;
		this.#program?.dispose?.();
		this.#program = undefined;
	}

	/** Reads the program's state after each event. */
	#observe(): void {
		if (this.#program === undefined) return;
		const { invariants, now } = this.#environment;
		const inspection = this.#program.inspect();
		this.#recordChanges(inspection);
		if (this.#program.askNow !== undefined) this.#noteAnswer(inspection);
		if (!this.#wasTraitor) invariants?.afterEvent(this.id, now(), inspection, this.#program);
	}

	/** Records in the trace when the program was polled, because its state may have changed since. */
	#noteAnswer(inspection: Inspection): void {
		if (inspection === this.#answer) return;
		this.#answer = inspection;
		const { trace, now } = this.#environment;
		trace.note(now(), this.#label('inspected', ''), null);
	}

	/** Records which fields of the program's state changed. */
	#recordChanges(after: Inspection): void {
		let changed: string[] | undefined;
		for (const field in after) {
			const value = after[field]!;
			if (this.#seen[field] === value && !this.#changedInside(field, value)) continue;
			if (changed === undefined) changed = [field];
			else changed.push(field);
			// Stores the values and not `after` itself, because a program may return the same object repeatedly.
			this.#seen[field] = value;
		}
		if (changed === undefined) return;
		if (this.#inspectionIsShared) {
			this.#inspection = { ...this.#inspection };
			this.#inspectionIsShared = false;
		}
		const environment = this.#environment;
		environment.trace.recordFields(environment.now(), this.#label('state', ''), after, changed, this.#inspection);
		environment.observer()?.state(this.id, pick(this.#inspection, changed));
	}

	/** Whether a list or an object was mutated in place. */
	#changedInside(field: string, value: JsonValue): boolean {
		return typeof value === 'object' && value !== null && !isSameJson(value, this.#inspection[field]!);
	}

	#record(kind: TraceKind, other: string, detail: JsonValue): JsonValue {
		return this.#environment.trace.record(this.#environment.now(), this.#label(kind, other), detail);
	}

	#label(kind: TraceKind, other: string): TraceLabel {
		let labels = this.#labels.get(kind);
		if (labels === undefined) {
			labels = new Map();
			this.#labels.set(kind, labels);
		}
		let label = labels.get(other);
		if (label === undefined) {
			label = this.#environment.trace.label(kind, this.id, other);
			labels.set(other, label);
		}
		return label;
	}

	#context(): NodeContext {
		const { network, now, log, assertions } = this.#environment;
		const { id } = this;
		const send = (dest: string, body: MessageBody): void => {
			if (this.#isDying) return;
			if (this.#traitor === undefined) network.send(id, dest, body);
			else this.#traitor.send(dest, body);
		};
		return {
			id,
			peers: this.#peers,
			random: this.#random,
			storage: this.disk,
			assert: assertionsAsLines((line) => this.#wasTraitor || assertions?.take(id, line)),
			send,
			reply: (request, body) => send(request.src, replyTo(request, body)),
			setTimer: (name, delayMs, then) => this.#timers.set(name, this.#clock.trueNanos(delayMs), then),
			cancelTimer: (name) => this.#timers.cancel(name),
			now: () => this.#clock.read(now()),
			monotonic: () => this.#clock.monotonic(now()),
			log: (line) => {
				if (!this.#wasTraitor && assertions?.take(id, line)) return;
				this.#record('log', '', line);
				log(id, line);
			},
		};
	}
}

function pick(fields: Inspection, names: readonly string[]): Inspection {
	return Object.fromEntries(names.map((name) => [name, fields[name]!]));
}

/** A future action of a node. It is cancelled if the node restarts. */
class NodeTask implements Task {
	readonly isOff = false;
	readonly #node: SimulatedNode;
	readonly #incarnation: number;
	readonly #task: () => void;

	constructor(node: SimulatedNode, incarnation: number, task: () => void) {
		this.#node = node;
		this.#incarnation = incarnation;
		this.#task = task;
	}

	run(): void {
		this.#node.run(this.#incarnation, this.#task);
	}
}

/** Copies field by field, because a spread takes several times as long for bodies of many shapes. */
function replyTo(request: Message, body: MessageBody): MessageBody {
	const { msg_id } = request.body;
	if (msg_id === undefined) return body;
	const reply: Record<string, unknown> = {};
	for (const field in body) reply[field] = body[field as keyof MessageBody];
	reply['in_reply_to'] = msg_id;
	return reply as MessageBody;
}

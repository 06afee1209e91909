import type { CallText } from '../../../model/fault/fault-point.ts';
import {
	type AimedFault,
	type ClientId,
	describeFaultPoint,
	effectOfAction,
	type FaultPoint,
	type InjectedError,
	isConnectionFault,
	isDnsKind,
	type MessageBody,
	type NodeId,
	type ReachedCall,
	usualDeadlineMs,
} from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import type { CapturedStack } from '../../captured-stack.ts';
import type { CrashState, FaultPointObserver, ProgramEvent, SyscallResult } from '../../fault-point-observer.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { type ConnectionFaults, dnsQuery } from '../connections/connection-faults.ts';
import type { SimulatedDisk } from '../nodes/disk.ts';
import { clientAt, nodeAt } from '../os/network/addresses.ts';
import { nameInQuery, nameServer } from '../os/network/name-server.ts';
import { isPacket } from '../os/network/packet.ts';
import type {
	CallSite,
	ProgramCall,
	ProgramFaultPoints,
	ReachedFaultPoint,
	SentBytes,
	SlowCall,
} from '../os/program-fault-points.ts';
import { ArmedFaults, type WaitingFault } from './armed-faults.ts';
import { FileTargets, patternOf } from './file-targets.ts';
import { Phases } from './phases.ts';
import { requestTarget } from './request-targets.ts';
import { SpinWatch } from './spin-watch.ts';

/** Routes may contain keys. Further kinds of requests become `*`. */
const requestTargetsMax = 64;

/** What the fault points of a node need from their cluster. */
export interface FaultPointsEnvironment {
	readonly nodes: readonly NodeId[];
	readonly observer: FaultPointObserver | undefined;
	/** Undefined if the nodes have no TCP connections. */
	readonly connections: ConnectionFaults | undefined;
	/** Whether the nodes start with a disk that a crash has left. */
	readonly hasCrashed: boolean;
	/** See `SimulationSettings`. */
	readonly recoveryBusyMsMax: number | undefined;
	firstStartEnded(node: NodeId): void;
	/** Returns how many nanoseconds the next stall of a thread lasts. */
	grantStall(nanos: number): number;
	/** Nanoseconds since the nodes began to start. */
	now(): number;
	/** Nanoseconds since the start of the run. */
	runTime(): number;
	later(delayMs: number, then: () => void): void;
	diskOf(node: NodeId): SimulatedDisk;
	ownersOf(node: NodeId): CrashState['owners'];
	/** The function of the client's pending operation. */
	operationOf(client: ClientId): string | undefined;
	/** The function that hears the text of each call, if a trigger waits for one. */
	callListener(): ((node: NodeId, call: CallText) => void) | undefined;
	/** The fault has reached its fault point. The program is still in its syscall. */
	inject(waiting: WaitingFault): void;
	/** See `DiskObserver`. */
	postponesCrash(): boolean;
	/** Ends the run after the current event. */
	abort(error: Error): void;
}

/** Names and counts the calls of one node, shows them to the observer, and fires the faults that are aimed at them. */
export class NodeFaultPoints implements ProgramFaultPoints {
	readonly armed: ArmedFaults = new ArmedFaults();
	/** See `Cluster.hearCalls`. */
	readonly listeners: Set<(call: ReachedCall) => void> = new Set();
	readonly phases: Phases;
	readonly spinWatch: SpinWatch | undefined;
	/** Runs a task as an event of the node, which waits for the end of a pause. */
	defer: ((task: () => void) => void) | undefined;
	readonly #id: NodeId;
	readonly #environment: FaultPointsEnvironment;
	readonly #files = new FileTargets();
	readonly #requests = new Set<string>();
	readonly #counts = new Map<string, number>();
	/** The same without the calls that no fault and no active observer has waited for. */
	readonly #activeCounts = new Map<string, number>();
	readonly #messages: ProgramCall[] = [];
	/** The crashes that are injected after the next answer. */
	readonly #postponed: (() => void)[] = [];
	readonly #slowCalls = new Map<AimedFault, SlowCall>();

	constructor(id: NodeId, environment: FaultPointsEnvironment) {
		this.#id = id;
		this.#environment = environment;
		this.phases = new Phases(environment.hasCrashed, () => environment.firstStartEnded(id));
		const { recoveryBusyMsMax: busyMsMax, hasCrashed, now } = environment;
		const isRecovering = (): boolean => this.phases.current === 'recovery';
		if (busyMsMax !== undefined) this.spinWatch = new SpinWatch({ node: id, busyMsMax, hasCrashed, now, isRecovering });
	}

	/** See `DeterministicCluster.reachedFaultPoints`. */
	get reached(): readonly string[] {
		return [...this.#counts.keys()];
	}

	get isWatched(): boolean {
		return this.#environment.observer !== undefined || this.#isActive;
	}

	get #isActive(): boolean {
		const { observer } = this.#environment;
		const isObserved = observer !== undefined && !observer.isPassive;
		const isAwaited = !this.armed.isEmpty || this.listeners.size > 0;
		return isObserved || isAwaited || this.#postponed.length > 0 || this.needsTexts;
	}

	get needsTexts(): boolean {
		return this.#environment.callListener() !== undefined || (!this.armed.isEmpty && this.armed.hasPatterns);
	}

	/** Call it for each line that the program logs. */
	logged(text: string): void {
		if (this.needsTexts)
			this.#messages.push({ call: 'write', target: '(log)', errors: [], text: { verb: 'logs', text } });
	}

	started(): void {
		this.phases.started(this.#environment.now());
		this.spinWatch?.started();
		this.#messages.length = 0;
	}

	report(event: ProgramEvent): void {
		const { observer, runTime, diskOf, ownersOf } = this.#environment;
		if (event.kind === 'end') this.#slowCalls.clear();
		observer?.program?.(event, {
			node: this.#id,
			time: runTime(),
			files: () => diskOf(this.#id).stateAfter('kill', ownersOf(this.#id)),
		});
	}

	ready(): void {
		if (this.phases.current === 'first-start') this.spinWatch?.firstStartEnded();
		this.phases.ready();
	}

	stopping(): void {
		this.phases.current = 'shutdown';
		this.report({ kind: 'stop' });
	}

	targetOf(path: string, randomLength?: number): string {
		return this.#files.of(path, randomLength);
	}

	/** Call it for each message and packet that the node sends. */
	sent(dest: string, body: MessageBody): void {
		this.report({ kind: 'sent', peer: dest, packet: body });
		if (
			this.phases.current !== 'serving' &&
			isClient(dest) &&
			(!isPacket(body) || body.kind === 'data' || body.kind === 'datagram')
		)
			this.phases.answered(dest);
		if (!this.isWatched || isPacket(body) || dest === 'controller') return;
		const call = isClient(dest) ? this.#answer(dest) : this.#request(patternOf(String(body.type ?? 'message')));
		this.#messages.push(this.needsTexts ? { ...call, text: { verb: 'sends', text: JSON.stringify(body) } } : call);
	}

	takeMessages(): readonly ProgramCall[] {
		return this.#messages.splice(0);
	}

	sendOf(
		ip: string,
		ports: { readonly local: number; readonly remote: number },
		start: string,
		bytes?: SentBytes,
	): ProgramCall | undefined {
		const client = clientAt(ip);
		if (client !== undefined) return this.#answer(client);
		if (ip === nameServer.ip) return this.#query(nameInQuery(Buffer.from(start, 'latin1')));
		const node = nodeAt(ip, this.#environment.nodes);
		if (node === undefined || node === this.#id) return undefined;
		const outgoing = bytes && this.#environment.connections?.requestOf(bytes, start);
		return { ...this.#request(requestTarget(start, ports)), ...(outgoing && { outgoing }) };
	}

	reach(call: ProgramCall, isFollowingFault = false): ReachedFaultPoint {
		const faultPoint = { phase: this.phases.current, call: call.call, target: call.target };
		const name = describeFaultPoint(faultPoint);
		const occurrence = (this.#counts.get(name) ?? 0) + 1;
		this.#counts.set(name, occurrence);
		const active = isFollowingFault || this.#isActive ? (this.#activeCounts.get(name) ?? 0) + 1 : undefined;
		if (active !== undefined) this.#activeCounts.set(name, active);
		for (const hear of this.listeners)
			hear({
				node: this.#id,
				at: { ...faultPoint, occurrence: 1 },
				errors: call.errors,
				connectionEffects: call.outgoing?.possible,
			});
		const due = this.armed.count(name, call);
		if (call.text !== undefined) this.#environment.callListener()?.(this.#id, call.text);
		for (const waiting of due) this.#aimAtRequest(waiting, call);
		const result: SyscallResult = {};
		const reachedAt = this.#environment.now();
		const returned = (known: SyscallResult): void => {
			Object.assign(result, known, { nanos: this.#environment.now() - reachedAt });
		};
		const pass = (site: CallSite): boolean => {
			this.#show(faultPoint, occurrence, call, site, result);
			const crashes = due.filter((waiting) => waiting.fault.kind === 'crash' && this.armed.take(waiting));
			const injections = crashes.map((crash) => () => this.#environment.inject(crash));
			if (injections.length > 0 && this.#environment.postponesCrash())
				for (const inject of injections.splice(0)) this.postpone(inject);
			if (call.call === 'answer') injections.push(...this.#postponed.splice(0));
			for (const inject of injections) inject();
			return injections.length > 0;
		};
		return { occurrence: active, error: this.#errorAmong(due, call), slow: this.#slowAmong(due), pass, returned };
	}

	stall(thread: () => number, wanted: number, capture: () => CapturedStack): number {
		const { observer, now, grantStall } = this.#environment;
		const nanos = grantStall(wanted);
		observer?.stalled?.({ uptime: now(), node: this.#id, thread: thread(), nanos }, capture);
		return nanos;
	}

	clockStepped(): number {
		return this.#environment.observer?.clock?.stepped() ?? 0;
	}

	clockRead(capture: () => CapturedStack): void {
		const { observer, now } = this.#environment;
		observer?.clock?.read({ uptime: now(), node: this.#id }, capture);
	}

	/** Freezes the program and calls `inject` when it has sent its next answer. Ends the run if no answer comes by the deadline. */
	postpone(inject: () => void): void {
		this.#postponed.push(inject);
		this.#environment.later(usualDeadlineMs, () => {
			if (!this.#postponed.includes(inject)) return;
			const message = `A crash of ${this.#id} waited for its next answer, but it sent none`;
			this.#environment.abort(new RuntimeError('fault-not-injected', message));
		});
	}

	withFailingSync<Result>(begin: () => Result): Result {
		return this.#environment.diskOf(this.#id).withFailingSync(begin);
	}

	/** Ends the wait of a slow call. */
	release(fault: AimedFault): void {
		const wake = this.#slowCalls.get(fault)?.wake;
		this.#slowCalls.delete(fault);
		if (wake !== undefined) this.defer?.(wake);
	}

	#slowAmong(due: readonly WaitingFault[]): SlowCall | undefined {
		const hits = due.filter((waiting) => waiting.fault.kind === 'syscall-slow' && this.armed.take(waiting));
		if (hits.length === 0) return undefined;
		const slow = { isOver: () => !hits.some(({ fault }) => this.#slowCalls.has(fault)) };
		for (const waiting of hits) {
			this.#slowCalls.set(waiting.fault, slow);
			this.#environment.inject(waiting);
		}
		return slow;
	}

	#aimAtRequest(waiting: WaitingFault, { outgoing }: ProgramCall): void {
		const { fault } = waiting;
		if (!isConnectionFault(fault)) return;
		this.armed.take(waiting);
		const effect = effectOfAction(fault);
		if (outgoing?.possible.includes(effect)) {
			outgoing.aim(fault);
			this.#environment.inject(waiting);
			return;
		}
		const reason = isDnsKind(effect)
			? 'to the name server'
			: outgoing === undefined || outgoing === dnsQuery
				? 'on a TCP connection that this node has opened'
				: `${effect === 'outage' ? '' : 'in HTTP/1 '}to an external node`;
		const message = `\`${effect}\` cannot hit call ${fault.at.occurrence} at "${describeFaultPoint(fault.at)}" on ${this.#id}: it is not a request ${reason}`;
		this.#environment.abort(new RuntimeError('fault-not-injected', message));
	}

	#errorAmong(due: readonly WaitingFault[], { errors }: ProgramCall): InjectedError | undefined {
		const waiting = due.find(({ fault }) => fault.kind === 'syscall-error');
		if (waiting?.fault.kind !== 'syscall-error') return undefined;
		const { error, at } = waiting.fault;
		this.armed.take(waiting);
		if (errors.includes(error)) {
			this.#environment.inject(waiting);
			return error;
		}
		const possible = errors.length === 0 ? 'It cannot fail' : `It can fail with ${errors.join(', ')}`;
		const message = `Linux cannot return ${error} for call ${at.occurrence} at "${describeFaultPoint(at)}" on ${this.#id}. ${possible}`;
		this.#environment.abort(new RuntimeError('fault-not-injected', message));
		return undefined;
	}

	#show(
		faultPoint: FaultPoint,
		occurrence: number,
		{ errors, client, outgoing }: ProgramCall,
		site: CallSite,
		result: SyscallResult,
	): void {
		const { observer, diskOf, ownersOf, runTime, now } = this.#environment;
		if (observer === undefined) return;
		const disk = (): SimulatedDisk => {
			site.scanMappings();
			return diskOf(this.#id);
		};
		let owners: CrashState['owners'];
		observer.visit({
			node: this.#id,
			faultPoint,
			occurrence,
			time: runTime(),
			uptime: now(),
			...(client !== undefined && { client }),
			...(outgoing && { connectionEffects: outgoing.effective }),
			errors,
			arguments: site.arguments,
			result: () => result,
			capture: site.capture,
			stack: () => site.stack(),
			outcomes: () => disk().outcomes(),
			stateAfter: (crash) => {
				owners ??= ownersOf(this.#id);
				return disk().stateAfter(crash, owners);
			},
		});
	}

	#answer(client: ClientId): ProgramCall {
		return { call: 'answer', target: this.#environment.operationOf(client) ?? 'none', errors: [], client };
	}

	/** Only the names of other nodes and of their roles count. */
	#query(name: string | undefined): ProgramCall | undefined {
		const isPeer = (node: NodeId): boolean => node !== this.#id && [node, node.replace(/-\d+$/, '')].includes(name!);
		return this.#environment.nodes.some(isPeer) ? { ...this.#request(`DNS ${name}`), outgoing: dnsQuery } : undefined;
	}

	#request(target: string): ProgramCall {
		if (this.#requests.size < requestTargetsMax) this.#requests.add(target);
		return { call: 'request', target: this.#requests.has(target) ? target : '*', errors: [] };
	}
}

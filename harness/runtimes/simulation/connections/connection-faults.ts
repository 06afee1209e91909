import {
	type ClientId,
	type ConnectionEffect,
	type ConnectionFault,
	type ConnectionFaultKind,
	isDnsKind,
	type MessageBody,
	type NodeId,
	needsPeer,
	type Random,
} from '../../../model/index.ts';
import { isClient } from '../../../model/node/message.ts';
import type { CallerReaction } from '../../cluster.ts';
import type { RequestHit } from '../../fault-point-observer.ts';
import { isPacket, type Packet } from '../os/network/packet.ts';
import type { OutgoingRequest, SentBytes } from '../os/program-fault-points.ts';
import { CallerWatch } from './caller-watch.ts';
import { Flow, type InsertPacket } from './flow.ts';
import { type Treatment, treatmentOf } from './treatments.ts';

export interface ConnectionFaultsEnvironment {
	readonly externalNodes: readonly NodeId[];
	/** The nodes of roles with a standby. Only a failover connects to them as a client, and none of its commands may arrive late. */
	readonly managedNodes: readonly NodeId[];
	readonly random: Random;
	readonly insert: InsertPacket;
	onHit?(hit: Omit<RequestHit, 'time'>): void;
}

interface Tracked {
	readonly flow: Flow;
	aimed?: { readonly seq: number; readonly fault: ConnectionFault } | undefined;
}

interface Treated {
	readonly fault: ConnectionFault;
	readonly treatment: Treatment;
	/** Set for a half-open connection. */
	readonly watch?: ServiceWatch;
}

const httpRequestLine = /^[A-Z]{3,7} \/\S*(?: HTTP\/1\.|$)/;
const needingAnswer: readonly ConnectionEffect[] = [
	'lost-answer',
	'half-open',
	'late-answer',
	'truncated-answer',
	'http-500',
];
const dnsEffects: readonly ConnectionEffect[] = ['dns-error', 'dns-slow'];

/** A query of the name server. A fault that is aimed at it hits all queries of its node until it is healed. */
export const dnsQuery: OutgoingRequest = { possible: dnsEffects, effective: () => dnsEffects, aim() {} };

/**
 * Injects the faults of TCP connections, as a proxy between all machines would. It sees each packet when it arrives, and
 * changes nothing while no fault has chosen a request.
 */
export class ConnectionFaults {
	readonly #environment: ConnectionFaultsEnvironment;
	/** By the addresses of the client and the server. */
	readonly #tracked = new Map<string, Tracked>();
	readonly #treated = new Map<Flow, Treated>();
	/** The faults that are not healed, and whether each has chosen a request. */
	readonly #active = new Map<ConnectionFault, boolean>();
	/** The DNS queries that a fault holds back. */
	readonly #heldQueries = new Map<ConnectionFault, (() => void)[]>();
	readonly #hasHit = new Map<ConnectionFaultKind, boolean>();
	readonly #callers = new Map<ConnectionFault, CallerWatch>();

	constructor(environment: ConnectionFaultsEnvironment) {
		this.#environment = environment;
	}

	/** The kinds that were injected, but have never changed what a program received. */
	get withoutEffect(): readonly ConnectionFaultKind[] {
		return [...this.#hasHit].filter(([, hasHit]) => !hasHit).map(([kind]) => kind);
	}

	inject(fault: ConnectionFault): void {
		this.#active.set(fault, false);
		this.#hasHit.set(fault.kind, this.#hasHit.get(fault.kind) === true);
	}

	/** See `Cluster`. */
	watchCaller(fault: ConnectionFault, hear: (reaction: CallerReaction) => void): void {
		this.#callers.set(fault, new CallerWatch(hear));
	}

	/** A triggered fault still waits for the answer to its request, unless it is to delay a message until now. */
	heal(fault: ConnectionFault): void {
		this.#active.delete(fault);
		this.#callers.delete(fault);
		const endsNow = fault.at === undefined || fault.kind.startsWith('connection-late-');
		for (const [flow, treated] of this.#treated)
			if (endsNow && treated.fault === fault && treated.watch === undefined) this.#release(flow, treated);
		this.#releaseHalfOpen();
		for (const retry of this.#heldQueries.get(fault) ?? []) retry();
		this.#heldQueries.delete(fault);
	}

	/** Decides when the name server of a node answers a query for another node, and whether with an error. */
	resolve(node: NodeId, respond: (fails: boolean) => void): void {
		const fault = [...this.#active.keys()].find(({ kind, nodes }) => isDnsKind(kind) && nodes.includes(node));
		if (fault !== undefined) this.#hasHit.set(fault.kind, true);
		if (fault?.kind !== 'dns-slow') respond(fault !== undefined);
		else this.#heldQueries.set(fault, [...(this.#heldQueries.get(fault) ?? []), () => this.resolve(node, respond)]);
	}

	began(client: ClientId, f: string): void {
		for (const { watch } of this.#treated.values()) watch?.began(client, f);
	}

	ended(client: ClientId, isOk: boolean): void {
		for (const { watch } of this.#treated.values()) watch?.ended(client, isOk);
		this.#releaseHalfOpen();
	}

	/** Returns undefined if the writer has accepted the connection, so that its bytes are an answer. */
	requestOf({ from, to, seq }: SentBytes, start: string): OutgoingRequest | undefined {
		const tracked = this.#tracked.get(`${from} ${to}`);
		if (tracked === undefined) return undefined;
		const { flow } = tracked;
		const http = this.#canGetHttpError(flow, seq, start) ? (['http-500', 'http-503', 'http-429'] as const) : [];
		const outage = this.#isExternal(flow) ? (['outage'] as const) : [];
		const possible = [
			...(['lost-answer', ...http, 'reset', 'truncated-answer', 'late-request', ...outage] as const),
			...(['split', 'late-answer', 'half-open', 'truncated-request'] as const),
		];
		return {
			possible,
			effective: () => possible.filter((effect) => flow.answeredUpTo > seq || !needingAnswer.includes(effect)),
			aim(fault) {
				tracked.aimed = { seq, fault };
			},
		};
	}

	/** Returns whether a message that has crossed the network is delivered. */
	passes(src: string, dest: string, packet: MessageBody): boolean {
		if (!isPacket(packet) || packet.kind === 'datagram' || packet.kind === 'unreachable') return true;
		const tracked = this.#track(src, dest, packet);
		if (tracked === undefined) return true;
		const { flow } = tracked;
		if (flow.senderOf(packet) === 'client') for (const caller of this.#callers.values()) caller.onPacket(flow, packet);
		const isNewData = flow.isNewData(packet);
		const fault = isNewData && flow.senderOf(packet) === 'client' ? this.#choose(tracked, packet) : undefined;
		flow.note(packet);
		if (fault !== undefined) this.#treat(flow, fault, packet);
		const isPassed = this.#treated.get(flow)?.treatment.passes(packet, isNewData) ?? true;
		if (isPassed && flow.client.hasClosed && flow.server.hasClosed && !this.#treated.has(flow)) this.#forget(flow);
		return isPassed;
	}

	#track(src: string, dest: string, packet: Packet): Tracked | undefined {
		const key = `${packet.from} ${packet.to}`;
		const known = this.#tracked.get(key) ?? this.#tracked.get(`${packet.to} ${packet.from}`);
		if (packet.kind !== 'syn' || known?.flow.firstSeq === packet.seq) return known;
		if (known !== undefined) this.#forget(known.flow);
		const tracked = { flow: new Flow(src, dest, packet, this.#environment.insert) };
		this.#tracked.set(key, tracked);
		return tracked;
	}

	#forget(flow: Flow): void {
		this.#tracked.delete(`${flow.client.address} ${flow.server.address}`);
		this.#treated.delete(flow);
	}

	#choose(tracked: Tracked, request: Packet): ConnectionFault | undefined {
		const { flow, aimed } = tracked;
		if (aimed !== undefined && request.seq >= aimed.seq) {
			tracked.aimed = undefined;
			return aimed.fault;
		}
		if (this.#treated.has(flow)) return undefined;
		for (const [fault, hasChosen] of this.#active) {
			if (!this.#mayHit(fault, flow, request) || (hasChosen && !this.#environment.random.chance(fault.probability)))
				continue;
			this.#active.set(fault, true);
			return fault;
		}
		return undefined;
	}

	#mayHit({ kind, nodes, at }: ConnectionFault, flow: Flow, request: Packet): boolean {
		const client = flow.client.machine;
		const server = flow.server.machine;
		if (isDnsKind(kind) || !(nodes.includes(client) || nodes.includes(server))) return false;
		if (isClient(client) && this.#environment.managedNodes.includes(server)) return false;
		if (kind === 'connection-outage') return this.#isExternal(flow) && !isClient(client);
		if (at !== undefined || (needsPeer(kind) && isClient(client))) return false;
		return kind !== 'connection-http-error' || this.#canGetHttpError(flow, request.seq, startOf(request));
	}

	#isExternal({ server }: Flow): boolean {
		return this.#environment.externalNodes.includes(server.machine);
	}

	/** With a pipelined request, the client would take the error for the answer to an earlier one. */
	#canGetHttpError(flow: Flow, seq: number, start: string): boolean {
		return this.#isExternal(flow) && flow.answeredUpTo >= seq && httpRequestLine.test(start);
	}

	#treat(flow: Flow, fault: ConnectionFault, request: Packet): void {
		this.#callers.get(fault)?.onHit(flow, request);
		let isReported = false;
		const hit = (next?: Treatment): void => {
			if (!isReported) this.#environment.onHit?.(hitOf(flow, fault, request));
			isReported = true;
			this.#hasHit.set(fault.kind, true);
			if (next === undefined) this.#treated.delete(flow);
			else this.#treated.set(flow, { fault, treatment: next, ...(next.isHalfOpen && { watch: new ServiceWatch() }) });
		};
		const isHttp = this.#canGetHttpError(flow, request.seq, startOf(request));
		const treatment = treatmentOf(fault, request, { flow, random: this.#environment.random, isHttp, hit });
		this.#treated.set(flow, { fault, treatment });
	}

	/**
	 * A half-open connection outlasts its fault while clients are not served, which shows a missing timeout as an outage. If it
	 * only blocks background work, it is reset: a checker cannot know how long the program's timeouts are.
	 */
	#releaseHalfOpen(): void {
		for (const [flow, treated] of this.#treated)
			if (treated.watch?.isServing && !this.#active.has(treated.fault)) this.#release(flow, treated);
	}

	#release(flow: Flow, { treatment }: Treated): void {
		if (treatment.release === undefined) return;
		this.#treated.delete(flow);
		treatment.release();
	}
}

function startOf({ text, base64 = '' }: Packet): string {
	return text ?? atob(base64);
}

function hitOf({ client, server }: Flow, fault: ConnectionFault, packet: Packet): Omit<RequestHit, 'time'> {
	const request = httpRequestLine.exec(startOf(packet))?.[0].replace(/ HTTP\/1\.$/, '');
	return { fault, from: client.machine, to: server.machine, request };
}

const successesMin = 4;

/** Tells whether a system serves its clients, from the operations that begin after the watch was created. */
class ServiceWatch {
	readonly #pending = new Map<ClientId, string>();
	/** Whether each kind of operation that has begun has succeeded. */
	readonly #kinds = new Map<string, boolean>();
	#successes = 0;

	/** Whether a few operations have succeeded, and one of each kind that was tried. */
	get isServing(): boolean {
		return this.#successes >= successesMin && [...this.#kinds.values()].every(Boolean);
	}

	began(client: ClientId, f: string): void {
		this.#pending.set(client, f);
		if (!this.#kinds.has(f)) this.#kinds.set(f, false);
	}

	ended(client: ClientId, isOk: boolean): void {
		const f = this.#pending.get(client);
		this.#pending.delete(client);
		if (f === undefined || !isOk) return;
		this.#kinds.set(f, true);
		this.#successes++;
	}
}

import type {
	ClientId,
	ConnectionEffect,
	ConnectionFault,
	ConnectionFaultKind,
	MessageBody,
	NodeId,
	Random,
} from '../../../model/index.ts';
import type { RequestHit } from '../../place-observer.ts';
import { isPacket, type Packet } from '../os/network/packet.ts';
import type { OutgoingRequest, SentBytes } from '../os/program-places.ts';
import { Flow, type InsertPacket } from './flow.ts';
import { ServiceWatch } from './service-watch.ts';
import { type Treatment, treatmentOf } from './treatments.ts';

export interface ConnectionFaultsEnvironment {
	readonly externalNodes: readonly NodeId[];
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
const needingAnswer: readonly ConnectionEffect[] = ['lost-answer', 'half-open', 'late-answer', 'http-500'];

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
	readonly #hasHit = new Map<ConnectionFaultKind, boolean>();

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

	/** A fault at a place still waits for the answer to its request, unless it is to delay that answer until now. */
	heal(fault: ConnectionFault): void {
		this.#active.delete(fault);
		const endsNow = fault.at === undefined || fault.kind === 'connection-late-answer';
		for (const [flow, treated] of this.#treated)
			if (endsNow && treated.fault === fault && treated.watch === undefined) this.#release(flow, treated);
		this.#releaseHalfOpen();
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
		const possible = ['lost-answer', ...http, 'reset', 'split', 'late-answer', 'half-open'] as const;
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

	#mayHit({ kind, nodes, at }: ConnectionFault, flow: Flow, { seq, text, base64 = '' }: Packet): boolean {
		if (at !== undefined || !(nodes.includes(flow.client.machine) || nodes.includes(flow.server.machine))) return false;
		return kind !== 'connection-http-error' || this.#canGetHttpError(flow, seq, text ?? atob(base64));
	}

	/** With a pipelined request, the client would take the error for the answer to an earlier one. */
	#canGetHttpError({ server, answeredUpTo }: Flow, seq: number, start: string): boolean {
		return (
			this.#environment.externalNodes.includes(server.machine) && answeredUpTo >= seq && httpRequestLine.test(start)
		);
	}

	#treat(flow: Flow, fault: ConnectionFault, request: Packet): void {
		let isReported = false;
		const hit = (next?: Treatment): void => {
			if (!isReported) this.#environment.onHit?.(hitOf(flow, fault, request));
			isReported = true;
			this.#hasHit.set(fault.kind, true);
			if (next === undefined) this.#treated.delete(flow);
			else this.#treated.set(flow, { fault, treatment: next, ...(next.isHalfOpen && { watch: new ServiceWatch() }) });
		};
		const treatment = treatmentOf(fault, request, { flow, random: this.#environment.random, hit });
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

function hitOf(
	{ client, server }: Flow,
	fault: ConnectionFault,
	{ text, base64 = '' }: Packet,
): Omit<RequestHit, 'time'> {
	const request = httpRequestLine.exec(text ?? atob(base64))?.[0].replace(/ HTTP\/1\.$/, '');
	return { fault, from: client.machine, to: server.machine, request };
}

import type { Delays, Link, Message, MessageBody, NodeId, Random } from '../../../model/index.ts';
import type { ClusterObserver } from '../../cluster.ts';
import { healthyLink, type LinkCondition } from '../../conditions.ts';
import { drawNanos } from '../../shared/distribution.ts';
import { byteLength, LinkQueue } from '../../shared/link-queue.ts';
import type { Draws } from '../engine/draws.ts';
import { FunctionTask, type Task } from '../engine/event-queue.ts';
import type { SimulationOptions } from '../engine/options.ts';
import { isPacket, refusalOf } from '../os/network/packet.ts';
import { copyOf } from '../trace/data-recorder.ts';
import type { Trace } from '../trace/trace.ts';
import type { TraceLabel } from '../trace/trace-label.ts';
import type { LinkDelays } from './delay-environment.ts';
import { linkDelays } from './delays.ts';

export interface NetworkEnvironment {
	readonly options: SimulationOptions;
	/** Delays set by the run. Default: those of the options. */
	readonly delays: Delays | undefined;
	readonly draws: Draws;
	/** The names of the nodes, in order. */
	readonly nodes: readonly NodeId[];
	readonly trace: Trace;
	/** The observer of messages, if any. */
	observer(): ClusterObserver | undefined;
	/** Decides whether a message that has crossed its link is delivered. Default: all are. */
	readonly passes?: ((src: string, dest: string, body: MessageBody) => boolean) | undefined;
	now(): number;
	schedule(time: number, task: Task): void;
}

/** Receives a message. A node that is down has no receiver. A paused one keeps the message for later. */
export type Receiver = (message: Message) => void;

/**
 * The network: a datagram service between names. The delay of each message is drawn for its link and its time, so no
 * message affects another.
 */
export class SimulatedNetwork {
	readonly #environment: NetworkEnvironment;
	readonly #receivers = new Map<string, Receiver>();
	readonly #links = new Map<string, Map<string, LinkState>>();
	readonly #delays: LinkDelays;
	#messageNumber = 0;

	constructor(environment: NetworkEnvironment) {
		this.#environment = environment;
		this.#delays = linkDelays(environment);
	}

	attach(name: string, receiver: Receiver): void {
		this.#receivers.set(name, receiver);
	}

	detach(name: string): void {
		this.#receivers.delete(name);
	}

	setCondition(link: Link, condition: LinkCondition): void {
		const { trace } = this.#environment;
		trace.record(this.#environment.now(), trace.label('link', link.from, link.to), condition);
		this.#link(link.from, link.to).condition = condition;
	}

	/** No later message of this sender overtakes those that are in flight now. */
	deliverFirst(src: string): void {
		for (const link of this.#links.get(src)?.values() ?? []) link.firstAllowed = link.lastArrival + 1;
	}

	/** The number of messages that these nodes have sent to each other. */
	countBetween(names: readonly string[]): number {
		const links = names.flatMap((from) => names.map((to) => this.#links.get(from)?.get(to)));
		return links.reduce((total, link) => total + (link?.messages ?? 0), 0);
	}

	send(src: string, dest: string, body: MessageBody): void {
		const { trace } = this.#environment;
		const number = this.#messageNumber++;
		const link = this.#link(src, dest);
		link.messages++;
		const sent = trace.recordSending(this.#environment.now(), link.sent, body);
		this.#environment.observer()?.message('sent', src, dest, body.type);
		const { condition } = link;
		if (condition !== healthyLink) {
			if (condition.cut || link.random.chance(condition.lossProbability)) {
				trace.recordMessage(this.#environment.now(), link.dropped, number, sent.type);
				const refusal = condition.cut === 'rejects' && isPacket(sent) ? refusalOf(sent) : undefined;
				if (refusal !== undefined) this.insert(dest, src, refusal, link.delay());
				return;
			}
			if (link.random.chance(condition.duplicateProbability)) {
				this.#transmit(link, number, copyOf(sent));
			}
		}
		this.#transmit(link, number, sent);
	}

	/** Delivers a message in the name of `src`, after a delay in nanoseconds. No fault affects it. */
	insert(src: string, dest: string, body: MessageBody, delay: number): void {
		const { trace, now, schedule } = this.#environment;
		const number = this.#messageNumber++;
		const link = this.#link(src, dest);
		const sent = trace.recordSending(now(), link.sent, body);
		schedule(now() + delay, new FunctionTask(() => this.#deliver(link, number, sent, true)));
	}

	#transmit(link: LinkState, number: number, body: MessageBody): void {
		const delay = link.delay();
		const { condition } = link;
		const extra = condition === healthyLink ? 0 : this.#extraNanos(link, condition, body);
		if (extra === undefined) {
			this.#environment.trace.recordMessage(this.#environment.now(), link.dropped, number, body.type);
			return;
		}
		const arrival = Math.max(this.#environment.now() + delay + extra, link.firstAllowed);
		if (arrival > link.lastArrival) link.lastArrival = arrival;
		this.#environment.schedule(arrival, new InFlightMessage(this, link, number, body));
	}

	/** The additional delay of a message on a faulty link; undefined if the queue is full. */
	#extraNanos(link: LinkState, condition: LinkCondition, body: MessageBody): number | undefined {
		let extra = 0;
		for (const delay of condition.delays) extra += drawNanos(delay, link.random);
		if (condition.reorderProbability > 0 && link.random.chance(condition.reorderProbability)) {
			extra += Math.round(condition.reorderHoldMs * 1e6);
		}
		if (condition.bytesPerSecond === null) return extra;
		const queued = link.queue.pass(this.#environment.now(), byteLength(body), condition.bytesPerSecond);
		return queued === undefined ? undefined : extra + queued;
	}

	arrive(link: LinkState, number: number, body: MessageBody): void {
		// A cut also drops the messages in flight.
		const passes = !link.condition.cut && (this.#environment.passes?.(link.src, link.dest, body) ?? true);
		this.#deliver(link, number, body, passes);
	}

	#deliver(link: LinkState, number: number, body: MessageBody, passes: boolean): void {
		const { trace } = this.#environment;
		const { src, dest } = link;
		const receiver = this.#receivers.get(dest);
		const lost = !passes || receiver === undefined;
		const now = this.#environment.now();
		trace.recordMessage(now, lost ? link.dropped : link.delivered, number, body.type);
		if (lost) return;
		this.#environment.observer()?.message('arrives', src, dest, body.type);
		receiver({ src, dest, body });
	}

	#link(from: string, to: string): LinkState {
		let links = this.#links.get(from);
		if (links === undefined) {
			links = new Map();
			this.#links.set(from, links);
		}
		let link = links.get(to);
		if (link === undefined) {
			const { draws, trace } = this.#environment;
			const random = draws.random(`link:${from}>${to}`);
			link = {
				src: from,
				dest: to,
				condition: healthyLink,
				messages: 0,
				lastArrival: 0,
				firstAllowed: 0,
				queue: new LinkQueue(),
				delay: this.#delays(from, to, random),
				random,
				sent: trace.label('send', from, to),
				delivered: trace.label('deliver', to, from),
				dropped: trace.label('drop', to, from),
			};
			links.set(to, link);
		}
		return link;
	}
}

class InFlightMessage implements Task {
	readonly isOff = false;
	readonly #network: SimulatedNetwork;
	readonly #link: LinkState;
	readonly #number: number;
	readonly #body: MessageBody;

	constructor(network: SimulatedNetwork, link: LinkState, number: number, body: MessageBody) {
		this.#network = network;
		this.#link = link;
		this.#number = number;
		this.#body = body;
	}

	run(): void {
		this.#network.arrive(this.#link, this.#number, this.#body);
	}
}

interface LinkState {
	readonly src: string;
	readonly dest: string;
	condition: LinkCondition;
	/** The number of sent messages. */
	messages: number;
	/** When the last of the sent messages arrives. */
	lastArrival: number;
	/** No new message arrives before this time. */
	firstAllowed: number;
	readonly queue: LinkQueue;
	readonly random: Random;
	/** The delay in nanoseconds of a message that is sent now, without faults. */
	readonly delay: () => number;
	readonly sent: TraceLabel;
	readonly delivered: TraceLabel;
	readonly dropped: TraceLabel;
}

import type { ClientId, CreateNode, MessageBody, NodeId, ReachedCall } from '../../../model/index.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { type FaultPointsEnvironment, NodeFaultPoints } from './node-fault-points.ts';

/** Learns from the controller what clients are doing. It names answers, and tells when a node has recovered. */
export interface ClientOperations {
	/** @param f the function of the operation */
	began(client: ClientId, f: string): void;
	ended(client: ClientId, isOk: boolean): void;
}

/** The fault points of all nodes that run a Linux program. */
export class ClusterFaultPoints implements ClientOperations {
	readonly #environment: Omit<FaultPointsEnvironment, 'operationOf'>;
	readonly #nodes: ReadonlyMap<NodeId, NodeFaultPoints>;
	readonly #pending = new Map<ClientId, string>();

	constructor(environment: Omit<FaultPointsEnvironment, 'operationOf'>) {
		this.#environment = environment;
		const operationOf = (client: ClientId): string | undefined => this.#pending.get(client);
		this.#nodes = new Map(
			environment.nodes.map((id) => [id, new NodeFaultPoints(id, { ...environment, operationOf })]),
		);
	}

	of(node: NodeId): NodeFaultPoints {
		const faultPoints = this.#nodes.get(node);
		if (faultPoints === undefined) throw new RuntimeError('fault-not-injected', `There is no node \`${node}\``);
		return faultPoints;
	}

	get reached(): readonly string[] {
		return [...new Set([...this.#nodes.values()].flatMap(({ reached }) => reached))];
	}

	/** See `Cluster.hearCalls`. */
	hearCalls(hear: (call: ReachedCall) => void): () => void {
		for (const { listeners } of this.#nodes.values()) listeners.add(hear);
		return () => {
			for (const { listeners } of this.#nodes.values()) listeners.delete(hear);
		};
	}

	/** Adds its fault points to the context of each node: see `HasFaultPoints`. */
	attach(createNode: CreateNode): CreateNode {
		return (context) => {
			// The twin of a traitor has the node's name, but another disk.
			if (context.storage !== this.#environment.diskOf(context.id)) return createNode(context);
			const faultPoints = this.of(context.id);
			faultPoints.defer = (task) => context.setTimer('slow call', 0, task);
			const send = (dest: string, body: MessageBody): void => {
				faultPoints.sent(dest, body);
				context.send(dest, body);
			};
			const log = (line: string): void => {
				faultPoints.logged(line);
				context.log(line);
			};
			const withFaultPoints = { ...context, faultPoints, send, log };
			return createNode(withFaultPoints);
		};
	}

	began(client: ClientId, f: string): void {
		this.#pending.set(client, f);
		this.#environment.connections?.began(client, f);
	}

	ended(client: ClientId, isOk: boolean): void {
		this.#pending.delete(client);
		this.#environment.connections?.ended(client, isOk);
		const now = this.#environment.now();
		for (const { phases } of this.#nodes.values()) phases.operationEnded(client, isOk, now);
	}
}

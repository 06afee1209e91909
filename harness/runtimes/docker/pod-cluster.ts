import type { NodeId } from '../../model/index.ts';
import type { Deployment } from '../deployment.ts';
import { diedEngine, type Engine } from '../shared/docker-engine/engine.ts';
import { logNotWritten } from '../shared/real-time/node-errors.ts';
import { NodeLog } from '../shared/real-time/node-log.ts';
import { createNetwork, type PodNetwork } from './bridge-network.ts';
import { watchEngine } from './engine-watch.ts';
import { Pod, type PodOptions } from './pod.ts';
import { PrivilegedSidecar } from './privileged-sidecar.ts';
import { removeAfter } from './removal.ts';

export interface PodClusterOptions {
	readonly engine: Engine;
	readonly deployment: Pick<Deployment, 'runId' | 'nodes' | 'seed' | 'directory'>;
	/** The image for sidecars and the privileged sidecar. It has `node`, `nft` and `tc`. */
	readonly sidecarImage: string;
	/** The sidecars' agent, as an archive. */
	readonly agentFiles: Buffer;
	/** Whether its nodes are containers that Faultline did not start. */
	readonly isAttached?: boolean;
	/** The test cannot continue. */
	readonly failed: (error: Error) => void;
}

/** The common part of all runs in containers: pods on their own network, the privileged sidecar, logs, and cleanup. */
export class PodCluster {
	readonly privileged: PrivilegedSidecar;
	/** By node. Complete once the network exists. */
	readonly addresses: ReadonlyMap<NodeId, string>;
	readonly #addresses = new Map<NodeId, string>();
	readonly #options: PodClusterOptions;
	readonly #logs: ReadonlyMap<NodeId, NodeLog>;
	readonly #endWatch: () => void;
	#creating: Promise<unknown> = Promise.resolve();
	#isDisposing = false;

	constructor(options: PodClusterOptions) {
		const { engine, deployment, sidecarImage, agentFiles, isAttached = false, failed } = options;
		const { runId, nodes } = deployment;
		this.#options = options;
		this.addresses = this.#addresses;
		this.#logs = new Map(
			nodes.map((id) => [id, new NodeLog(id, deployment, (error) => failed(logNotWritten(id, error)))]),
		);
		this.privileged = new PrivilegedSidecar({
			engine,
			runId,
			image: sidecarImage,
			files: agentFiles,
			entersNetworks: isAttached,
		});
		this.#endWatch = watchEngine(engine, (error) => this.engineDied(error));
	}

	get isDisposing(): boolean {
		return this.#isDisposing;
	}

	/** Creates the network, then all nodes at once. */
	async create(createNode: (id: NodeId, network: PodNetwork) => Promise<void>): Promise<void> {
		const { engine, deployment } = this.#options;
		const creatingNetwork = createNetwork(engine, deployment.runId);
		this.#creating = creatingNetwork;
		const network = await creatingNetwork;
		for (const [index, id] of deployment.nodes.entries()) this.#addresses.set(id, network.addressOf(index));
		const created = deployment.nodes.map((id) => createNode(id, network));
		this.#creating = Promise.allSettled(created);
		await Promise.all(created);
	}

	createPod(
		id: NodeId,
		options: Pick<PodOptions, 'network' | 'node' | 'files' | 'traffic' | 'netem' | 'hasProxy' | 'hosts'>,
	): Promise<Pod> {
		const { engine, deployment, sidecarImage, agentFiles } = this.#options;
		const { runId, nodes, seed } = deployment;
		const peers = nodes.filter((other) => other !== id).map((other) => this.addressOf(other));
		return Pod.create({
			...options,
			engine,
			runId,
			id,
			address: this.addressOf(id),
			sidecarImage,
			agentFiles,
			seed,
			peers,
		});
	}

	addressOf(id: NodeId): string {
		return found(this.#addresses, id);
	}

	log(id: NodeId): NodeLog {
		return found(this.#logs, id);
	}

	engineDied(cause: unknown): void {
		if (!this.#isDisposing) this.#options.failed(diedEngine(cause));
	}

	/**
	 * Removes everything that belongs to the run.
	 *
	 * @param abandon called first: whatever happens to the nodes from now on is expected
	 */
	async dispose(abandon: () => void): Promise<void> {
		this.#isDisposing = true;
		this.#endWatch();
		abandon();
		await this.privileged.close();
		try {
			await removeAfter(this.#creating, this.#options.engine, this.#options.deployment.runId);
		} finally {
			await Promise.all([...this.#logs.values()].map((log) => log.close()));
		}
	}
}

/** Looks up a node in a map. Throws an error that lists the nodes if it is missing. */
export function found<T>(byNode: ReadonlyMap<NodeId, T>, id: NodeId): T {
	const value = byNode.get(id);
	if (value !== undefined) return value;
	throw new Error(`Expected one of the nodes ${[...byNode.keys()].join(', ')}, got ${id}`);
}

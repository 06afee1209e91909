import { PassThrough } from 'node:stream';
import type { Container, ContainerCreateOptions } from 'dockerode';
import type { NodeId } from '../../model/index.ts';
import type { LinkCondition } from '../conditions.ts';
import { type Engine, labelsOf, nameOf } from '../shared/docker-engine/engine.ts';
import { delayTables, egressRemoval, egressScript } from '../shared/linux-network/egress.ts';
import {
	firewallScript,
	type LinkTraffic,
	nodePort,
	proxyPort,
	redirectScript,
} from '../shared/linux-network/firewall.ts';
import { onLines } from '../shared/node-runner/lines.ts';
import { AgentClient, agentConfig, readSockets } from './agent-client.ts';
import type { PodNetwork } from './bridge-network.ts';
import { cpuMsOf, killContainer, pauseContainer, pidOf } from './container-control.ts';

export interface PodOptions {
	readonly engine: Engine;
	readonly runId: string;
	readonly id: NodeId;
	readonly address: string;
	readonly network: PodNetwork;
	/** Has `node`, `nft` and `tc`. */
	readonly sidecarImage: string;
	/** The node's container, without its name, labels and network. */
	readonly node: ContainerCreateOptions;
	/** Files of the node, as an archive to unpack at its root. */
	readonly files?: Buffer;
	/** The traffic that the faults of a link affect. Default: `messages`. */
	readonly traffic?: LinkTraffic;
	/** The agent of the sidecar, as an archive. */
	readonly agentFiles: Buffer;
	/** A string of decimal digits. */
	readonly seed: string;
	/** Whether netem delays outgoing messages. Without netem, the proxy of the receiver's pod does. */
	readonly netem: boolean;
	/** Whether peers reach the node through a proxy. */
	readonly hasProxy: boolean;
	/** Entries of its `/etc/hosts`, as `name:address`. */
	readonly hosts?: readonly string[];
	/** The addresses of the other pods. */
	readonly peers: readonly string[];
}

/**
 * Two containers that share one network namespace.
 *
 * The *sidecar* owns the namespace. Its agent injects network faults, with NET_ADMIN as its only capability. The *node* cannot
 * change its network. If the node owned the namespace, a restart after a crash would create a new one and silently heal every
 * cut.
 */
export class Pod {
	readonly #options: PodOptions;
	readonly #sidecar: AgentClient;
	readonly #node: Container;
	#isShaping = false;

	private constructor(options: PodOptions, sidecar: AgentClient, node: Container) {
		this.#options = options;
		this.#sidecar = sidecar;
		this.#node = node;
	}

	/** Creates both containers and starts the sidecar. The node can then be started. */
	static async create(options: PodOptions): Promise<Pod> {
		const container = await createSidecar(options);
		await container.putArchive(options.agentFiles, { path: '/' });
		const sidecar = await AgentClient.start(options.engine, container, nameOf(options.runId, options.id, 'sidecar'));
		if (options.hasProxy) await sidecar.run(['nft', redirectScript(options.peers)]);
		const node = await createNode(options, container);
		if (options.files !== undefined) await node.putArchive(options.files, { path: '/' });
		return new Pod(options, sidecar, node);
	}

	/** Starts the node. `death` resolves with the exit code after `onLine` has received the whole output. */
	async startNode(onLine: (line: string) => void): Promise<{ readonly death: Promise<number> }> {
		const output = await this.#attach(onLine);
		await this.#node.start();
		return { death: this.#awaitDeath(output) };
	}

	/** The host pid of the node's process; undefined if it is dead. */
	nodePid(): Promise<number | undefined> {
		return pidOf(this.#node);
	}

	/** The number of processes in the node's container. */
	async processCount(): Promise<number> {
		const { Processes: processes } = (await this.#node.top()) as { Processes: readonly unknown[] };
		return processes.length;
	}

	/** The node's TCP sockets: the contents of `/proc/net/tcp` and `/proc/net/tcp6`. */
	sockets(): Promise<readonly string[]> {
		return readSockets(this.#sidecar, 'self');
	}

	/** The CPU time of the node's processes since its start. */
	cpuMs(): Promise<number> {
		return cpuMsOf(this.#node);
	}

	killNode(): Promise<void> {
		return killContainer(this.#node);
	}

	terminateNode(): Promise<void> {
		return killContainer(this.#node, 'SIGTERM');
	}

	pauseNode(): Promise<void> {
		return pauseContainer(this.#node);
	}

	async resumeNode(): Promise<void> {
		await this.#node.unpause();
	}

	/**
	 * Sets the conditions of incoming links: cuts, loss, and the faults of the proxy.
	 *
	 * @param senders by address
	 */
	async setIngress(senders: ReadonlyMap<string, LinkCondition>): Promise<void> {
		await this.#setProxy(senders);
		await this.#sidecar.run(['nft', firewallScript(senders, this.#options.traffic)]);
	}

	async #setProxy(senders: ReadonlyMap<string, LinkCondition>): Promise<void> {
		const { netem, hasProxy } = this.#options;
		const peers = [...senders].map(
			([address, condition]) => [address, netem ? { ...condition, delays: [] } : condition] as const,
		);
		if (hasProxy) await this.#sidecar.request({ kind: 'links', peers });
		else if (peers.some(([, condition]) => needsProxy(condition))) {
			throw new Error('a proxy applies this fault, and exists only if the run has announced it (`Deployment.faults`)');
		}
	}

	/**
	 * Sets the conditions of outgoing links: bandwidth and, with netem, delays.
	 *
	 * @param receivers by address
	 */
	async setEgress(receivers: ReadonlyMap<string, LinkCondition>): Promise<void> {
		const { netem, traffic } = this.#options;
		const script = egressScript(receivers, netem, traffic);
		const before = this.#isShaping ? [egressRemoval] : [];
		if (before.length + script.length === 0) return;
		const tables = netem ? delayTables(receivers) : new Map<string, string>();
		for (const [name, text] of tables) {
			await this.#sidecar.request({ kind: 'write', path: `${tablesFolder}/${name}.dist`, text });
		}
		await this.#sidecar.run(['tc', '-batch', '-'], [...before, ...script].join('\n'));
		this.#isShaping = script.length > 0;
	}

	/** Resolves after attaching. `ended` resolves when the output has ended. */
	async #attach(onLine: (line: string) => void): Promise<{ readonly ended: Promise<void> }> {
		const stream = await this.#node.attach({ stream: true, stdout: true, stderr: true });
		const output = new PassThrough();
		const errors = new PassThrough();
		this.#options.engine.modem.demuxStream(stream, output, errors);
		onLines(output, onLine);
		onLines(errors, onLine);
		const ended = new Promise<void>((resolve) => {
			stream.on('end', resolve);
			stream.on('close', resolve);
			stream.on('error', () => resolve());
		});
		return { ended };
	}

	async #awaitDeath(output: { readonly ended: Promise<void> }): Promise<number> {
		const { StatusCode: exitCode } = (await this.#node.wait()) as { StatusCode: number };
		await output.ended;
		return exitCode;
	}
}

function needsProxy({ delays, duplicateProbability, reorderProbability }: LinkCondition): boolean {
	return delays.length > 0 || duplicateProbability > 0 || reorderProbability > 0;
}

/** The folder in which `tc` finds the distributions of delays. */
const tablesFolder = '/tmp';

function createSidecar(options: PodOptions): Promise<Container> {
	const { engine, runId, id, address, network, sidecarImage, hasProxy, seed, hosts = [] } = options;
	const proxy = hasProxy ? [`--proxy-port=${proxyPort}`, `--node-port=${nodePort}`] : [];
	return engine.createContainer({
		...agentConfig([`--seed=${seed}`, ...proxy]),
		name: nameOf(runId, id, 'sidecar'),
		Image: sidecarImage,
		Env: [`TC_LIB_DIR=${tablesFolder}`],
		Labels: labelsOf(runId),
		HostConfig: {
			NetworkMode: network.name,
			ExtraHosts: [...hosts],
			CapDrop: ['ALL'],
			CapAdd: ['NET_ADMIN'],
			SecurityOpt: ['no-new-privileges'],
		},
		NetworkingConfig: { EndpointsConfig: { [network.name]: { IPAMConfig: { IPv4Address: address } } } },
	});
}

function createNode({ engine, runId, id, node }: PodOptions, sidecar: Container): Promise<Container> {
	return engine.createContainer({
		...node,
		name: nameOf(runId, id),
		Labels: labelsOf(runId),
		HostConfig: {
			...node.HostConfig,
			NetworkMode: `container:${sidecar.id}`,
			LogConfig: { Type: 'json-file', Config: { 'max-size': '16m' } },
		},
	});
}

import type { ContainerCreateOptions } from 'dockerode';
import {
	type Address,
	type ClusterFaultKind,
	hostNamesOf,
	type Message,
	type NodeId,
	roleOf,
	type ServerContext,
	type ServerProgram,
	type Servers,
	serverOf,
} from '../../../model/index.ts';
import { realContext } from '../../clients/connections/real-context.ts';
import type { ServerImage } from '../../cluster.ts';
import type { ClockCondition, DiskCondition, Unsynced } from '../../conditions.ts';
import type { Deployment } from '../../deployment.ts';
import type { Engine } from '../../shared/docker-engine/engine.ts';
import { PodLinks } from '../../shared/linux-network/pod-links.ts';
import { hasNetem } from '../../shared/real-time/kernel-faults.ts';
import type { BackendEvents, LinkChange, NodeBackend } from '../../shared/real-time/node-backend.ts';
import { nodeExited, notAMessageReceiver } from '../../shared/real-time/node-errors.ts';
import { filesOf } from '../../shared/server-files.ts';
import { startInOrder } from '../../shared/servers/first-start.ts';
import { Inspector } from '../../shared/servers/inspector.ts';
import { readinessOf, untilReady } from '../../shared/servers/readiness.ts';
import { hasOwnDisk } from '../../shared/servers/server-faults.ts';
import { ServerNode } from '../../shared/servers/server-node.ts';
import type { PodNetwork } from '../bridge-network.ts';
import { Volume } from '../disks/volume.ts';
import { volumeMount } from '../disks/volume-mount.ts';
import type { Pod } from '../pod.ts';
import { found, PodCluster } from '../pod-cluster.ts';
import { ProgramClocks } from '../program-clocks.ts';
import { tar } from '../tar.ts';

/** Databases allocate logs in advance. A volume uses only the written part of its size on the host's disk. */
const volumeSize = '2G';

const diskFaults: readonly ClusterFaultKind[] = ['crash', 'disk-full', 'disk-slow'];

export interface DockerServerOptions {
	readonly engine: Engine;
	readonly deployment: Deployment;
	readonly program: Servers;
	readonly images: ReadonlyMap<ServerProgram, ServerImage>;
	/** The image of the containers that inject network and disk faults. */
	readonly sidecarImage: string;
	readonly agentFiles: Buffer;
	readonly readyTimeoutMs: number;
	readonly events: BackendEvents;
}

interface ServerPod {
	readonly pod: Pod;
	readonly node: ServerNode;
	readonly volume: Volume | undefined;
}

/** The servers of one run, each in a pod, and the network between them. */
export class ServerBackend implements NodeBackend {
	/** Absent if the roles have different images. */
	readonly image?: ServerImage;
	readonly #options: DockerServerOptions;
	readonly #cluster: PodCluster;
	readonly #pods = new Map<NodeId, ServerPod>();
	readonly #links: PodLinks;
	readonly #clocks: ProgramClocks;
	readonly #inspector: Inspector;
	/** Called if a server keeps exiting before it was ready. */
	readonly #unready = new Map<NodeId, (how: string) => void>();

	constructor(options: DockerServerOptions) {
		const { images, events } = options;
		this.#options = options;
		if (images.size === 1) this.image = [...images.values()][0]!;
		this.#cluster = new PodCluster({ ...options, failed: (error) => events.failed(error) });
		const { addresses, privileged } = this.#cluster;
		this.#links = new PodLinks({
			addresses,
			podOf: (node) => this.#pods.get(node)?.pod,
			// Only node runners accept this setting.
			sendSilenceTolerance() {},
		});
		this.#clocks = new ProgramClocks({ privileged, mayHavePrograms: true });
		this.#inspector = new Inspector(events);
	}

	async startAll(): Promise<void> {
		await this.#cluster.create((id, network) => this.#create(id, network));
		const { program, deployment } = this.#options;
		await startInOrder(program, deployment.nodes, (id) => this.#startFirst(id));
	}

	address(node: NodeId): Address {
		return { host: this.#cluster.addressOf(node), port: this.#serverOf(node).port };
	}

	/** Does not wait until the server is healthy: behind a partition, it may wait long for its peers. */
	async start(node: NodeId): Promise<void> {
		await this.#pod(node).node.start();
	}

	async interruptStart(): Promise<void> {}

	async kill(node: NodeId, unsynced?: Unsynced): Promise<void> {
		await this.#pod(node).node.kill();
		if (unsynced === undefined) return;
		this.#cluster.log(node).note('power failure');
		await this.#volume(node).failPower();
	}

	stop(node: NodeId): Promise<void> {
		return this.#pod(node).node.stop();
	}

	pause(node: NodeId): Promise<void> {
		return this.#pod(node).node.pause();
	}

	resume(node: NodeId): Promise<void> {
		return this.#pod(node).node.resume();
	}

	setLinks(to: NodeId, changes: readonly LinkChange[]): Promise<void> {
		return this.#links.set(to, changes);
	}

	setClock(node: NodeId, condition: ClockCondition): Promise<void> {
		return this.#clocks.set(node, this.#pod(node).pod, condition);
	}

	async setDisk(node: NodeId, condition: DiskCondition): Promise<void> {
		const { syncDelays } = await this.#volume(node).set(condition);
		if (syncDelays.length > 0) throw new Error('the cgroups of the host cannot throttle a disk');
	}

	/** Third-party servers use their own protocols, and receive no Faultline messages. */
	send(message: Message): void {
		this.#options.events.failed(notAMessageReceiver(message));
	}

	failedStarts(node: NodeId): number | undefined {
		return this.#pod(node).node.failedStarts;
	}

	logTail(node: NodeId, lines: number): readonly string[] {
		return this.#cluster.log(node).tail(lines);
	}

	dispose(): Promise<void> {
		return this.#cluster.dispose(() => {
			this.#inspector.close();
			for (const { node } of this.#pods.values()) node.abandon();
		});
	}

	async #create(id: NodeId, network: PodNetwork): Promise<void> {
		const { events } = this.#options;
		const volume = await this.#createVolume(id);
		const node = this.#containerOf(id, volume);
		const pod = await this.#cluster.createPod(id, {
			network,
			node,
			files: await this.#filesOf(id),
			traffic: 'everything',
			netem: hasNetem(),
			hasProxy: false,
			hosts: this.#hosts(),
		});
		const log = this.#cluster.log(id);
		const server = new ServerNode({
			id,
			pod,
			log,
			begun: async (pid) => {
				await volume?.started(pid);
				await this.#clocks.begun(id, pod, pid);
			},
			logged: (line) => events.logged(id, line),
			healthyFor: events.healthyFor,
			exited: (exit) => {
				volume?.stopped();
				events.exited(id, exit);
			},
			isReady: () => !this.#unready.has(id),
			gaveUp: (how) => {
				const unready = this.#unready.get(id);
				if (unready !== undefined) unready(how);
				else if (!this.#cluster.isDisposing) events.failed(nodeExited(id, how, log));
			},
			engineFailed: (error) => this.#cluster.engineDied(error),
		});
		this.#pods.set(id, { pod, node: server, volume });
	}

	/** A separate volume is needed only for power failures and disk faults. */
	async #createVolume(id: NodeId): Promise<Volume | undefined> {
		const { engine, deployment } = this.#options;
		const { runId, faults } = deployment;
		const isNeeded = faults === undefined || faults.some((kind) => diskFaults.includes(kind));
		if (!isNeeded || !hasOwnDisk(this.#serverOf(id)).supported) return undefined;
		return Volume.create({
			engine,
			runId,
			id,
			agent: await this.#cluster.privileged.agent(),
			size: volumeSize,
			isEmpty: true,
		});
	}

	#containerOf(id: NodeId, volume: Volume | undefined): ContainerCreateOptions {
		const program = this.#serverOf(id);
		const image = this.#options.images.get(program)!;
		const command = program.command?.(this.#contextOf(id));
		return {
			Image: image.name,
			...(command !== undefined && { Cmd: [...command] }),
			Env: Object.entries(program.env ?? {}).map(([name, value]) => `${name}=${value}`),
			HostConfig: {
				// Reaps orphaned processes, and forwards signals.
				Init: true,
				...(volume !== undefined && { Mounts: [volumeMount(volume.name, program.dataFolder!)] }),
			},
		};
	}

	#filesOf(id: NodeId): Promise<Buffer> {
		const files = filesOf(this.#serverOf(id), this.#contextOf(id));
		return tar([...files].map(([path, text]) => ({ path: path.slice(1), content: Buffer.from(text), mode: 0o644 })));
	}

	async #startFirst(id: NodeId): Promise<void> {
		if (this.#cluster.isDisposing) return;
		const { readyTimeoutMs: timeoutMs, deployment } = this.#options;
		const program = this.#serverOf(id);
		const context = this.#contextOf(id);
		const exited = new Promise<string>((resolve) => this.#unready.set(id, resolve));
		const { pod, node } = this.#pod(id);
		await node.start();
		await untilReady({
			context,
			...readinessOf(program, node, pod),
			log: this.#cluster.log(id),
			exited,
			timeoutMs,
			deployment,
		});
		this.#unready.delete(id);
		this.#inspector.watch(context, program);
	}

	#volume(node: NodeId): Volume {
		const { volume } = this.#pod(node);
		if (volume === undefined) throw new Error(`Expected node ${node} to have a disk of its own`);
		return volume;
	}

	#hosts(): readonly string[] {
		const names = hostNamesOf(this.#options.program, this.#options.deployment.nodes);
		return [...names].flatMap(([node, own]) => own.map((name) => `${name}:${this.#cluster.addressOf(node)}`));
	}

	#serverOf(node: NodeId): ServerProgram {
		return serverOf(this.#options.program, node);
	}

	#contextOf(node: NodeId): ServerContext {
		const { nodes } = roleOf(this.#options.program, this.#options.deployment.nodes, node);
		return realContext(node, nodes, (other) => this.address(other));
	}

	#pod(id: NodeId): ServerPod {
		return found(this.#pods, id);
	}
}

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
	type Address,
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
import type { Deployment } from '../../deployment.ts';
import { removeFolder } from '../../shared/host/access.ts';
import { absoluteCommand } from '../../shared/host/executable.ts';
import { ownFolders } from '../../shared/host/installed-programs.ts';
import { RunState } from '../../shared/host/run-state.ts';
import { searchFolders } from '../../shared/host/search-path.ts';
import { hostsFile } from '../../shared/hosts-file.ts';
import { PodLinks } from '../../shared/linux-network/pod-links.ts';
import { ServerNetwork } from '../../shared/linux-network/server-network.ts';
import type { BackendEvents, LinkChange, NodeBackend } from '../../shared/real-time/node-backend.ts';
import { logNotWritten, nodeExited, notAMessageReceiver } from '../../shared/real-time/node-errors.ts';
import { NodeLog } from '../../shared/real-time/node-log.ts';
import { filesOf } from '../../shared/server-files.ts';
import { startInOrder } from '../../shared/servers/first-start.ts';
import { Inspector } from '../../shared/servers/inspector.ts';
import { readinessOf, untilReady } from '../../shared/servers/readiness.ts';
import { ServerNode } from '../../shared/servers/server-node.ts';
import { makeMachineFolder } from '../../simulation/linux/machine/folders.ts';
import { ServerProcess } from './server-process.ts';

export interface ProcessServerOptions {
	readonly deployment: Deployment;
	readonly program: Servers;
	readonly readyTimeoutMs: number;
	readonly events: BackendEvents;
}

interface LocalServer {
	readonly process: ServerProcess;
	readonly node: ServerNode;
	readonly log: NodeLog;
}

/** The servers of one run as host processes, each with its own network and mount namespaces. */
export class LocalServers implements NodeBackend {
	readonly #options: ProcessServerOptions;
	readonly #state: RunState;
	readonly #network: ServerNetwork;
	readonly #servers = new Map<NodeId, LocalServer>();
	readonly #inspector: Inspector;
	/** Holds the copies of the files that the servers modify. */
	readonly #folder = makeMachineFolder();
	/** Called if a server keeps exiting before it was ready. */
	readonly #unready = new Map<NodeId, (how: string) => void>();
	#links: PodLinks | undefined;
	#isDisposing = false;

	constructor(options: ProcessServerOptions) {
		const { deployment, events } = options;
		this.#options = options;
		this.#state = RunState.create(deployment.runId);
		this.#network = new ServerNetwork({
			nodes: deployment.nodes,
			spawned: (pid) => this.#state.recordProcess(pid),
		});
		this.#inspector = new Inspector(events);
	}

	async startAll(): Promise<void> {
		const { nodes } = this.#options.deployment;
		await this.#network.create();
		for (const id of nodes) this.#servers.set(id, this.#create(id));
		this.#links = new PodLinks({
			addresses: new Map(nodes.map((id) => [id, this.#network.addressOf(id)])),
			podOf: (id) => this.#servers.get(id)?.process,
			// Only node runners accept this setting.
			sendSilenceTolerance() {},
		});
		await startInOrder(this.#options.program, nodes, (id) => this.#startFirst(id));
	}

	address(node: NodeId): Address {
		return { host: this.#network.addressOf(node), port: serverOf(this.#options.program, node).port };
	}

	/** Does not wait until the server is healthy: behind a partition, it may wait long for its peers. */
	async start(node: NodeId): Promise<void> {
		await this.#server(node).node.start();
	}

	async interruptStart(): Promise<void> {}

	async kill(node: NodeId): Promise<void> {
		await this.#server(node).node.kill();
	}

	stop(node: NodeId): Promise<void> {
		return this.#server(node).node.stop();
	}

	pause(node: NodeId): Promise<void> {
		return this.#server(node).node.pause();
	}

	resume(node: NodeId): Promise<void> {
		return this.#server(node).node.resume();
	}

	async setLinks(to: NodeId, changes: readonly LinkChange[]): Promise<void> {
		await this.#links?.set(to, changes);
	}

	send(message: Message): void {
		this.#options.events.failed(notAMessageReceiver(message));
	}

	failedStarts(node: NodeId): number | undefined {
		return this.#server(node).node.failedStarts;
	}

	logTail(node: NodeId, lines: number): readonly string[] {
		return this.#server(node).log.tail(lines);
	}

	async dispose(): Promise<void> {
		this.#isDisposing = true;
		this.#inspector.close();
		const servers = [...this.#servers.values()];
		try {
			for (const { node } of servers) node.abandon();
			await Promise.all(servers.map(({ process: own }) => own.killNode()));
		} finally {
			await this.#network.dispose();
			await Promise.all(servers.map(({ log }) => log.close()));
			removeFolder(this.#folder);
			this.#state.remove();
		}
	}

	#create(id: NodeId): LocalServer {
		const { deployment, events } = this.#options;
		const program = serverOf(this.#options.program, id);
		const context = this.#contextOf(id);
		const folder = join(this.#folder, id);
		mkdirSync(folder);
		const log = new NodeLog(id, deployment, (error) => events.failed(logNotWritten(id, error)));
		const own = new ServerProcess({
			folder,
			keeper: this.#network.keeperOf(id),
			command: absoluteCommand(program.command?.(context) ?? []),
			environment: environmentOf(id, program),
			files: new Map([['/etc/hosts', this.#hosts()], ...withServerUser(), ...filesOf(program, context)]),
			dataFolder: program.dataFolder,
			spawned: (pid) => this.#state.recordProcess(pid),
		});
		const node = new ServerNode({
			id,
			pod: own,
			log,
			begun: async () => {},
			logged: (line) => events.logged(id, line),
			healthyFor: events.healthyFor,
			exited: (exit) => events.exited(id, exit),
			isReady: () => !this.#unready.has(id),
			gaveUp: (how) => {
				const unready = this.#unready.get(id);
				if (unready !== undefined) unready(how);
				else if (!this.#isDisposing) events.failed(nodeExited(id, how, log));
			},
			engineFailed: (error) => events.failed(error as Error),
		});
		return { process: own, node, log };
	}

	async #startFirst(id: NodeId): Promise<void> {
		if (this.#isDisposing) return;
		const { readyTimeoutMs: timeoutMs, deployment } = this.#options;
		const program = serverOf(this.#options.program, id);
		const context = this.#contextOf(id);
		const exited = new Promise<string>((resolve) => this.#unready.set(id, resolve));
		const { process: own, node, log } = this.#server(id);
		await node.start();
		await untilReady({
			context,
			...readinessOf(program, node, own),
			log,
			exited,
			timeoutMs,
			deployment,
		});
		this.#unready.delete(id);
		this.#inspector.watch(context, program);
	}

	#hosts(): string {
		const { program, deployment } = this.#options;
		return hostsFile(hostNamesOf(program, deployment.nodes), (node) => this.#network.addressOf(node));
	}

	#contextOf(node: NodeId): ServerContext {
		const { nodes } = roleOf(this.#options.program, this.#options.deployment.nodes, node);
		return realContext(node, nodes, (other) => this.address(other));
	}

	#server(id: NodeId): LocalServer {
		const server = this.#servers.get(id);
		if (server === undefined)
			throw new Error(`Expected one of the nodes ${[...this.#servers.keys()].join(', ')}, got ${id}`);
		return server;
	}
}

/** The user that databases run as, which official images have as well. */
function withServerUser(): readonly (readonly [string, string])[] {
	const lines = { '/etc/passwd': 'server:x:999:999::/tmp:/bin/sh', '/etc/group': 'server:x:999:' };
	return Object.entries(lines).flatMap(([file, line]) => {
		const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
		return /^[^:]*:[^:]*:999:/m.test(text) ? [] : [[file, `${text.trimEnd()}\n${line}\n`] as const];
	});
}

function environmentOf(id: NodeId, program: ServerProgram): Readonly<Record<string, string>> {
	const { HOME = '/' } = process.env;
	return { PATH: [...ownFolders(program), ...searchFolders()].join(':'), HOME, HOSTNAME: id, ...program.env };
}

import type { Container } from 'dockerode';
import { type Engine, labelsOf, nameOf } from '../shared/docker-engine/engine.ts';
import { AgentClient, agentConfig } from './agent-client.ts';

/** The path of the host's cgroups in the privileged sidecar. */
export const cgroupFolder = '/host/cgroup';

export interface PrivilegedSidecarOptions {
	readonly engine: Engine;
	readonly runId: string;
	/** The base image. */
	readonly image: string;
	readonly files: Buffer;
	/** Whether it also enters the network namespaces of containers that Faultline did not start. */
	readonly entersNetworks?: boolean;
}

/**
 * The privileged sidecar of a run: a container whose agent performs actions that containers may not do for themselves.
 * It creates the volumes of nodes and injects disk faults (SYS_ADMIN for mounts, and the loop devices), and rewrites
 * the clocks of programs in other containers (SYS_PTRACE; DAC_OVERRIDE and KILL for programs of other users). It sees
 * the processes and cgroups of the host, and has no network.
 *
 * It starts with the first request. Access to the Docker engine already implies these rights; Faultline itself needs no
 * root.
 */
export class PrivilegedSidecar {
	readonly #options: PrivilegedSidecarOptions;
	#agent: Promise<AgentClient> | undefined;
	#isClosed = false;

	constructor(options: PrivilegedSidecarOptions) {
		this.#options = options;
	}

	/** Rejects if the engine or the host does not allow it. */
	agent(): Promise<AgentClient> {
		if (this.#isClosed) return Promise.reject(new Error('The run is over'));
		this.#agent ??= startAgent(this.#options);
		return this.#agent;
	}

	/** Resolves when no container is being created. The run removes the existing ones. */
	async close(): Promise<void> {
		this.#isClosed = true;
		await this.#agent?.catch(() => {});
	}
}

async function startAgent(options: PrivilegedSidecarOptions): Promise<AgentClient> {
	const container = await createSidecar(options);
	await container.putArchive(options.files, { path: '/' });
	return AgentClient.start(options.engine, container, nameOf(options.runId, 'privileged'));
}

/** This option is missing in the types of the engine's client. */
const hostCgroups = { CgroupnsMode: 'host' };

function createSidecar({ engine, runId, image, entersNetworks }: PrivilegedSidecarOptions): Promise<Container> {
	return engine.createContainer({
		...agentConfig([]),
		name: nameOf(runId, 'privileged'),
		Image: image,
		Labels: labelsOf(runId),
		HostConfig: {
			NetworkMode: 'none',
			PidMode: 'host',
			...hostCgroups,
			CapDrop: ['ALL'],
			CapAdd: ['SYS_ADMIN', 'SYS_PTRACE', 'DAC_OVERRIDE', 'KILL', ...(entersNetworks ? ['NET_ADMIN'] : [])],
			// AppArmor's default profile for containers forbids mounting.
			SecurityOpt: ['no-new-privileges', 'apparmor=unconfined'],
			Binds: ['/dev:/dev', `/sys/fs/cgroup:${cgroupFolder}`],
			DeviceCgroupRules: ['b 7:* rwm', 'c 10:237 rwm'],
		},
	});
}

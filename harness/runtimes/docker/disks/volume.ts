import { setTimeout as sleep } from 'node:timers/promises';
import type { Distribution } from '../../../model/index.ts';
import type { DiskCondition } from '../../conditions.ts';
import { type Engine, labelsOf, nameOf } from '../../shared/docker-engine/engine.ts';
import type { AgentClient } from '../agent-client.ts';
import { canThrottle, throttleWrites } from './throttle.ts';

/** The size of a volume. The backing file is sparse, so it uses only the written part on the host's disk. */
const defaultSize = '256M';
/** Small, so that the last block of a file on a full disk has room for only a few records. */
const blockBytes = 1_024;
/** On a busy host the engine takes many seconds. */
const mountAttemptsMax = 1_000;
const mountRetryMs = 50;

export interface VolumeOptions {
	readonly engine: Engine;
	readonly runId: string;
	/** The node's id. */
	readonly id: string;
	readonly agent: AgentClient;
	/** In the format of `mkfs.ext4`: `1G`. */
	readonly size?: string;
	/** Without `lost+found`, which PostgreSQL refuses in its data folder. */
	readonly isEmpty?: boolean;
}

/**
 * A separate disk for a node: an ext4 file system in a file of the privileged sidecar, attached to a loop device. The
 * engine mounts it for the node while the node runs. The privileged sidecar also keeps it mounted, to inject faults:
 * both use the same file system.
 *
 * The device is set to detach when nothing uses it. The privileged sidecar keeps it open, so the device disappears
 * with the containers of the run.
 */
export class Volume {
	/** The name of the engine's volume. */
	readonly name: string;
	readonly #agent: AgentClient;
	readonly #folder: string;
	readonly #device: string;
	#isFull = false;
	/** Every access fails until it is mounted again. */
	#isBroken = false;
	#syncDelays: readonly Distribution[] = [];
	/** Whether cgroups on the host can limit writes to a device. */
	#isThrottleable = false;
	/** The host pid of the node's process, while it runs. */
	#pid: number | undefined;

	private constructor(name: string, agent: AgentClient, folder: string, device: string) {
		this.name = name;
		this.#agent = agent;
		this.#folder = folder;
		this.#device = device;
	}

	static async create({ engine, runId, id, agent, size = defaultSize, isEmpty }: VolumeOptions): Promise<Volume> {
		const name = nameOf(runId, id);
		const file = `/${name}.ext4`;
		const folder = `/volumes/${id}`;
		await agent.run(['mkfs.ext4', '-q', '-F', '-m', '0', '-b', String(blockBytes), file, size]);
		const device = (await agent.run(['losetup', '--find', '--show', file])).trim();
		await agent.request({ kind: 'hold', path: device });
		await agent.request({ kind: 'make-folder', path: folder });
		const volume = new Volume(name, agent, folder, device);
		await volume.#mount();
		if (isEmpty) await agent.request({ kind: 'remove', path: `${folder}/lost+found` });
		await agent.run(['losetup', '--detach', device]);
		volume.#isThrottleable = await canThrottle(agent, device);
		await engine.createVolume({
			Name: name,
			Driver: 'local',
			DriverOpts: { type: 'ext4', device },
			Labels: labelsOf(runId),
		});
		return volume;
	}

	/** Called when the node runs with this process id. */
	async started(pid: number): Promise<void> {
		this.#pid = pid;
		if (this.#syncDelays.length > 0) await this.#throttle();
	}

	/** Called when the node is dead. */
	stopped(): void {
		this.#pid = undefined;
	}

	/** Whether the change requires that the node is down: after a disk error, the file system must be mounted again. */
	needsRemount(condition: DiskCondition): boolean {
		return this.#isBroken && !breaks(condition);
	}

	/**
	 * Sets the condition of the disk, as far as a real disk supports it.
	 *
	 * @returns the part that the node runner must emulate
	 */
	async set(condition: DiskCondition): Promise<DiskCondition> {
		if (this.needsRemount(condition)) await this.#remount();
		if (condition.full !== this.#isFull) await this.#setFull(condition.full);
		if (breaks(condition)) await this.#break();
		if (this.#isThrottleable) {
			this.#syncDelays = condition.syncDelays;
			await this.#throttle();
		}
		const errors = condition.writeErrorProbability;
		return {
			...condition,
			full: false,
			unreadable: false,
			syncDelays: this.#isThrottleable ? [] : condition.syncDelays,
			writeErrorProbability: errors === 1 ? 0 : errors,
		};
	}

	/** Loses everything that was not written back. The node must be dead. */
	async failPower(): Promise<void> {
		if (this.#isBroken) return;
		await this.#break();
		await this.#remount();
	}

	async #setFull(isFull: boolean): Promise<void> {
		const directory = this.#folder;
		const device = this.#device;
		const file = `${this.#folder}/filler`;
		await this.#agent.request(isFull ? { kind: 'fill', directory, device, file } : { kind: 'remove', path: file });
		this.#isFull = isFull;
	}

	/** Even the file system's journal is no longer written, and every access fails with EIO. */
	async #break(): Promise<void> {
		if (this.#isBroken) return;
		await this.#agent.request({ kind: 'shut-down', directory: this.#folder, device: this.#device });
		this.#isBroken = true;
	}

	/**
	 * The engine may need a moment to unmount it after the node has died. Until then, a mount returns the broken file
	 * system.
	 */
	async #remount(): Promise<void> {
		for (let attempt = 1; ; attempt++) {
			await this.#agent.run(['umount', this.#folder]);
			await this.#mount();
			try {
				await this.#agent.request({ kind: 'probe', directory: this.#folder });
				this.#isBroken = false;
				return;
			} catch (error) {
				if (attempt === mountAttemptsMax) throw error;
				await sleep(mountRetryMs);
			}
		}
	}

	async #mount(): Promise<void> {
		await this.#agent.run(['mount', '-t', 'ext4', this.#device, this.#folder]);
	}

	/** A dead process has no cgroup. The limit is set again when the node restarts. */
	async #throttle(): Promise<void> {
		const pid = this.#pid;
		if (pid === undefined) return;
		try {
			await throttleWrites(this.#agent, pid, this.#device, this.#syncDelays);
		} catch (error) {
			if (await this.#isAlive(pid)) throw error;
		}
	}

	async #isAlive(pid: number): Promise<boolean> {
		try {
			await this.#agent.request({ kind: 'read', path: `/proc/${pid}/cgroup` });
			return true;
		} catch {
			return false;
		}
	}
}

function breaks({ writeErrorProbability, unreadable }: DiskCondition): boolean {
	return writeErrorProbability === 1 || unreadable;
}

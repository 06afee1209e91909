import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../model/index.ts';
import type { ConditionChange, Unsynced } from '../../conditions.ts';
import type { NodeExit } from '../../exits.ts';
import { RuntimeError } from '../../runtime-error.ts';
import { restartDelayMs } from '../supervisor.ts';
import type { NodeBackend } from './node-backend.ts';
import type { RealTraceRow } from './real-trace.ts';
import { TaskQueues } from './task-queues.ts';

const newsIntervalMs = 50;
const newsWaitsMax = 40;

export type NodeChange = Exclude<ConditionChange, { readonly kind: 'link' }>;

export interface RealNodesOptions {
	readonly backend: NodeBackend;
	readonly record: (row: RealTraceRow) => void;
	/** The node is dead, so its last reported state is obsolete. */
	readonly died: (node: NodeId) => void;
	readonly exited: (node: NodeId, exit: NodeExit) => void;
	readonly failed: (error: unknown) => void;
}

/** The nodes of a real cluster: their state, and changes to them. */
export class RealNodes {
	readonly #options: RealNodesOptions;
	readonly #tasks = new TaskQueues();
	readonly #down = new Set<NodeId>();
	readonly #paused = new Set<NodeId>();
	readonly #starting = new Set<NodeId>();
	/** Nodes that are down because of a disk error, not because of a kill. */
	readonly #endedByDisk = new Set<NodeId>();
	/** Nodes whose restart has failed: how often, and the timer of the next attempt. */
	readonly #failing = new Map<NodeId, { readonly count: number; readonly retry: NodeJS.Timeout }>();
	#closed = false;

	constructor(options: RealNodesOptions) {
		this.#options = options;
	}

	/** Changes to one node are serialized. Resolves when this one has taken effect. */
	apply(change: NodeChange): Promise<void> {
		// A node that is killed during its start does not become ready first.
		if (change.kind === 'kill') this.#interruptStart(change.node);
		return this.#tasks.run(change.node, () => {
			if (this.#closed) throw new Error('The cluster was shut down');
			return this.#make(change);
		});
	}

	isDown(node: NodeId): boolean {
		return this.#down.has(node) || this.#endedByDisk.has(node);
	}

	/** The number of a node's consecutive failed starts; undefined if it is up. */
	failedStarts(node: NodeId): number | undefined {
		return this.#failing.get(node)?.count ?? this.#options.backend.failedStarts?.(node);
	}

	/** Called when a node exited because of a disk error. Returns false if the cluster is closed. */
	endedByDisk(node: NodeId, isHealthy: boolean): boolean {
		if (this.#closed) return false;
		this.#endedByDisk.add(node);
		this.#options.died(node);
		this.#options.record({ kind: 'end', node });
		const log = this.#options.backend.logTail(node, 1);
		this.#options.exited(node, { process: 'server', log, lastLines: log, sinceDiskError: 0 });
		// The fault was healed at the moment of the disk error.
		if (isHealthy && !this.#down.has(node)) {
			const paused = this.#paused.has(node);
			this.apply({ kind: 'revive', node, paused }).catch(this.#options.failed);
		}
		return true;
	}

	close(): void {
		this.#closed = true;
		for (const { retry } of this.#failing.values()) clearTimeout(retry);
	}

	async #make(change: NodeChange): Promise<void> {
		await this.#change(change);
		if (change.kind !== 'repair' && change.kind !== 'revive') this.#options.record(change);
	}

	async #change(change: NodeChange): Promise<void> {
		const { backend } = this.#options;
		const { node } = change;
		switch (change.kind) {
			case 'kill':
				if (change.isClean) await backend.stop?.(node);
				return this.#kill(node, change.unsynced);
			case 'start':
				return this.#start(node);
			case 'pause':
			case 'resume':
				return this.#setPaused(node, change.kind === 'pause');
			case 'clock':
				return backend.setClock?.(node, change.condition);
			case 'disk':
				return backend.setDisk?.(node, change.condition);
			case 'treason':
				return backend.setTraitorCondition?.(node, change.condition);
			case 'damage':
				return backend.damageDisk?.(node, change.damage);
			case 'repair':
				return backend.repairDisk?.(node);
			case 'revive':
				return this.#revive(node, change.paused);
		}
	}

	async #kill(node: NodeId, unsynced: Unsynced | undefined): Promise<void> {
		this.#down.add(node);
		this.#paused.delete(node);
		this.#options.died(node);
		this.#failing.delete(node);
		if (!this.#endedByDisk.delete(node)) await this.#options.backend.kill(node, unsynced);
	}

	#interruptStart(node: NodeId): void {
		if (!this.#starting.has(node)) return;
		this.#down.add(node);
		this.#options.backend.interruptStart(node).catch(this.#options.failed);
	}

	async #start(node: NodeId): Promise<void> {
		this.#down.delete(node);
		this.#endedByDisk.delete(node);
		this.#starting.add(node);
		const startedAt = performance.now();
		try {
			await this.#options.backend.start(node);
			this.#failing.delete(node);
		} catch (error) {
			if (this.isDown(node)) this.#failing.delete(node);
			else if (error instanceof RuntimeError && error.reason === 'node-not-ready') {
				const { exit } = error.details;
				const failedStartAfter = (performance.now() - startedAt) * 1e6;
				if (exit !== undefined) this.#options.exited(node, { ...exit, process: 'server', failedStartAfter });
				this.#retryLater(node);
			} else throw error;
		} finally {
			this.#starting.delete(node);
		}
	}

	/** A failed restart is retried until the controller gives up, as for a server. */
	#retryLater(node: NodeId): void {
		const startAgain = async (): Promise<void> => {
			if (this.#closed || this.#failing.get(node)?.retry !== retry) return;
			await this.#start(node);
			if (this.#paused.has(node)) await this.#setPaused(node, true);
		};
		const retry = setTimeout(() => this.#tasks.run(node, startAgain).catch(this.#options.failed), restartDelayMs);
		this.#failing.set(node, { count: (this.#failing.get(node)?.count ?? 0) + 1, retry });
	}

	async #revive(node: NodeId, paused: boolean): Promise<void> {
		if (!this.#endedByDisk.has(node)) return;
		await this.#start(node);
		this.#options.record({ kind: 'start', node });
		if (paused) await this.#setPaused(node, true);
	}

	async #setPaused(node: NodeId, paused: boolean): Promise<void> {
		if (paused) this.#paused.add(node);
		else this.#paused.delete(node);
		if (this.#endedByDisk.has(node) || this.#failing.has(node)) return;
		try {
			await this.#options.backend[paused ? 'pause' : 'resume'](node);
		} catch (error) {
			if (!(await this.#hasEndedByDisk(node))) throw error;
		}
	}

	/** The report that a disk error terminated the node may arrive after the failure to pause it. */
	async #hasEndedByDisk(node: NodeId): Promise<boolean> {
		for (let waits = 0; waits < newsWaitsMax && !this.#endedByDisk.has(node); waits++) await sleep(newsIntervalMs);
		return this.#endedByDisk.has(node);
	}
}

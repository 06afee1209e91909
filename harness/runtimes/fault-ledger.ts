import {
	type ClusterFault,
	faultTraits,
	isConnectionFault,
	type Link,
	type LinkFault,
	type NodeId,
} from '../model/index.ts';
import {
	type ClockCondition,
	type ConditionChange,
	type DiskCondition,
	type DiskDamage,
	healthyDisk,
	healthyLink,
	type LinkCondition,
	loyal,
	type TraitorCondition,
	trueClock,
} from './conditions.ts';

type NodeFault = Exclude<ClusterFault, LinkFault>;

interface NodeCondition {
	readonly down: boolean;
	readonly paused: boolean;
	readonly clock: ClockCondition;
	readonly disk: DiskCondition;
	readonly treason: TraitorCondition;
}

const healthyNode: NodeCondition = {
	down: false,
	paused: false,
	clock: trueClock,
	disk: healthyDisk,
	treason: loyal,
};

/**
 * The active faults, and the resulting condition of the cluster. Every runtime has one. It translates the injection
 * and healing of faults into the necessary changes, so that overlapping faults have the same effect everywhere.
 *
 * Each cut or crash lasts until it is healed itself. Of several losses on a link, the worst applies. Delays and clock
 * offsets are added, drifts multiplied. A node that is down cannot be paused: the pause takes effect when it
 * restarts.
 */
export class FaultLedger {
	readonly #active = new Set<ClusterFault>();
	/** The steps of clocks that are over, but were not undone. */
	readonly #staying: ClusterFault[] = [];
	readonly #now: () => number;
	#healedAt = Number.NEGATIVE_INFINITY;

	constructor(now: () => number) {
		this.#now = now;
	}

	/** How long no fault has been active; `Infinity` if there never was one. */
	get healthyFor(): number {
		return this.#active.size > 0 ? 0 : this.#now() - this.#healedAt;
	}

	/** Returns the necessary changes, in order. */
	inject(fault: ClusterFault): readonly ConditionChange[] {
		if (this.#active.has(fault)) throw new Error(`The fault is already active: ${JSON.stringify(fault)}`);
		return this.#changesAround(fault, 'inject', () => this.#active.add(fault));
	}

	heal(fault: ClusterFault): readonly ConditionChange[] {
		if (!this.#active.has(fault)) throw new Error(`The fault is not active: ${JSON.stringify(fault)}`);
		this.#healedAt = this.#now();
		return this.#changesAround(fault, 'heal', () => {
			this.#active.delete(fault);
			if ('stays' in fault) this.#staying.push(fault);
		});
	}

	#changesAround(fault: ClusterFault, turn: Turn, alter: () => void): readonly ConditionChange[] {
		if ('links' in fault) {
			const before = fault.links.map((link) => this.#linkCondition(link));
			alter();
			return fault.links.flatMap((link, i) => linkChanges(link, before[i]!, this.#linkCondition(link)));
		}
		const before = fault.nodes.map((node) => this.#nodeCondition(node));
		alter();
		return fault.nodes.flatMap((node, i) => nodeChanges(node, fault, turn, before[i]!, this.#nodeCondition(node)));
	}

	#nodeCondition(node: NodeId): NodeCondition {
		let condition = healthyNode;
		for (const fault of [...this.#staying, ...this.#active]) {
			if ('nodes' in fault && fault.nodes.includes(node)) condition = weaken(condition, fault, node);
		}
		return { ...condition, paused: condition.paused && !condition.down };
	}

	#linkCondition(link: Link): LinkCondition {
		let condition = healthyLink;
		for (const fault of this.#active) {
			if (!('links' in fault) || !fault.links.some((other) => other.from === link.from && other.to === link.to))
				continue;
			condition = worsen(condition, fault);
		}
		return condition;
	}
}

type Turn = 'inject' | 'heal';

function worsen(condition: LinkCondition, fault: LinkFault): LinkCondition {
	switch (fault.kind) {
		case 'cut':
			return { ...condition, cut: fault.rejects ? 'rejects' : true };
		case 'loss':
			return { ...condition, lossProbability: Math.max(condition.lossProbability, fault.probability) };
		case 'duplicate':
			return { ...condition, duplicateProbability: Math.max(condition.duplicateProbability, fault.probability) };
		case 'delay':
			return { ...condition, delays: [...condition.delays, fault.delay] };
		case 'reorder':
			return {
				...condition,
				reorderProbability: Math.max(condition.reorderProbability, fault.probability),
				reorderHoldMs: Math.max(condition.reorderHoldMs, fault.holdMs),
			};
		case 'bandwidth':
			return { ...condition, bytesPerSecond: Math.min(condition.bytesPerSecond ?? Infinity, fault.bytesPerSecond) };
	}
}

function weaken(condition: NodeCondition, fault: NodeFault, node: NodeId): NodeCondition {
	if (isConnectionFault(fault)) return condition;
	const { clock, disk, treason } = condition;
	switch (fault.kind) {
		case 'crash':
		case 'stop':
		case 'new-address':
			return { ...condition, down: true };
		case 'pause':
			return { ...condition, paused: true };
		case 'clock-step':
			return { ...condition, clock: { ...clock, offsetMs: clock.offsetMs + fault.offsetMs } };
		case 'clock-skew': {
			const offsetMs = fault.offsetsMs[fault.nodes.indexOf(node)] ?? 0;
			return { ...condition, clock: { ...clock, offsetMs: clock.offsetMs + offsetMs } };
		}
		case 'clock-drift':
			return { ...condition, clock: { ...clock, rate: clock.rate * fault.rate } };
		case 'disk-slow':
			return { ...condition, disk: { ...disk, syncDelays: [...disk.syncDelays, fault.delay] } };
		case 'disk-full':
			return { ...condition, disk: { ...disk, full: true } };
		case 'disk-write-error': {
			const writeErrorProbability = Math.max(disk.writeErrorProbability, fault.probability);
			return { ...condition, disk: { ...disk, writeErrorProbability } };
		}
		case 'disk-read-error':
			return { ...condition, disk: { ...disk, unreadable: true } };
		case 'disk-lost-sync':
			return { ...condition, disk: { ...disk, losesSyncs: true } };
		case 'traitor':
			return { ...condition, treason: { ...treason, deceptions: [...treason.deceptions, fault] } };
		case 'twins':
			return { ...condition, treason: { ...treason, twins: fault } };
		case 'disk-bit-flip':
		case 'disk-truncate':
		case 'disk-wipe':
		case 'syscall-error':
		case 'syscall-slow':
			return condition;
	}
}

/** The order is: changes that stop the node, then changes to its clock and disk, then changes that start it. */
function nodeChanges(
	node: NodeId,
	fault: NodeFault,
	turn: Turn,
	before: NodeCondition,
	after: NodeCondition,
): ConditionChange[] {
	const restarts = !before.down && !after.down && restartsNodes(fault, turn);
	const isKilled = restarts || (!before.down && after.down);
	const isStarted = restarts || (before.down && !after.down);
	const changes: ConditionChange[] = [];
	// A kill does not resume a paused node, which would process the waiting messages first. A stop does, as systemd sends SIGCONT.
	if (before.paused && !after.paused && (!isKilled || fault.kind === 'stop')) changes.push({ kind: 'resume', node });
	if (isKilled) changes.push(kill(node, fault));
	if (!isSame(before.clock, after.clock)) changes.push({ kind: 'clock', node, condition: after.clock });
	if (!isSame(before.disk, after.disk)) changes.push({ kind: 'disk', node, condition: after.disk });
	if (!isSame(before.treason, after.treason)) {
		changes.push({ kind: 'treason', node, condition: after.treason });
	}
	const damage = turn === 'inject' ? damageOf(fault) : undefined;
	if (damage !== undefined) changes.push({ kind: 'damage', node, damage });
	if (turn === 'heal' && fault.kind === 'disk-bit-flip') changes.push({ kind: 'repair', node });
	if (isStarted) changes.push({ kind: 'start', node });
	if ((isStarted || !before.paused) && after.paused) changes.push({ kind: 'pause', node });
	if (turn === 'heal' && endsNodes(fault) && !after.down) {
		changes.push({ kind: 'revive', node, paused: after.paused });
	}
	return changes;
}

/** Damage is visible at the next read, and a lost sync at a power failure, so these faults restart the node. */
function restartsNodes({ kind }: NodeFault, turn: Turn): boolean {
	if (turn === 'heal') return kind === 'disk-lost-sync';
	return faultTraits[kind].restart === 'at-once';
}

function endsNodes({ kind }: NodeFault): boolean {
	return kind === 'disk-full' || kind === 'disk-write-error' || kind === 'disk-read-error' || kind === 'disk-bit-flip';
}

function kill(node: NodeId, fault: NodeFault): ConditionChange {
	if (fault.kind === 'stop') return { kind: 'kill', node, isClean: true };
	const unsynced = fault.kind === 'crash' ? fault.unsynced : fault.kind === 'disk-lost-sync' ? 'lost' : undefined;
	if (unsynced === undefined) return { kind: 'kill', node };
	const outcome = fault.kind === 'crash' ? fault.outcome : undefined;
	return { kind: 'kill', node, unsynced, ...(outcome !== undefined && { outcome }) };
}

function damageOf(fault: NodeFault): DiskDamage | undefined {
	switch (fault.kind) {
		case 'disk-bit-flip':
			return { kind: 'bit-flip', bits: fault.bits };
		case 'disk-truncate':
			return { kind: 'truncate', records: fault.records };
		case 'disk-wipe':
			return { kind: 'wipe' };
		default:
			return undefined;
	}
}

function linkChanges(link: Link, before: LinkCondition, after: LinkCondition): ConditionChange[] {
	return isSame(before, after) ? [] : [{ kind: 'link', link, condition: after }];
}

/** Conditions are flat, except for lists of delays. */
function isSame<T extends object>(before: T, after: T): boolean {
	return Object.keys(before).every((field) => {
		const a = before[field as keyof T];
		const b = after[field as keyof T];
		return a === b || (Array.isArray(a) && Array.isArray(b) && hasSameItems(a, b));
	});
}

function hasSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
	return a.length === b.length && a.every((item, i) => item === b[i]);
}

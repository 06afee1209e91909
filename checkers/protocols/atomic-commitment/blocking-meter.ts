import type { FaultEvent, JsonValue } from '../../../harness/model/index.ts';
import type { CommitmentEvidence, InDoubt } from './evidence.ts';

/** A shorter wait for a decision is normal. */
const ordinaryMs = 500;
/** The number of transactions described in detail. */
const describedMax = 20;

interface Blocked {
	readonly node: string;
	readonly tx: string;
	readonly from: number;
	to: number;
	last: InDoubt;
	/** The first time at which it was no longer in doubt. */
	decidedBy: number | undefined;
}

/**
 * Measures how long participants waited for the decision after a Yes vote, for which nodes, and with which locks.
 * This blocking is the known weakness of two-phase commit, and not an anomaly if the decision follows the repair.
 * Measured between readings of a node's log, on the controller's clock, so the result is a lower bound.
 */
export function blockingMeter(
	{ readings }: CommitmentEvidence,
	faults: readonly FaultEvent[],
): { readonly [field: string]: JsonValue } {
	const all: Blocked[] = [];
	const open = new Map<string, Blocked>();
	for (const { node, inDoubt, invokedAt, completedAt } of readings) {
		for (const doubt of inDoubt) {
			const key = `${doubt.tx} at ${node}`;
			const known = open.get(key);
			if (known === undefined) {
				const blocked = { node, tx: doubt.tx, from: completedAt, to: completedAt, last: doubt, decidedBy: undefined };
				open.set(key, blocked);
				all.push(blocked);
			} else {
				known.to = invokedAt;
				known.last = doubt;
			}
		}
		for (const [key, blocked] of open) {
			if (blocked.node !== node || inDoubt.some(({ tx }) => tx === blocked.tx)) continue;
			blocked.decidedBy = completedAt;
			open.delete(key);
		}
	}
	const blocked = all.filter((one) => millis(one) > ordinaryMs).sort((a, b) => millis(b) - millis(a));
	return {
		blocked: blocked.length,
		longestMs: blocked.reduce((longest, one) => Math.max(longest, millis(one)), 0),
		totalMs: blocked.reduce((sum, one) => sum + millis(one), 0),
		lockSeconds: Math.round(blocked.reduce((sum, one) => sum + millis(one) * one.last.locks.length, 0)) / 1000,
		decidedWhileCoordinatorDown: blocked.filter((one) => decidedWithoutCoordinator(one, faults)).length,
		longest: blocked.slice(0, describedMax).map(describe),
	};
}

function millis({ from, to }: Blocked): number {
	return Math.round((to - from) / 1e6);
}

/**
 * The coordinator crashed before the participant was first seen in doubt, and was still down when it decided. This
 * proves that the protocol did not block.
 */
function decidedWithoutCoordinator({ from, decidedBy, last }: Blocked, faults: readonly FaultEvent[]): boolean {
	const [coordinator] = last.waitingFor;
	if (decidedBy === undefined || coordinator === undefined) return false;
	return faults.some(
		({ type, id, time, fault }) =>
			type === 'inject' &&
			fault.kind === 'crash' &&
			fault.nodes.includes(coordinator) &&
			time < from &&
			faults.some((heal) => heal.type === 'heal' && heal.id === id && heal.time > decidedBy),
	);
}

function describe(blocked: Blocked): JsonValue {
	const { node, tx, from, decidedBy, last } = blocked;
	return {
		node,
		tx,
		fromSeconds: Math.round(from / 1e6) / 1000,
		millis: millis(blocked),
		waitingFor: last.waitingFor,
		locks: last.locks,
		decided: decidedBy !== undefined,
	};
}

import { clients, nemesis, nothing, once, sleepMs, timeLimitMs } from '../../generator/index.ts';
import { isConnectionFault, type Nemesis, type NodeId, preparationLimitMs } from '../../model/index.ts';
import { idleCrashes } from '../faults/idle-crashes.ts';
import { awaitStart, until } from './await-start.ts';
import { operate, read, write } from './client-steps.ts';
import type { RestartKind } from './restarts.ts';
import type { Script, TourContext } from './step.ts';
import type { Strike, StrikeLog } from './strike-log.ts';

/** Each script returns whether it has run to its end. It ends early if the system does not recover. */
export type TourScript = Script<boolean>;

const fewOperations = 4;
/** Many servers do their background work once a second. */
const idleMs = 1100;
/** A program may hang after an injected error. That is no bug, so it is killed after this time. */
const startAfterErrorMs = 10_000;

/** Waits for the first start, and runs the workload's preparation. */
export function* prepare(tour: TourContext, crashes: readonly Nemesis[]): TourScript {
	const { workload, options, work } = tour;
	const { preparation } = workload;
	if (preparation !== undefined) {
		if (!(yield* awaitStart(tour, startAfterErrorMs))) {
			for (const node of tour.cluster.unreadyNodes()) yield* restart(tour, 'kill', node);
			if (!(yield* awaitStart(tour))) return false;
		}
		yield { generator: clients(timeLimitMs(preparationLimitMs(options), preparation.operations(options))) };
		yield { generator: clients(preparation.beforeCrashes?.(options, [...work.events]) ?? nothing) };
		const learned = [...work.events];
		yield { generator: idleCrashes(crashes, () => preparation.afterCrash?.(options, learned) ?? nothing) };
	}
	work.begin(workload.operations(options, preparation === undefined ? [] : [...work.events]));
	return true;
}

/** The life of each role without a fault at a place: operations, a kill, the actions of an operator, and a clean shutdown. */
export function* life(tour: TourContext, operations: number): TourScript {
	yield* operate(tour, operations);
	yield { generator: sleepMs(idleMs) };
	if (tour.options.restarts === 'off') return yield* read(tour, true);
	for (const [index, node] of tour.nodes.entries()) {
		if (index > 0 && !(yield* startAndWrite(tour))) return false;
		yield* restart(tour, 'kill', node);
		if (!(yield* startAndWrite(tour))) return false;
		yield* operate(tour, fewOperations);
		if (index === 0) yield* act(tour);
		yield* restart(tour, 'stop', node);
	}
	return yield* lastStart(tour);
}

/** What follows the newest strike. */
export function* afterStrike(tour: TourContext, strike: Strike, strikes: StrikeLog): TourScript {
	if (isConnectionFault(strike.fault)) return yield* afterConnectionFault(tour, strikes);
	const node = strike.fault.nodes[0]!;
	if (strike.fault.kind === 'syscall-error') yield* afterError(tour, strike, node);
	yield { generator: until(() => strikes.areHealed) };
	// Only a power failure shows what a failed sync has lost. After other faults it would blame them for any missing sync.
	const { nodeOfFailedSync } = strikes;
	return yield* recovery(tour, nodeOfFailedSync === undefined ? 'kill' : 'power-failure', nodeOfFailedSync ?? node);
}

/** The recovery of a node that starts on the disk of another run. An unfinished preparation is not repeated. */
export function* resume(tour: TourContext): TourScript {
	const { workload, options, work } = tour;
	if (!work.hasBegun && workload.preparation === undefined) work.begin(workload.operations(options, []));
	return yield* recovery(tour, 'kill', tour.nodes[0]!);
}

/** Checks that a node recovers: start, read, write, crash right after the acknowledgement, start, read. */
function* recovery(tour: TourContext, crash: RestartKind, node: NodeId): TourScript {
	if (!(yield* startAndWrite(tour))) return false;
	yield* restart(tour, crash, node);
	return yield* lastStart(tour);
}

/**
 * Runs each action that is possible, right after a write that the program may not have flushed yet. Operations follow, because an
 * action may only start work in the background.
 */
function* act(tour: TourContext): Script {
	for (const { name } of tour.actions.nemeses) {
		yield* write(tour);
		yield { generator: nemesis(once({ f: 'inject', value: name })) };
		yield { generator: until(() => tour.actions.haveEnded) };
		yield* operate(tour, fewOperations);
	}
}

/** No node is restarted, because that would hide a request that hangs. The program gets the recovery time for its retries. */
function* afterConnectionFault(tour: TourContext, strikes: StrikeLog): TourScript {
	yield* operate(tour, fewOperations);
	yield { generator: until(() => strikes.areHealed) };
	if (!(yield* awaitStart(tour)) || !(yield* write(tour))) return false;
	yield* operate(tour, 2 * fewOperations);
	yield { generator: sleepMs(tour.options.recoveryMs) };
	return yield* read(tour, true);
}

function* afterError(tour: TourContext, { fault: { at }, isAcknowledged }: Strike, node: NodeId): Script {
	const isUp = (): boolean => !tour.cluster.unreadyNodes().includes(node);
	// The program has ignored a failed sync. A later write could dirty the same page again, and hide the loss.
	if (at.call === 'sync' && isAcknowledged && isUp()) {
		yield* restart(tour, 'power-failure', node);
		return;
	}
	if (at.phase === 'serving' ? isUp() : yield* awaitStart(tour, startAfterErrorMs)) yield* operate(tour, fewOperations);
	yield* restart(tour, 'kill', node);
}

function* startAndWrite(tour: TourContext): TourScript {
	if (!(yield* awaitStart(tour))) return false;
	const isRead = yield* read(tour, false);
	// Writes are tried even if reads fail, so that the verdict can name each kind of operation that no longer works.
	return (yield* write(tour)) && isRead;
}

/** The reads come first, because a write could overwrite what the restart has lost. */
function* lastStart(tour: TourContext): TourScript {
	return (yield* startAndWrite(tour)) && (yield* read(tour, true));
}

function* restart({ restarts }: TourContext, kind: RestartKind, node: NodeId): Script {
	yield { generator: restarts.restart(kind, node), isAtomic: true };
}

/** The one deadline of a run: how long it waits before something counts as never happening. */
import {
	backoffMsOf,
	type ClientWait,
	type Fault,
	type FaultEvent,
	longFaultPeriodsOf,
	type NodeId,
	programTraitsOf,
	type TestOptions,
	traitsOf,
	usualDeadlineMs,
} from '../../model/index.ts';
import { enterPhase } from '../../model/support/phases.ts';
import { countOf } from '../../model/support/words.ts';
import type { Patience } from '../plan/steps/step.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { Waited } from './eventually.ts';
import type { WorkLimit } from './work-limit.ts';

/** The load after a missed deadline sends this many operations before it backs off. */
const operationsAtFullRate = 3000;

/**
 * The time between two operations of the load after a missed deadline, in nanoseconds. Some programs recover only while they get
 * requests, as a circuit breaker does. The load begins at the rate of the test, and backs off far more slowly than the probes.
 *
 * @param elapsed the time since the deadline, in nanoseconds
 */
export function loadIntervalOf({ rate }: TestOptions, elapsed: number): number {
	return Math.max(1e9 / rate, elapsed / operationsAtFullRate);
}

/** What the waits of a run depend on. */
export interface Waiting {
	readonly test: PreparedTest;
	readonly faults: readonly FaultEvent[];
	readonly patience?: Patience | undefined;
}

/**
 * How long a recovery may take before it is to review, in milliseconds. Programs and TCP double the pause between their retries, so the
 * next retry after a long fault may come as much later as the fault has lasted. A limit is never extended.
 *
 * @param from when the recovery begins, in nanoseconds. Default: at the last healing
 */
export function expectedRecoveryMsOf({ test, faults }: Waiting, from: number = faults.at(-1)?.time ?? 0): number {
	if (test.recoveryLimitMs !== undefined) return test.expectedRecoveryMs;
	const earlier = longFaultPeriodsOf(faults.filter(({ time }) => time <= from));
	const retriedAt = Math.max(from, ...earlier.map((fault) => fault.to + (fault.to - fault.from)));
	return test.expectedRecoveryMs + Math.ceil((retriedAt - from) / 1e6);
}

/** @param neededMs a longer time that this system needs. The user's limit comes first */
export function deadlineMsOf({ test, faults }: Waiting, neededMs = 0): number {
	return (
		test.options.recoveryLimitMs ?? Math.max(usualDeadlineMs, test.expectedRecoveryMs, neededMs) + backoffMsOf(faults)
	);
}

/** @param limitMs the user's limit for this work */
export function workDeadlineMsOf(run: Waiting, limitMs: number = deadlineMsOf(run)): number {
	return Math.min(limitMs, run.patience?.workWaitMs ?? limitMs) + (postponementMsOf(run) ?? 0);
}

/**
 * A Linux program schedules a retry by its wall clock. If that clock was wrong, the retry may come as much later. Undefined if that is
 * too long to wait for.
 */
export function postponementMsOf({ test, faults }: Waiting): number | undefined {
	const errorMs = programTraitsOf(test.program).isLinuxProgram ? clockErrorMs(faults) : 0;
	return errorMs <= usualDeadlineMs ? errorMs : undefined;
}

/** Tells the user what the run waits for, and how long. */
export function enterWait(what: string, deadlineMs: number, { options }: PreparedTest): Disposable {
	const time = deadlineMs % 60_000 === 0 ? countOf(deadlineMs / 60_000, 'minute') : `${Math.ceil(deadlineMs / 1000)} s`;
	const text = `waiting up to ${time}${traitsOf(options.runtime).deterministic ? ' of virtual time' : ''} for ${what}`;
	return enterPhase({ kind: 'wait', describe: () => text });
}

/** How the wait of an operation has ended. */
export type EndedClientWait = Waited & Pick<ClientWait, 'subject' | 'limitMs'>;

/** Gives the waits of operations their deadline, and records how they have ended. */
export class ClientWaits {
	readonly #run: Waiting;
	readonly #workLimit: WorkLimit;
	readonly #waits = new Map<ClientWait, Waited>();
	#phase: Disposable | undefined;

	constructor(run: Waiting, workLimit: WorkLimit) {
		this.#run = run;
		this.#workLimit = workLimit;
	}

	get all(): readonly EndedClientWait[] {
		return [...this.#waits].map(([{ subject, limitMs }, waited]) => ({ subject, limitMs, ...waited }));
	}

	deadlineMsOf({ limitMs }: ClientWait): number {
		return workDeadlineMsOf(this.#run, limitMs);
	}

	/** Call it after each look. */
	update(wait: ClientWait, waited: Waited): void {
		if (!waited.isMet) this.#phase ??= enterWait(conditionOf(wait), this.deadlineMsOf(wait), this.#run.test);
		this.#waits.set(wait, waited);
	}

	/** See `WorkLimit`. */
	allowsPause(wait: ClientWait, since: number): boolean {
		return this.#workLimit.allowsPause(conditionOf(wait), since);
	}

	/** Call it when the operations have ended. */
	end(): void {
		this.#phase?.[Symbol.dispose]();
		this.#phase = undefined;
	}
}

function conditionOf({ subject }: ClientWait): string {
	return `the ${subject} to take effect`;
}

/** The most that a wall clock was wrong at any time, in milliseconds. The offsets of overlapping faults add up. */
function clockErrorMs(faults: readonly FaultEvent[]): number {
	const errors = new Map<NodeId, number>();
	let most = 0;
	for (const { type, fault } of faults) {
		if (type === 'heal' && 'stays' in fault) continue;
		for (const [node, errorMs] of clockErrorsOf(fault)) {
			errors.set(node, (errors.get(node) ?? 0) + (type === 'inject' ? errorMs : -errorMs));
			most = Math.max(most, errors.get(node)!);
		}
	}
	return most;
}

/** The nodes whose clocks a fault sets forward or back, and by how many milliseconds. */
export function clockErrorsOf(fault: Fault): readonly (readonly [NodeId, number])[] {
	if (!('offsetMs' in fault || 'offsetsMs' in fault)) return [];
	return fault.nodes.map(
		(node, index) => [node, Math.abs('offsetMs' in fault ? fault.offsetMs : fault.offsetsMs[index]!)] as const,
	);
}

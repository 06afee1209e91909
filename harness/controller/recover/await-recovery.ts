import { type FaultEvent, type NodeId, namesOfFault, programTraitsOf, traitsOf } from '../../model/index.ts';
import { logExcerpt, logLinesRead } from '../../model/support/log-excerpt.ts';
import { countOf, listOf } from '../../model/support/words.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';
import { type ProgramFailure, programFailureOf } from '../drive/program-failure.ts';
import { isQuiet } from '../plan/silence.ts';
import type { Patience } from '../plan/steps/step.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { RecoveryAttempt } from './attempts.ts';
import { Outage } from './outage.ts';
import type { Prober, Probing } from './prober.ts';

/** The wait after the first start, and after each restart. Six minutes outlast the common five-minute lease. */
const waitsMs = { virtual: { first: 360_000, later: 60_000 }, real: { first: 60_000, later: 20_000 } } as const;
/** Each wait is also at least this many times as long as the first start of the cluster took. */
const startFactor = 20;
const startsMin = 3;
const pauseMinNanos = 100e6;
const logLines = 10;

/** How long a run waits for a recovery, in milliseconds: after the healing, and after each further restart. */
export function waitsMsOf({ options }: PreparedTest): { readonly first: number; readonly later: number } {
	return waitsMs[traitsOf(options.runtime).deterministic ? 'virtual' : 'real'];
}

/** The pause before the next round of probes, in nanoseconds. It grows with the time that a run has waited. */
export function pauseAfter(waitedNanos: number): number {
	return Math.max(pauseMinNanos, waitedNanos / 4);
}

/** How the wait for a recovery ended. Times are in nanoseconds since the start of the run. */
export interface RecoveryOutcome {
	readonly outage: Outage;
	readonly end: 'recovered' | 'limit' | 'never' | ProgramFailure;
	/** The last time at which the system was seen not to work. */
	readonly brokenUntil: number;
	/** The last time at which a kind of operation was seen to fail. */
	readonly failedUntil: number;
	readonly endedAt: number;
	/** The nodes that have not come up, with the number of their starts. */
	readonly notStarted: ReadonlyMap<NodeId, number>;
	/** The nodes that this wait has started again. */
	readonly restarted: readonly NodeId[];
	/** The end of each node's log after the first wait. */
	readonly logs: ReadonlyMap<NodeId, readonly string[]>;
}

interface Wait extends Probing {
	readonly faults: readonly FaultEvent[];
	/** Whether a node that fails its `isReady` counts as not started. */
	readonly mustBeReady?: boolean;
	readonly onWait?: ((text: string) => void) | undefined;
}

/**
 * Waits for a system that does not work at the end of its run: a node has not come up, or a kind of operation still
 * fails. Returns undefined if there is nothing to wait for. The probes are not part of the history.
 */
export async function awaitRecovery(given: Wait): Promise<RecoveryOutcome | undefined> {
	const { test, cluster, prober, attempts, faults, mustBeReady = false, onWait } = given;
	// Such a system starts at once, and `progress` has judged it by its own limit.
	if (
		programTraitsOf(test.program).startsAtOnce &&
		test.recoveryLimitMs !== undefined &&
		test.options.recoveryLimitMs === undefined
	)
		return undefined;
	const outage = new Outage(test, attempts, faults, isQuiet(test.options) ? cluster.clock.now() : 0);
	const starting = (): ReadonlyMap<NodeId, number> => {
		const unready = mustBeReady && isDeterministic(cluster) ? cluster.unreadyNodes() : [];
		return new Map([...unready.map((node) => [node, 0] as const), ...cluster.startingNodes()]);
	};
	if (outage.outages.length === 0 && (faults.length === 0 || starting().size === 0)) return undefined;
	const failing = outage.outages.map(({ kind }) => kind);
	const waitMs = test.options.recoveryLimitMs ?? waitsMsOf(test).first;
	onWait?.(describeWait(test, failing, [...starting().keys()], waitMs));
	const wait = new RecoveryWait(given, outage, starting);
	try {
		await prober.drive((finish) => wait.begin(finish));
		return wait.recoveryOutcome();
	} catch (error) {
		const failure = programFailureOf(error, cluster.clock.now());
		if (failure === undefined) throw error;
		return { ...wait.recoveryOutcome(), end: failure };
	} finally {
		wait.finish();
	}
}

/**
 * Probes in rounds, with backoff. After each wait without a recovery, it restarts the affected nodes, up to three
 * starts.
 */
class RecoveryWait {
	readonly #test: PreparedTest;
	readonly #cluster: Cluster;
	readonly #outage: Outage;
	readonly #prober: Prober;
	readonly #faults: readonly FaultEvent[];
	/** They may refuse to work until their next start, so the wait begins with it. */
	readonly #afterError: readonly NodeId[];
	readonly #startingNodes: Cluster['startingNodes'];
	readonly #patience: Patience;
	#finish: ((error?: Error) => void) | undefined;
	#end: RecoveryOutcome['end'] = 'recovered';
	#starts = 1;
	#restartedAt: number | undefined;
	#brokenUntil: number;
	#failedUntil: number;
	#restarted: readonly NodeId[] = [];
	#logs: RecoveryOutcome['logs'] | undefined;
	#cancelPause = (): void => {};

	constructor(
		{ test, cluster, prober, faults, patience = {} }: Wait,
		outage: Outage,
		startingNodes: Cluster['startingNodes'],
	) {
		this.#patience = patience;
		this.#startingNodes = startingNodes;
		this.#afterError = nodesAfterError(faults);
		this.#faults = faults;
		this.#test = test;
		this.#cluster = cluster;
		this.#outage = outage;
		this.#prober = prober;
		this.#brokenUntil = outage.from;
		this.#failedUntil = outage.from;
	}

	begin(finish: (error?: Error) => void): void {
		this.#finish = finish;
		if (this.#afterError.length > 0) this.#restart(this.#afterError);
		else this.#probe();
	}

	finish(error?: Error): void {
		this.#cancelPause();
		this.#finish?.(error);
		this.#finish = undefined;
	}

	recoveryOutcome(): RecoveryOutcome {
		const notStarted = [...this.#starting].map(([node, failed]) => [node, Math.max(failed, this.#starts)] as const);
		return {
			outage: this.#outage,
			end: this.#end,
			brokenUntil: this.#brokenUntil,
			failedUntil: this.#failedUntil,
			endedAt: this.#cluster.clock.now(),
			notStarted: new Map(notStarted),
			restarted: this.#restarted,
			logs: this.#logs ?? this.#readLogs(),
		};
	}

	get #starting(): ReadonlyMap<NodeId, number> {
		return this.#startingNodes();
	}

	/** The end of the user's limit, if it applies. A limit of the checker `progress` is about all operations together. */
	get #limit(): number | undefined {
		const { options, recoveryLimitMs } = this.#test;
		const limitMs = this.#outage.isTotal ? recoveryLimitMs : options.recoveryLimitMs;
		return limitMs === undefined ? undefined : (this.#restartedAt ?? this.#outage.from) + limitMs * 1e6;
	}

	get #deadline(): number {
		const { startWaitMs } = this.#patience;
		if (startWaitMs !== undefined) return (this.#restartedAt ?? this.#outage.from) + startWaitMs * 1e6;
		const { first, later } = waitsMsOf(this.#test);
		const wait = Math.max((this.#starts === 1 ? first : later) * 1e6, startFactor * this.#cluster.startNanos);
		return this.#limit ?? (this.#restartedAt ?? this.#outage.from) + wait;
	}

	#probe(): void {
		const beganAt = this.#cluster.clock.now();
		const sendAll = ([probe, ...rest]: readonly RecoveryAttempt[]): void => {
			if (probe === undefined) {
				this.#prober.closeIdle();
				this.#decide(beganAt);
				return;
			}
			this.#prober.send(probe, (completion) => {
				this.#outage.hear(probe, completion);
				sendAll(rest);
			});
		};
		sendAll(this.#outage.beginRound());
	}

	/** Only a round that began after the deadline shows that the system has missed it. */
	#decide(roundBeganAt: number): void {
		if (this.#outage.outages.length === 0 && this.#starting.size === 0) this.finish();
		else {
			this.#brokenUntil = roundBeganAt;
			if (this.#outage.outages.length > 0) this.#failedUntil = roundBeganAt;
			if ([...this.#starting].some(([node, failed]) => failed >= this.#failedStartsMax(node))) {
				this.#end = 'never';
				this.finish();
			} else if (roundBeganAt < this.#deadline) this.#pause();
			else this.#restartOrGiveUp();
		}
	}

	/** The long wait protects a program from a false accusation. After a fault outside the promise, it is not accused anyway. */
	#failedStartsMax(node: NodeId): number {
		const isUnpromised = ({ fault }: FaultEvent): boolean =>
			'nodes' in fault &&
			fault.nodes.includes(node) &&
			namesOfFault(fault).some((name) => !this.#test.promise.has(name));
		return this.#patience.failedStarts ?? (this.#faults.some(isUnpromised) ? startsMin : Number.POSITIVE_INFINITY);
	}

	#pause(): void {
		const { clock } = this.#cluster;
		const waited = clock.now() - (this.#restartedAt ?? this.#outage.from);
		const pause = Math.min(pauseAfter(waited), this.#deadline - clock.now());
		this.#cancelPause = clock.setTimer(Math.max(0, Math.ceil(pause)), () => this.#probe());
	}

	#restartOrGiveUp(): void {
		this.#logs ??= this.#readLogs();
		const mayRestart = this.#limit === undefined && this.#patience.startWaitMs === undefined;
		const nodes = mayRestart && this.#starts < startsMin ? this.#nodesToRestart() : [];
		if (nodes.length === 0) {
			this.#end = this.#limit === undefined ? 'never' : 'limit';
			this.finish();
			return;
		}
		this.#starts++;
		this.#restarted = [...new Set([...this.#restarted, ...nodes])];
		this.#restart(nodes);
	}

	#restart(nodes: readonly NodeId[]): void {
		const kill = { kind: 'crash', nodes } as const;
		const unlessFailed = (then: () => void) => (error?: Error) => (error === undefined ? then() : this.finish(error));
		const restarted = (): void => {
			this.#restartedAt = this.#cluster.clock.now();
			this.#pause();
		};
		this.#cluster.inject(
			kill,
			unlessFailed(() => this.#cluster.heal(kill, unlessFailed(restarted))),
		);
	}

	/**
	 * A node that keeps exiting has used up its starts. A node that served clients after its last start needs no restart.
	 */
	#nodesToRestart(): readonly NodeId[] {
		const starting = this.#starting;
		if ([...starting.values()].some((failed) => failed >= startsMin)) return [];
		return starting.size > 0 ? [...starting.keys()] : this.#outage.restartedNodes;
	}

	#readLogs(): RecoveryOutcome['logs'] {
		return new Map(
			this.#cluster.nodes.map((node) => [node, logExcerpt(this.#cluster.logTail(node, logLinesRead), logLines)]),
		);
	}
}

/**
 * Says what a run waits for.
 *
 * @param failing the kinds of operations that still fail
 */
function describeWait(
	{ options }: PreparedTest,
	failing: readonly string[],
	starting: readonly NodeId[],
	waitMs: number,
): string {
	const have = (names: readonly string[]): string => `${listOf(names)} ${names.length === 1 ? 'has' : 'have'}`;
	const what =
		starting.length > 0 ? `${have(starting)} not come up` : `${have(failing.map((f) => `\`${f}\``))} stopped working`;
	const time = waitMs % 60_000 === 0 ? countOf(waitMs / 60_000, 'minute') : `${waitMs / 1000} s`;
	return `${what}; waiting up to ${time}${traitsOf(options.runtime).deterministic ? ' of virtual time' : ''} for a recovery`;
}

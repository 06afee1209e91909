/** Waits for a system that does not work at the end of its history. The probes are not part of the history. */

import { type FaultEvent, hasNoReply, type NodeId, namesOfFault, restartedBy } from '../../model/index.ts';
import { logExcerpt, logLinesRead } from '../../model/support/log-excerpt.ts';
import { listOf } from '../../model/support/words.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import { deadlineMsOf, expectedRecoveryMsOf } from '../drive/deadline.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { isQuiet } from '../prepare/recovery-limit.ts';
import { groupBy, isRefusedRegardlessOfData, isServed, type NewAttempt, type RecoveryAttempt } from './attempts.ts';
import { recoveredNanos } from './baseline.ts';
import { healedAtOf } from './calm-periods.ts';
import { expendableNodes } from './damaged-nodes.ts';
import { findKeyOutages, findRefusedKeys, wasRetried } from './key-outages.ts';
import { findOutages, type Outage } from './outages.ts';
import { ErrorProbes, OutageProbes, type ProbedErrors, type ProbedOutage } from './probe-series.ts';
import { Prober } from './prober.ts';
import { eventually, type RecoveringRun, restart, restartEmpty } from './recovering-run.ts';
import { type Events, errorsLikeStart, findSuspectErrors, hasWorkedAtFirst } from './suspect-errors.ts';

/** A node that has exited at this many starts in a row needs no further restart. */
export const failedStartsMin = 3;
/** The wait is at least this many times as long as the first start of the cluster took. */
const startFactor = 20;
const logLines = 10;
/** The probes for each failure need a client for each node. */
const probedAtOnceMax = 30;
/** The status with which a node asks its clients to slow down (RFC 6585, section 4). */
const tooManyRequests = 429;

/** What the wait has seen. Times are in nanoseconds. */
export interface RecoveryFacts {
	/** Whether all nodes have come up, and all awaited outages have ended, except for those of keys. */
	readonly hasRecovered: boolean;
	readonly outages: readonly ProbedOutage[];
	/** See `findRefusedKeys`. They are probed only if the system has recovered. */
	readonly refusedKeys: readonly ProbedOutage[];
	/** The errors that hit only some attempts, and were unfinished at the end of the history. */
	readonly errors: readonly ProbedErrors[];
	/** See `Prober`. */
	readonly servedProbes: readonly RecoveryAttempt[];
	/** See `testDuplicates`. */
	readonly newAttempts?: readonly NewAttempt[];
	/** For an endless failure without new operations: how the operations that had succeeded end if they are repeated. */
	readonly repeatedSuccesses?: readonly NewAttempt[];
	/** The nodes that were starting during the wait, with the last time at which they were. */
	readonly startingUntil: ReadonlyMap<NodeId, number>;
	/** The nodes that have not come up, with the number of their starts. */
	readonly notStarted: ReadonlyMap<NodeId, number>;
	/** In the simulation: why the last readiness check of each node has failed, if it has. */
	readonly whyNotReady: ReadonlyMap<NodeId, string | undefined>;
	/** The damaged nodes that refused to start, and were started with empty disks. */
	readonly emptied: readonly NodeId[];
	/** Whether the nodes that had an injected error were restarted before the wait. */
	readonly hasRestartedAfterErrors: boolean;
	/** The nodes that were restarted after the deadline. */
	readonly restarted: readonly NodeId[];
	readonly restartedAt: number | undefined;
	/** The limit of the test, if that was the deadline, in milliseconds. */
	readonly limitMs: number | undefined;
	/** From when the nodes had to start: the healing, or a restart after an injected error. */
	readonly from: number;
	readonly endedAt: number;
	/** The end of each node's log at the deadline. */
	readonly logs: ReadonlyMap<NodeId, readonly string[]>;
}

export interface RecoveryTask {
	readonly attempts: readonly RecoveryAttempt[];
	readonly spec: Pick<RunSpec, 'standby' | 'probesAllErrors'>;
	/** Whether a node that fails its `isReady` counts as not started. */
	readonly mustBeReady: boolean;
	/** Whether the run is invalid however this wait ends. */
	isAlreadyInvalid(): Promise<boolean>;
}

/**
 * Returns undefined if there is nothing to wait for. If the deadline is missed, the wait is repeated under load, and then after one
 * more restart of the affected nodes.
 *
 * The load can only acquit the system, and costs many times the `size` of a run. So a run with a size that is already invalid abandons
 * the wait instead, and rejects with the error of its `WorkLimit`.
 */
export async function awaitRecovery(run: RecoveringRun, task: RecoveryTask): Promise<RecoveryFacts | undefined> {
	const { cluster } = run;
	const wait = new RecoveryWait(run, task);
	if (!wait.isNeeded) return undefined;
	const hasRestartedAfterErrors = await wait.restartAfterErrors();
	await wait.untilDeadline();
	const emptied = await wait.replaceDamagedNodes();
	const logs = new Map(cluster.nodes.map((node) => [node, logExcerpt(cluster.logTail(node, logLinesRead), logLines)]));
	await wait.underLoad();
	const restarted = wait.nodesToRestart();
	let restartedAt: number | undefined;
	if (restarted.length > 0) {
		restartedAt = cluster.clock.now();
		await wait.afterRestartOf(restarted);
	}
	const endedAt = cluster.clock.now();
	await wait.untilKeysAreRetried();
	const facts = wait.facts(restarted);
	if (facts.hasRecovered) await wait.repeatFinalOperation();
	return { ...facts, hasRestartedAfterErrors, emptied, endedAt, restartedAt, logs };
}

/** The injections of the faults that were active at the last answer of these outages, or later. */
export function faultsBehind(outages: readonly Outage[], faults: readonly FaultEvent[]): readonly FaultEvent[] {
	// A kind without any answer, such as a final read, does not show when the others began to fail.
	const answered = outages.filter((outage) => Number.isFinite(outage.answeredAt));
	const answeredAt = Math.min(...(answered.length > 0 ? answered : outages).map((outage) => outage.answeredAt));
	const over = new Set(faults.filter(({ type, time }) => type === 'heal' && time < answeredAt).map(({ id }) => id));
	return faults.filter(({ type, id }) => type === 'inject' && !over.has(id));
}

class RecoveryWait {
	readonly #run: RecoveringRun;
	readonly #task: RecoveryTask;
	readonly #events: Events;
	readonly #outages: readonly OutageProbes[];
	readonly #refusedKeys: OutageProbes[];
	readonly #unfinished: readonly ErrorProbes[];
	readonly #startingUntil = new Map<NodeId, number>();
	readonly #prober: Prober;
	#from: number;
	#rounds = 0;
	#lookedAt = 0;

	constructor(run: RecoveringRun, task: RecoveryTask) {
		const { test, cluster, faults, history } = run;
		const { attempts, spec } = task;
		const events = { attempts, faults, exitTimes: cluster.exits().map(({ time }) => time) };
		const suspects = findSuspectErrors(test, events);
		const unprobed = spec.probesAllErrors ? [] : errorsLikeStart(suspects, events);
		const unfinished = suspects.filter((errors) => errors.type === 'unfinished' && !unprobed.includes(errors));
		this.#run = run;
		this.#task = task;
		this.#events = events;
		this.#prober = new Prober(test, cluster, history, attempts);
		const outages = [...findOutages(test, events, spec.standby), ...findKeyOutages(test, events)];
		this.#outages = outages.map((outage) => new OutageProbes(outage));
		this.#refusedKeys = findRefusedKeys(test, events).map((outage) => new OutageProbes(outage));
		this.#unfinished = unfinished.map((errors) => new ErrorProbes(errors, attempts));
		this.#from = Math.min(healedAtOf(faults, test.options), cluster.clock.now());
		// Nothing is known about the time without requests.
		if (isQuiet(test.options)) this.#countFromNow();
	}

	get isNeeded(): boolean {
		return this.#outages.length + this.#refusedKeys.length + this.#errors.length + this.#starting.size > 0;
	}

	/** A node may refuse to work from an injected error until its next start. Returns whether it has restarted any. */
	async restartAfterErrors(): Promise<boolean> {
		const nodes = nodesAfterError(this.#run.faults);
		if (nodes.length === 0 || this.#hasRecovered) return false;
		await restart(this.#run.cluster, nodes);
		this.#countFromNow();
		return true;
	}

	/** An operator would give an empty disk to a node that refuses its damaged files. Returns these nodes. */
	async replaceDamagedNodes(): Promise<readonly NodeId[]> {
		const nodes = expendableNodes(this.#run).filter((node) => (this.#starting.get(node) ?? 0) >= failedStartsMin);
		if (nodes.length === 0) return nodes;
		await restartEmpty(this.#run.cluster, nodes);
		this.#countFromNow();
		await this.untilDeadline();
		return nodes;
	}

	async untilDeadline(since: number = this.#dueAt, deadlineMs: number = this.#deadlineMs): Promise<void> {
		await eventually(this.#run, {
			what: this.#condition,
			since,
			deadlineMs,
			look: () => this.#look(),
			isHopeless: () => this.#isBeyondBound || this.#hasUsedUpStarts || this.#isOnlyToReview,
		});
	}

	async underLoad(): Promise<void> {
		if (this.#starting.size > 0 || this.#isFinal || this.#isOnlyToReview) return;
		const { attempts } = this.#task;
		const errors = this.#errors
			.map(({ result }) => result)
			.filter((one) => one.endedAt === undefined && one.isConfirmed);
		const unmet = [...this.#awaited, ...errors.map(({ kind, failed }) => ({ kind, nodes: [failed[0].node] }))];
		if (unmet.length === 0) return;
		if (this.#run.test.options.size !== undefined && (await this.#task.isAlreadyInvalid()))
			throw this.#run.workLimit.abandonNeedlessWait(this.#condition);
		const failing = attempts.filter((one) =>
			unmet.some(({ kind, nodes }) => one.kind === kind && nodes.includes(one.node)),
		);
		await this.#prober.withLoad(failing, () => this.untilDeadline(this.#run.cluster.clock.now()));
		// The load itself may have made the probes fail.
		await this.#look();
	}

	/**
	 * Keys get no new operations, and a node that is still recovering may store its error for a probe. So if only keys fail, the first
	 * probe after the restart comes at the deadline.
	 */
	async afterRestartOf(nodes: readonly NodeId[]): Promise<void> {
		const { cluster } = this.#run;
		const onlyKeysFail = this.#servesAgain;
		await restart(cluster, nodes);
		const since = cluster.clock.now();
		if (!onlyKeysFail) return this.untilDeadline(since);
		await eventually(this.#run, {
			what: 'keys to work again',
			since,
			deadlineMs: this.#deadlineMs,
			look: async () => 1,
		});
		await this.untilDeadline(cluster.clock.now(), this.#run.test.expectedRecoveryMs);
	}

	/** A key that may be meant to fail gets some retries instead of a wait until the deadline. */
	async untilKeysAreRetried(): Promise<void> {
		await eventually(this.#run, {
			what: 'keys to work again',
			since: this.#from,
			deadlineMs: expectedRecoveryMsOf(this.#run),
			look: () => this.#lookAtKeys(),
		});
	}

	/** A probe may leave work for the next operation, such as a prepared transaction. That must not block the later checks. */
	async repeatFinalOperation(): Promise<void> {
		const last = this.#task.attempts.findLast(isServed);
		if (last === undefined || this.#run.test.workload.finalOperations === undefined) return;
		await this.#prober.drive((finish) => this.#prober.send(last, last.node, () => finish()));
	}

	/** A node that has served clients since its last start needs no restart. */
	nodesToRestart(): readonly NodeId[] {
		const starting = this.#starting;
		const hasFailedStarts = [...starting.values()].some((failed) => failed >= failedStartsMin);
		if (this.#hasRecovered || this.#isFinal || hasFailedStarts) return [];
		if (starting.size > 0) return [...starting.keys()];
		return [...new Set(faultsBehind(this.#awaited, this.#run.faults).flatMap(restartedBy))];
	}

	facts(
		restarted: readonly NodeId[],
	): Omit<RecoveryFacts, 'hasRestartedAfterErrors' | 'emptied' | 'endedAt' | 'restartedAt' | 'logs'> {
		const { cluster } = this.#run;
		const starts = (node: NodeId): number => (restarted.includes(node) ? 2 : 1);
		const stillStarting = [...this.#starting.keys()].map((node) => [node, this.#lookedAt] as const);
		return {
			hasRecovered: this.#servesAgain,
			outages: this.#outages.map(({ result }) => result),
			refusedKeys: this.#refusedKeys.map(({ result }) => result).filter(({ rounds }) => rounds > 0),
			errors: this.#errors.map(({ result }) => result),
			servedProbes: [...this.#prober.served],
			startingUntil: new Map([...this.#startingUntil, ...stillStarting]),
			notStarted: new Map([...this.#starting].map(([node, failed]) => [node, Math.max(failed, starts(node))])),
			whyNotReady: new Map(
				isDeterministic(cluster) ? cluster.nodes.map((node) => [node, cluster.whyNotReady(node)]) : [],
			),
			restarted,
			limitMs: this.#limitMs,
			from: this.#from,
		};
	}

	async #look(): Promise<number> {
		this.#lookedAt = this.#run.cluster.clock.now();
		for (const [node, failed] of this.#starting) this.#startingUntil.set(node, this.#lastSeenDown(node, failed));
		if (this.#rounds++ > 0 && this.#awaited.length > 0) await this.#repeatOtherKinds();
		const ofCluster = this.#outages.filter(({ result }) => result.scope === 'cluster');
		await this.#probe(ofCluster);
		// While no node serves a kind, probes of single nodes show nothing new.
		const down = ofCluster.filter(isOpen).map(({ result }) => result.kind);
		await this.#probeUntilNoneEnds(this.#outages.filter(({ result }) => !down.includes(result.kind)));
		await this.#probe(this.#errors);
		if (this.#hasRecovered && !this.#errors.some(isOpen)) return 0;
		// A long wait for other failures must not give locks more time.
		if (this.#lookedAt >= this.#expectedAt) await this.#lookAtKeys();
		return 1;
	}

	/** Retries show whether the failures of a key are chance. They are sent when the recovery should be over. */
	async #lookAtKeys(): Promise<number> {
		if (!this.#servesAgain) return 0;
		await this.#probe(this.#refusedKeys.filter(({ result }) => result.rounds === 0));
		while (this.#keysToRetry.length > 0) {
			if (this.#run.cluster.clock.now() < this.#expectedAt) return 1;
			await this.#probeUntilNoneEnds(this.#keysToRetry);
		}
		return 0;
	}

	/** After a failed start, a node counts as starting until it has stayed up. If it does, it was up since that start. */
	#lastSeenDown(node: NodeId, failedStarts: number): number {
		const exit = this.#run.cluster.exits().findLast((one) => one.node === node);
		return failedStarts === 0 || exit === undefined ? this.#lookedAt : Math.max(this.#from, exit.time);
	}

	/**
	 * Probes that are sent together may fail because of each other, as in a service that sheds load. So an error confirms no outage that
	 * ends when it is repeated among fewer probes.
	 */
	async #probeUntilNoneEnds(outages: readonly OutageProbes[]): Promise<void> {
		const open = outages.filter(isOpen);
		const earlier = new Map(open.map((one) => [one, one.result]));
		await this.#probe(open);
		if (open.every(isOpen)) return;
		const withErrors = open.filter((one) => isOpen(one) && !hasNoReply(one.result.last));
		await this.#probeUntilNoneEnds(open);
		for (const one of withErrors.filter((each) => !isOpen(each))) {
			const { seenAt, isConfirmed } = earlier.get(one)!;
			one.result = { ...one.result, seenAt, isConfirmed };
		}
	}

	async #probe(all: readonly (OutageProbes | ErrorProbes)[]): Promise<void> {
		const open = all.filter(isOpen);
		const ofKeys = this.#outages.filter((one) => one.result.scope === 'key' && open.includes(one));
		for (let first = 0; first < open.length; first += probedAtOnceMax)
			await this.#roundOf(open.slice(first, first + probedAtOnceMax));
		this.#suspectKeysOf(ofKeys.flatMap(({ result }) => result.refusal ?? []));
	}

	/**
	 * The probes begin at once, except for those that may have met a rate limit. They keep to the rate of the test. They back off only
	 * if the node asks for that, because a lock must not get more time.
	 */
	#roundOf(batch: readonly (OutageProbes | ErrorProbes)[]): Promise<void> {
		const { clock } = this.#run.cluster;
		const interval = Math.ceil(1e9 / this.#run.test.options.rate);
		let left = batch.length;
		let delay = 0;
		return this.#prober.drive((finish) => {
			for (const one of batch) {
				const begin = (): void => one.round(this.#prober, clock, () => --left === 0 && finish());
				if (one instanceof OutageProbes && isRefusedRegardlessOfData(one.result.last)) {
					const { last, rounds } = one.result;
					const backoff = last.status === tooManyRequests ? Math.min(recoveredNanos, interval * 2 ** rounds) : 0;
					delay = Math.max(delay + interval, backoff);
					clock.setTimer(delay, begin);
				} else begin();
			}
		});
	}

	/** A probe that ends the failures of a key with a refusal may have met a lock. It counts like a refusal in the history. */
	#suspectKeysOf(refusals: readonly RecoveryAttempt[]): void {
		if (refusals.length === 0) return;
		const attempts = [...this.#events.attempts, ...refusals];
		for (const outage of findRefusedKeys(this.#run.test, { ...this.#events, attempts })) {
			if (refusals.includes(outage.failed.at(-1)!)) this.#refusedKeys.push(new OutageProbes(outage));
		}
	}

	/** One kind may depend on another, as a `dequeue` does on an `enqueue`. */
	async #repeatOtherKinds(): Promise<void> {
		const others = this.#task.attempts.filter(isServed);
		const failing = this.#awaited.map(({ kind }) => kind);
		const probes = groupBy(others, ({ kind }) => kind).flatMap((served) => served.slice(-1));
		let left = probes.filter(({ kind }) => !failing.includes(kind));
		if (left.length === 0) return;
		await this.#prober.drive((finish) => {
			for (const probe of left) {
				this.#prober.send(probe, probe.node, () => {
					left = left.filter((other) => other !== probe);
					if (left.length === 0) finish();
				});
			}
		});
	}

	#countFromNow(): void {
		this.#from = this.#run.cluster.clock.now();
		for (const one of this.#outages) one.result = { ...one.result, from: this.#from, seenAt: this.#from };
	}

	get #condition(): string {
		const kinds = new Set([...this.#outages, ...this.#errors].map(({ result }) => `\`${result.kind}\``));
		const starting = [...this.#starting.keys()];
		const conditions: string[] = [];
		if (starting.length > 0) conditions.push(`${listOf(starting)} to come up`);
		if (kinds.size > 0) conditions.push(`${listOf([...kinds])} to work again`);
		return conditions.join(' and ');
	}

	get #deadlineMs(): number {
		const { cluster, patience } = this.#run;
		return patience?.startWaitMs ?? deadlineMsOf(this.#run, (startFactor * cluster.startNanos) / 1e6);
	}

	/** Each failure gets the whole wait. */
	get #dueAt(): number {
		const errors = this.#errors.map(({ result }) => result.failed[0].from);
		return Math.max(this.#from, ...this.#awaited.map(({ from }) => from), ...errors);
	}

	/** The errors that hit only some attempts. The others are part of an outage, until its node answers again. */
	get #errors(): readonly ErrorProbes[] {
		const awaited = this.#awaited;
		return this.#unfinished.filter(({ result: { kind, failed, mayBeOutage } }) => {
			const shares = (outage: Outage): boolean => outage.failed.some((one) => failed.includes(one));
			if (awaited.some((outage) => outage.kind === kind && (outage.scope === 'cluster' || shares(outage))))
				return false;
			const ofNode = this.#outages.find(
				({ result }) => result.scope !== 'key' && result.nodes.length === 1 && shares(result),
			);
			return ofNode?.result.hasAnswer ?? !mayBeOutage;
		});
	}

	get #awaited(): readonly ProbedOutage[] {
		return this.#outages
			.filter(isOpen)
			.map(({ result }) => result)
			.filter(({ isAwaited }) => isAwaited);
	}

	get #starting(): ReadonlyMap<NodeId, number> {
		const { cluster, faults } = this.#run;
		if (faults.length === 0) return new Map();
		const unready = this.#task.mustBeReady && isDeterministic(cluster) ? cluster.unreadyNodes() : [];
		return new Map([...unready.map((node) => [node, 0] as const), ...cluster.startingNodes()]);
	}

	get #keysToRetry(): readonly OutageProbes[] {
		return [
			...this.#outages.filter(({ result }) => result.scope === 'key' && !result.isAwaited && !hasNoReply(result.last)),
			...this.#refusedKeys,
		].filter((one) => isOpen(one) && !wasRetried(one.result));
	}

	get #expectedAt(): number {
		return this.#from + expectedRecoveryMsOf(this.#run) * 1e6;
	}

	/** Whether the system has recovered, except for some keys. */
	get #servesAgain(): boolean {
		return this.#starting.size === 0 && this.#awaited.every(({ scope }) => scope === 'key');
	}

	get #hasRecovered(): boolean {
		return this.#awaited.length === 0 && this.#starting.size === 0;
	}

	/** Whether nothing more is tried after the deadline. */
	get #isFinal(): boolean {
		return this.#limitMs !== undefined || this.#run.patience?.startWaitMs !== undefined || this.#hasUsedUpStarts;
	}

	get #limitMs(): number | undefined {
		const { options, recoveryLimitMs } = this.#run.test;
		return this.#isBeyondBound ? recoveryLimitMs : options.recoveryLimitMs;
	}

	/** The bound of the checker `progress` is about all operations together. */
	get #isBeyondBound(): boolean {
		const { recoveryLimitMs } = this.#run.test;
		if (recoveryLimitMs === undefined || this.#prober.hasAnswer) return false;
		const servedAt = this.#task.attempts.findLast(isServed)?.to ?? 0;
		return this.#awaited.some(
			({ scope, from }) => scope === 'cluster' && from >= servedAt && this.#lookedAt >= from + recoveryLimitMs * 1e6,
		);
	}

	/** Errors that a run without faults has had early never make it invalid, so it is enough to see that they last. */
	get #isOnlyToReview(): boolean {
		const { test, faults } = this.#run;
		const { attempts } = this.#task;
		if (
			faults.length > 0 ||
			!this.#hasRecovered ||
			this.#lookedAt < attempts.at(-1)!.from + test.expectedRecoveryMs * 1e6
		)
			return false;
		return !this.#errors.filter(isOpen).some(({ result }) => hasWorkedAtFirst(result, result.latest!, attempts));
	}

	/** The long wait protects a program from a false accusation. After a fault outside the promise, it is not accused anyway. */
	get #hasUsedUpStarts(): boolean {
		const { test, faults, patience } = this.#run;
		const unpromised = faults.filter(({ fault }) => namesOfFault(fault).some((name) => !test.promise.has(name)));
		const excused = unpromised.flatMap(({ fault }) => ('nodes' in fault ? fault.nodes : []));
		const startsMax = (node: NodeId): number =>
			patience?.failedStarts ?? (excused.includes(node) ? failedStartsMin : Number.POSITIVE_INFINITY);
		return [...this.#starting].some(([node, failed]) => failed >= startsMax(node));
	}
}

function isOpen({ result }: OutageProbes | ErrorProbes): boolean {
	return result.endedAt === undefined;
}

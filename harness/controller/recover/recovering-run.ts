import { type History, type NodeId, UsageError } from '../../model/index.ts';
import { typeOutsideJson } from '../../model/support/json.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { enterWait, type Waiting, workDeadlineMsOf } from '../drive/deadline.ts';
import { Eventually, type Waited } from '../drive/eventually.ts';
import type { WorkLimit } from '../drive/work-limit.ts';

/** A run whose faults are healed and whose operations have ended. Its cluster still runs. */
export interface RecoveringRun extends Waiting {
	readonly cluster: Cluster;
	readonly history: History;
	readonly workLimit: WorkLimit;
}

export interface AwaitedCondition {
	/** The condition, for the progress message: `the replicas to agree`. */
	readonly what: string;
	/** Returns how many things are missing: see `Eventually`. */
	look(): Promise<number>;
	/** Whether the last look has shown that a further wait changes nothing. */
	isHopeless?(): boolean;
	/** When it became due, in nanoseconds. Default: now. */
	readonly since?: number;
	/** Default: that for background work. */
	readonly deadlineMs?: number;
}

/** Lets the cluster's time pass until a condition is met, its deadline is over, or the run has reached its `WorkLimit`. */
export async function eventually(run: RecoveringRun, condition: AwaitedCondition): Promise<Waited> {
	const { clock } = run.cluster;
	const { since = clock.now(), deadlineMs = workDeadlineMsOf(run) } = condition;
	const wait = new Eventually(deadlineMs, since);
	using _ = enterWait(condition.what, deadlineMs, run.test);
	for (;;) {
		const beganAt = clock.now();
		const pause = wait.afterLook(await condition.look(), beganAt, clock.now());
		if (pause === undefined || condition.isHopeless?.()) return wait.waited;
		if (!run.workLimit.allowsPause(condition.what, since)) return wait.waited;
		await sleep(run.cluster, pause);
	}
}

export function sleep(cluster: Cluster, nanos: number): Promise<void> {
	return cluster.drive((finish) => void cluster.clock.setTimer(nanos, finish));
}

/** Kills nodes and starts them again, as an operator would. It is not recorded as a fault. */
export function restart(cluster: Cluster, nodes: readonly NodeId[]): Promise<void> {
	return injectAndHeal(cluster, { kind: 'crash', nodes });
}

/** The same with empty disks. */
export function restartEmpty(cluster: Cluster, nodes: readonly NodeId[]): Promise<void> {
	return injectAndHeal(cluster, { kind: 'disk-wipe', nodes });
}

function injectAndHeal(cluster: Cluster, fault: Parameters<Cluster['inject']>[0]): Promise<void> {
	return cluster.drive((finish) =>
		cluster.inject(fault, (error) => (error ? finish(error) : cluster.heal(fault, finish))),
	);
}

/** Throws a `UsageError` for data that cannot be compared: all maps, sets and dates would count as equal. */
export function assertComparable(data: unknown, subject: string): void {
	const type = typeOutsideJson(data);
	if (type === undefined) return;
	throw new UsageError(`Expected ${subject} to return plain objects, lists, strings and numbers, got a \`${type}\``);
}

/**
 * The control run for requests that keep failing: does a system with the same data and no fault fail them too, as when the clients have
 * bought the last item?
 */
import { contactsOf, homeOf, type NodeId, replicaGroupsOf } from '../../../model/index.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { ReplayStep } from '../../plan/replay-script.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import {
	type AttemptEnd,
	codeOf,
	groupBy,
	hasFailed,
	invocationOf,
	isDeclined,
	isRefusedRegardlessOfData,
	isServed,
	keyOf,
	kindAtNode,
	kindOnKey,
	type RecoveryAttempt,
} from '../../recover/attempts.ts';
import { keyRetries } from '../../recover/key-outages.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { onlyStart } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import type { RecoveredRun } from './describe-outage.ts';

type Attempts = readonly RecoveryAttempt[];

/** What a replay assumes where the history does not tell. */
interface Variant {
	/** Which of the attempts that may have changed the data have done so, and in which order. */
	readonly effectsOf: (attempts: Attempts) => Attempts;
	/** Another node may be the leader or have the shard in a replay. The probes for a node go this many nodes further in its role. */
	readonly shift: number;
}

/** Reports the outages that no variant of the replay has. */
export function unlessReplayFails(
	all: readonly ProbedOutage[],
	findingOf: (outage: ProbedOutage) => RunFinding,
	run: RecoveredRun,
): readonly RunFinding[] {
	const byReplay = (
		outages: readonly ProbedOutage[],
		[variant, ...others]: readonly Variant[],
	): readonly RunFinding[] => {
		if (outages.length === 0 || variant === undefined) return outages.map(findingOf);
		const probesAt = probeTimeOf(outages, run);
		const probes = outages.map((outage) => probesFor(outage, variant, probesAt, run));
		const retries = Array.from({ length: keyRetries }, () => probes.flat())
			.flat()
			.sort((a, b) => a.from - b.from);
		const replay = new Replay(variant.effectsOf(changesBefore(outages, run)), retries, probesAt, run);
		const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
			if (control instanceof Error) return byReplay(outages, others);
			const left = outages.filter(
				(outage, i) => !failsAlike(outage, replay.answersTo(probes[i]!, control), control, run),
			);
			return byReplay(left, others);
		};
		return [{ checker: 'recovery', level: 'open', control: replay.spec, conclude }];
	};
	const variants = [
		...[inLikelyOrder, onlyServed, inOppositeOrder].map((effectsOf) => ({ effectsOf, shift: 0 })),
		...nodesWithClients(run)
			.map((_, shift) => ({ effectsOf: inLikelyOrder, shift }))
			.slice(1),
	];
	const errors = all.filter((outage) => !isRefusal(outage));
	return [...byReplay(all.filter(isRefusal), variants), ...byReplay(errors, variants)];
}

function isRefusal({ failed }: ProbedOutage): boolean {
	return isDeclined(failed.at(-1)!);
}

/** Its last request for each node to ask. Unless the replay has used its key long before, it is sent again when a warm-up is over. */
function probesFor(outage: ProbedOutage, { shift }: Variant, probesAt: number, run: RecordedRun): Attempts {
	const { failed, nodes } = outage;
	const request = failed.at(-1)!;
	const reachable = nodesWithClients(run);
	const asked = replicaGroupsOf(run.test.program, run.test.nodes).flatMap((group) => {
		const role = group.filter((node) => reachable.includes(node));
		return role.filter((_, i) => nodes.includes(role.at((i - shift) % role.length)!));
	});
	const warmAt = Math.max(probesAt, run.attempts.at(-1)!.from) + run.test.expectedRecoveryMs * 1e6;
	const times = isRefusal(outage) && servesKeyOf(request, run) ? [probesAt] : [probesAt, warmAt];
	return times.flatMap((from) => asked.map((node) => ({ ...request, node, from })));
}

/** The attempts and probes that may have changed the data, apart from the failures in question. */
function changesBefore(outages: readonly ProbedOutage[], { attempts, history, recovery }: RecoveredRun): Attempts {
	const failed = new Set(outages.flatMap((outage) => outage.failed));
	// A reply may have come after its thread had stopped waiting.
	const untilReply = (one: RecoveryAttempt): RecoveryAttempt =>
		isServed(one) ? { ...one, to: history.operation(one.invoked).completedAt } : one;
	const changes = attempts.filter((one) => one.type !== 'fail' && !failed.has(one));
	return [...changes.map(untilReply), ...recovery.servedProbes];
}

/** In the order of the replies. An operation that ended in `info` takes effect at once. */
function inLikelyOrder(attempts: Attempts): Attempts {
	const timeOf = (one: RecoveryAttempt): number => (isServed(one) ? one.to : one.from);
	return attempts.toSorted((a, b) => timeOf(a) - timeOf(b));
}

function onlyServed(attempts: Attempts): Attempts {
	return inLikelyOrder(attempts.filter(isServed));
}

/** The other of two concurrent writes wins, and an operation that ended in `info` takes effect late. */
function inOppositeOrder(attempts: Attempts): Attempts {
	const movedTo = new Map<RecoveryAttempt, number>();
	for (const stream of groupBy(onlyServed(attempts), kindOnKey)) {
		const left = [...stream];
		while (left.length > 1) {
			const last = left.pop()!;
			if (last.from < left.at(-1)!.to) movedTo.set(last, left.pop()!.to - 1);
		}
	}
	const timeOf = (one: RecoveryAttempt): number => movedTo.get(one) ?? one.to;
	return attempts.toSorted((a, b) => timeOf(a) - timeOf(b));
}

/**
 * Time may explain a refusal, as when an offer expires. It explains no error, so such a replay waits only until the nodes have begun to
 * serve.
 */
function probeTimeOf(outages: readonly ProbedOutage[], { attempts }: RecordedRun): number {
	if (outages.every(isRefusal)) return Math.max(...outages.map(({ seenAt }) => seenAt));
	const served = attempts.filter(isServed);
	const ofKinds = served.filter((one) => outages.some(({ kind }) => kind === one.kind));
	return Math.max(served[0]?.to ?? 0, ...groupBy(ofKinds, kindAtNode).map(([first]) => first.to));
}

/** Whether the replay has the data of the key, and never serves the request either. The key may have another id there. */
function failsAlike(outage: ProbedOutage, answers: Attempts, control: RecordedRun, run: RecordedRun): boolean {
	const { failed, nodes, last } = outage;
	const request = failed.at(-1)!;
	// Since the request, a node may have become a standby, or the data may have changed.
	const hasNewReason = hasFailed(last) ? nodes.length === 1 : !isRefusedRegardlessOfData(last);
	const codes = (hasNewReason ? [request, last] : [request]).map(codeOf);
	const alike = answers.find((one) => codes.includes(codeOf(one)));
	if (alike === undefined || answers.some(isServed) || !explainsRetries(outage, answers)) return false;
	return servesKeyOf(alike, control) || !servesKeyOf(request, run);
}

/** A request may have been refused for a good reason, while its retries meet errors or a lock. The replay must then meet these too. */
function explainsRetries({ nodes, retries }: ProbedOutage, answers: Attempts): boolean {
	const codes = new Set(answers.map(codeOf));
	const isUnexplained = (retry: AttemptEnd): boolean =>
		(hasFailed(retry) || isRefusedRegardlessOfData(retry)) && !codes.has(codeOf(retry));
	const latest = nodes.map((node) => retries.filter((one) => one.node === node).slice(-keyRetries));
	return !latest.some((ofNode) => ofNode.length > 0 && ofNode.every(isUnexplained));
}

function servesKeyOf(request: RecoveryAttempt, run: RecordedRun): boolean {
	const key = keyOf(request);
	return sinceCreation(request, run).some((one) => isServed(one) && keyOf(one) === key);
}

/** A service may give a new object the id of a deleted one. Earlier attempts with that id then say nothing about the object. */
function sinceCreation(request: RecoveryAttempt, { attempts, history, test }: RecordedRun): Attempts {
	const { objects } = test.workload;
	if (objects === undefined) return attempts;
	const { recalled, createdBy } = objects.record(history, {});
	const used = objects.read(recalled).usedBy(invocationOf(request, history));
	const createsIt = (one: RecoveryAttempt): boolean => used.includes(createdBy(history.operation(one.invoked)) ?? '');
	return attempts.slice(Math.max(0, attempts.findLastIndex(createsIt)));
}

/** Sends a fresh system some changes, and then the probes. Each goes to its own `node`. */
export class Replay {
	readonly spec: RunSpec;
	readonly #probes: Attempts;

	/** @param probesAt when the probes begin, in nanoseconds. Earlier changes keep their times, and later ones are sent without pauses */
	constructor(changes: Attempts, probes: Attempts, probesAt: number, run: RecordedRun) {
		const { history, test } = run;
		const objects = test.workload.objects?.record(history, {});
		const isRecorded = ({ invoked, from }: RecoveryAttempt): boolean => history.event(invoked).time === from;
		const stepOf = (attempt: RecoveryAttempt, notBefore: number): ReplayStep => ({
			invocation: invocationOf(attempt, history),
			notBefore,
			threads: threadsFor(attempt, run),
			served: isServed(attempt) ? { from: attempt.from, to: attempt.to } : undefined,
			creates: isRecorded(attempt) ? objects?.createdBy(history.operation(attempt.invoked)) : undefined,
		});
		const replay = [
			...(objects?.learning ?? []).map((invocation) => ({ invocation, notBefore: 0, threads: [0] })),
			...changes.map((change) => stepOf(change, Math.min(change.from, probesAt))),
			...probes.map((probe) => stepOf(probe, Math.max(probe.from, probesAt))),
		];
		this.spec = { ...onlyStart(run), replay };
		this.#probes = probes;
	}

	/** How these probes have ended. A replay that has ended early has no answers, and nor has a request for an object that it lacks. */
	answersTo(probes: Attempts, { attempts, end }: RecordedRun): Attempts {
		if ('error' in end) return [];
		const answers = attempts.slice(attempts.length - this.#probes.length);
		return answers.filter(({ f }, i) => probes.includes(this.#probes[i]!) && f === this.#probes[i]!.f);
	}
}

/** A failed attempt is sent once. One that was served gets retries, at each node in turn. */
function threadsFor(attempt: RecoveryAttempt, run: RecordedRun): readonly number[] {
	const nodes = nodesWithClients(run);
	const { concurrency } = run.test.options;
	const first = Math.max(0, nodes.indexOf(attempt.node));
	return Array.from({ length: isServed(attempt) ? keyRetries : 1 }, (_, i) => {
		const index = (first + i) % nodes.length;
		// Its own client may have a session that it needs.
		return nodes[index] === homeOf(attempt.process, concurrency, nodes) ? attempt.process % concurrency : index;
	});
}

/** The position of each is the first thread that contacts it. */
function nodesWithClients({ test }: RecordedRun): readonly NodeId[] {
	return contactsOf(test.program, test.nodes).slice(0, test.options.concurrency);
}

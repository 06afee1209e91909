/** The trail of a lost, doubled or half-done job: the requests, statements and commands that carried it from node to node. */
import {
	type Anomaly,
	type FaultEvent,
	type History,
	isFields,
	isSameJson,
	type JsonValue,
	type Operation,
	type Story,
	wrongAnswerOf,
} from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';
import { countOf } from '../../model/support/words.ts';
import type { Conversation } from '../../wire/conversation.ts';
import { wireOf } from '../../wire/wire-reader.ts';
import { undecodedGaps } from '../overlap/overlap.ts';
import { Suspects } from '../overlap/suspects.ts';
import { serviceOf, tasksOf } from '../overlap/tasks.ts';
import { Threads } from '../overlap/threads.ts';
import { missingValuesOf, proofOf } from '../proof.ts';
import type { TracedRun } from '../trace-calls.ts';
import { closingOf, explainEnd } from './end.ts';
import { explainFork } from './fork.ts';
import { type Hop, hopsOf, markJobs, roleOf } from './hops.ts';
import { replicationSteps } from './replication.ts';
import { type Explanation, HopSteps, timeOf } from './steps.ts';
import { valuesIn } from './values.ts';

/** A run with its trace, and with the calls of its programs. */
export interface FollowedRun extends Pick<TracedRun, 'calls' | 'gapsOf'> {
	readonly record: Pick<TracedRun['record'], 'history' | 'faults' | 'trace'>;
}

/** What the search for a trail looks at. */
interface Search {
	readonly anomaly: Anomaly;
	readonly history: History;
	readonly suspects: Suspects;
	readonly conversations: readonly Conversation[];
	readonly threads: Threads;
	/** All hops until the anomaly showed. */
	readonly hops: readonly Hop[];
	readonly faults: readonly FaultEvent[];
}

interface Trail {
	readonly job?: string;
	readonly hops: readonly Hop[];
	readonly explanation: Explanation | undefined;
}

const lostKinds = /^(lost-(effect|element)|half-done|uncompensated)$/;
const doubledKinds = /^doubled-|^duplicated-element$|^(invented|impossible)-value$/;

/** The number of hops that are shown besides those of the explanation. */
const hopsMax = 8;

/**
 * Returns the steps of the trail with the code that sent each, and a likely cause if the trace shows one. A value that one replica lacks
 * has the messages that carried it instead. Returns nothing for other anomalies, and if no node has sent the job to another.
 *
 * @param faults the faults that the anomaly needs. Default: all faults of the run.
 */
export function trailOf(
	anomaly: Anomaly,
	{ record, calls, gapsOf }: FollowedRun,
	faults: readonly FaultEvent[] = record.faults,
): Partial<Story> {
	const kind = anomaly.kind ?? anomaly.type;
	const { history } = record;
	const isOfJob = lostKinds.test(kind) || doubledKinds.test(kind);
	const missing = missingValuesOf(anomaly, history);
	if (record.trace === undefined || (!isOfJob && missing.length === 0)) return {};
	const { conversations, undecoded } = wireOf(record.trace());
	const suspects = new Suspects(anomaly, history);
	const threads = new Threads(conversations, calls);
	const all = hopsOf(conversations);
	const hops = all.filter((hop) => timeOf(hop) <= suspects.time);
	const search = { anomaly, history, suspects, conversations, threads, hops, faults };
	const isLost = lostKinds.test(kind);
	const isComplete = undecoded.length === 0;
	const trail = isOfJob
		? (trailOfJob(search, isLost, isComplete) ?? (isLost ? undefined : trailOfOperation(search)))
		: undefined;
	const words = new HopSteps(hops, threads);
	if (trail === undefined || trail.hops.every(isBetweenReplicas)) {
		const { wrong } = proofOf(anomaly, history);
		const until = wrong?.completedAt ?? Number.POSITIVE_INFINITY;
		const replication = { hops: all, operations: [...history.operations()], words, isComplete, until };
		const steps = missing.flatMap((value) => replicationSteps(value, replication));
		if (steps.length > 0) return { steps, gaps: undecodedGaps(undecoded) };
	}
	if (trail === undefined) return {};
	const { notes = new Map<Hop, string>(), end, cause } = trail.explanation ?? {};
	const kept = withoutRepetitions(trail.hops).filter((hop) => !notes.has(hop));
	const own = new Set([...kept.slice(0, hopsMax / 2), ...kept.slice(-hopsMax / 2), ...notes.keys()]);
	const leftOut = trail.hops.filter((hop) => !own.has(hop)).length;
	const closings = trail.hops.filter((hop) => own.has(hop)).map((hop) => closingOf(hop, hops));
	const shown = [...new Set([...own, ...closings])].sort((a, b) => timeOf(a) - timeOf(b));
	const steps = shown.map((hop) => words.stepOf(hop, trail.job, notes.get(hop)));
	if (end) steps.push({ time: end.time, kind: 'state', subject: end.node, text: end.text, ...words.codeOf(end.hop) });
	const gaps = [
		...(leftOut > 0 ? [`The steps leave out ${countOf(leftOut, 'other request')} of the trail.`] : []),
		...undecodedGaps(undecoded),
		...shown.flatMap((hop) => gapsOf(words.stackOf(hop))),
	];
	return { steps, gaps, ...(cause && { likelyCause: { text: cause.text, ...words.codeOf(cause.hop) } }) };
}

function isBetweenReplicas({ conversation: { from, to } }: Hop): boolean {
	return roleOf(from) === roleOf(to);
}

/** @param isComplete whether all connections were decoded. Otherwise the job may have gone on unseen */
function trailOfJob(search: Search, isLost: boolean, isComplete: boolean): Trail | undefined {
	const { anomaly, history, suspects, faults } = search;
	const job = idOf(anomaly.details?.['id'] ?? anomaly.details?.['value']);
	const submission = suspects.proof.find(({ input }) => idOf(input) === job);
	if (job === undefined || submission === undefined) return undefined;
	const submissions = [...history.operations()].filter(({ f, input }) => f === submission.f && idOf(input));
	if (submissions.some(({ input, key }) => idOf(input) === job && !isSameJson(key, submission.key))) return undefined;
	markJobs(search.hops, new Map(submissions.toReversed().map((operation) => [idOf(operation.input)!, operation])));
	const hops = search.hops.filter(({ conversation }) => !isClient(conversation.from));
	const trails = trailsOf(withoutReads(hops, search, submission.f));
	const trail = trails.get(job);
	if (trail === undefined) return undefined;
	if (!isLost) return { job, hops: trail, explanation: explainFork(job, trail, observedNodes(search)) };
	const answer = history.operation(wrongAnswerOf(anomaly)!).output;
	const finished = new Map([...trails].filter(([other]) => effectsOf(other, answer) > effectsOf(job, answer)));
	const { cause, ...explanation } = explainEnd({ job, trail, finished, hops, faults });
	return { job, hops: trail, explanation: { ...explanation, ...(cause && isComplete && { cause }) } };
}

/** The number or the random part of an id. */
function idOf(input: JsonValue | undefined): string | undefined {
	const id = isFields(input) ? input['id'] : input;
	const [value, other] = typeof id === 'string' || typeof id === 'number' ? valuesIn(String(id)) : [];
	return other === undefined ? value?.text : undefined;
}

/** How many effects a job has in the answer of a set, or in that of the workload `jobs`. */
function effectsOf(job: string, answer: JsonValue): number {
	if (Array.isArray(answer)) return Number(answer.some((element) => idOf(element) === job));
	const effects = isFields(answer) && isFields(answer['effects']) ? answer['effects'][job] : undefined;
	return Array.isArray(effects) ? new Set(effects).size : 0;
}

function trailsOf(hops: readonly Hop[]): ReadonlyMap<string, readonly Hop[]> {
	const trails = new Map<string, Hop[]>();
	for (const hop of hops.toSorted((a, b) => timeOf(a) - timeOf(b)))
		for (const job of new Set([...hop.sent, ...hop.returned.keys()]))
			if (trails.get(job)?.push(hop) === undefined) trails.set(job, [hop]);
	return trails;
}

/** A statement that a node sends only while it answers the reads of clients moves no job. */
function withoutReads(hops: readonly Hop[], { conversations, suspects }: Search, submit: string): readonly Hop[] {
	const reads = conversations.filter((one) => isClient(one.from) && suspects.operationOf(one)?.f !== submit);
	const isForRead = ({ conversation, exchange: { request }, sent }: Hop): boolean =>
		sent.size === 0 &&
		reads.some((read) => {
			const [from, to] = serviceOf(read);
			return read.to === conversation.from && from <= request.sentAt && request.sentAt <= to;
		});
	const moving = new Set<string>();
	for (const hop of hops) if (!moving.has(hop.shape) && !isForRead(hop)) moving.add(hop.shape);
	return hops.filter(({ shape }) => moving.has(shape));
}

/** The nodes that the operation with the wrong answer has asked. */
function observedNodes({ conversations, suspects, anomaly }: Search): ReadonlySet<string> {
	const asked = conversations.filter((one) => suspects.operationOf(one)?.invoked === wrongAnswerOf(anomaly));
	return new Set(asked.map(({ to }) => to));
}

/** The first two and the last execution of each statement. */
function withoutRepetitions(trail: readonly Hop[]): readonly Hop[] {
	return trail.filter((hop) => {
		const same = trail.filter(({ shape }) => shape === hop.shape);
		return same.indexOf(hop) < 2 || same.at(-1) === hop;
	});
}

/** An operation without a unique id, such as an addition to a counter, has a trail only if a node has repeated its effect. */
function trailOfOperation({ anomaly, suspects, conversations, threads, hops }: Search): Trail | undefined {
	const tasks = tasksOf(conversations, (outgoing) => threads.servedBy(outgoing));
	const served = new Map(
		tasks.flatMap(({ request, outgoing }) => outgoing.map((one) => [one, suspects.operationOf(request)] as const)),
	);
	const named = suspects.changes.filter(({ invoked }) => anomaly.operations.includes(invoked));
	// The proof for a counter need not contain the addition that counted twice.
	const isUnique = named.some((operation) => twinsOf(operation, suspects).length === 0) && suspects.changes.length > 2;
	for (const operation of isUnique ? named : [...named, ...suspects.changes]) {
		const twins = twinsOf(operation, suspects);
		const own = hops.filter((hop) => {
			const known = served.get(hop.conversation);
			return served.has(hop.conversation) && (known ? known === operation : hasValuesOf(operation, twins, hop));
		});
		const explanation = explainFork(undefined, own, new Set());
		if (explanation !== undefined) return { hops: [...explanation.notes.keys()], explanation };
	}
	return undefined;
}

/** Whether a request has the values of an operation, and no other operation with them can explain it. */
function hasValuesOf(operation: Operation, twins: readonly Operation[], { exchange: { request } }: Hop): boolean {
	const words = new Set(request.text.split(/[^\w.-]+/));
	const values = wordsIn(operation.input);
	if (request.sentAt < operation.invokedAt || values.length === 0 || !values.every((value) => words.has(value)))
		return false;
	const isOpen = ({ invokedAt, completedAt }: Operation): boolean =>
		invokedAt <= request.sentAt && request.sentAt <= completedAt;
	return twins.length === 0 || (isOpen(operation) && !twins.some(isOpen));
}

function twinsOf(operation: Operation, { changes }: Suspects): readonly Operation[] {
	return changes.filter(
		(other) => other !== operation && other.f === operation.f && isSameJson(other.input, operation.input),
	);
}

function wordsIn(value: JsonValue): readonly string[] {
	if (typeof value === 'object') return Object.values(value ?? {}).flatMap(wordsIn);
	return typeof value === 'boolean' ? [] : String(value).split(/[^\w.-]+/);
}

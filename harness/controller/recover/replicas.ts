/**
 * All replicas agree. They are read in rounds, with backoff, until they have the same data. A read need not be atomic, so
 * only a replica whose answer has not changed between two rounds can prove a difference.
 */
import {
	type Anomaly,
	type CheckerResult,
	isDiskError,
	isSameJson,
	maskText,
	type NodeId,
	nodesOfAction,
	type ReplicaData,
	type ReplicaState,
	truncate,
	UsageError,
} from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import { whyFailed } from '../drive/faults/operator.ts';
import { nodesAfterError } from '../drive/faults/refusal-watch.ts';
import { assertComparable, type RecoveredRun } from './recovered-run.ts';

/** The pauses between rounds, 60 s in total. */
const backoffsMs = [500, 1500, 3000, 5000, 10_000, 10_000, 30_000] as const;
const shownLengthMax = 200;
const subject = '`read` of `replicaData`';

type Answer = ReplicaState & { readonly node: NodeId };

interface Round {
	readonly answers: readonly Answer[];
	/** Why a replica gave no answer. */
	readonly error: string | undefined;
}

/** Returns undefined if the system has no `replicaData`, or only one replica. */
export async function judgeReplicas(run: RecoveredRun): Promise<CheckerResult | undefined> {
	const replicas = run.system.replicaData;
	if (replicas === undefined || nodesOfAction(replicas, run.cluster.nodes).length < 2) return undefined;
	const result = await compare(replicas, run);
	const stopped = nodesAfterError(run.faults, isDiskError);
	const [anomaly] = result.anomalies;
	if (anomaly === undefined || anomaly.details?.['position'] !== undefined || stopped.length === 0) return result;
	// A replica may stop on purpose after an I/O error. The restart may also hide a bug, so the user decides.
	await restart(stopped, run);
	if ((await compare(replicas, run)).valid !== true) return result;
	const reason = `They agreed after Faultline had restarted ${listOf(stopped)}. An operator or a liveness probe may be meant to do that`;
	const behavior = 'replicas that agree only after a restart that follows a disk error';
	return { valid: true, anomalies: [], toReview: [{ behavior, anomaly, reason, count: 1 }], millis: 0 };
}

function restart(nodes: readonly NodeId[], { cluster }: RecoveredRun): Promise<void> {
	const kill = { kind: 'crash', nodes } as const;
	return cluster.drive((finish) =>
		cluster.inject(kill, (error) => (error ? finish(error) : cluster.heal(kill, finish))),
	);
}

async function compare(replicas: ReplicaData, run: RecoveredRun): Promise<CheckerResult> {
	let round = await readAll(replicas, run);
	let unchanged: readonly Answer[] = [];
	for (const backoffMs of backoffsMs) {
		if (isAgreed(round)) break;
		await run.operator.wait(backoffMs);
		const before = round.answers;
		round = await readAll(replicas, run);
		unchanged = round.answers.filter((answer) => before.some((old) => isSameAnswer(old, answer)));
		const pair = findDifferent(unchanged.filter(({ position }) => position !== undefined));
		if (pair !== undefined) return diverged(pair, `At position ${pair[0].position} of the log`);
	}
	if (isAgreed(round)) return { valid: true, anomalies: [], millis: 0 };
	const pair = findDifferent(unchanged);
	if (pair !== undefined) return diverged(pair, '60 s after the last operation');
	const reason = round.error ?? 'the replicas still differ 60 s after the last operation, but one of them may only lag';
	return { valid: 'unknown', anomalies: [], millis: 0, reason };
}

async function readAll(replicas: ReplicaData, { cluster, operator }: RecoveredRun): Promise<Round> {
	const answers: Answer[] = [];
	let error: string | undefined;
	for (const node of nodesOfAction(replicas, cluster.nodes)) {
		const result = await operator.call((context) => replicas.read(context), { ...replicas, node, subject });
		if (result.type !== 'returned') error ??= `the data of ${node} could not be read: ${whyFailed(result, {})}`;
		else if (typeof result.value?.data === 'object' && result.value.data !== null)
			answers.push({ ...result.value, node });
		else throw new UsageError(`Expected ${subject} to return an object like \`{ data: { key: value } }\``);
	}
	assertComparable(answers, subject);
	return { answers, error };
}

function isAgreed({ answers, error }: Round): boolean {
	return error === undefined && answers.every((answer) => differingKeys(answers[0]!, answer).length === 0);
}

function isSameAnswer(a: Answer, b: Answer): boolean {
	return a.node === b.node && a.position === b.position && differingKeys(a, b).length === 0;
}

/** Two replicas with different data, both at the same position or both without one. */
function findDifferent(answers: readonly Answer[]): readonly [Answer, Answer] | undefined {
	for (const a of answers) {
		const b = answers.find((other) => other.position === a.position && differingKeys(a, other).length > 0);
		if (b !== undefined) return [a, b];
	}
	return undefined;
}

function differingKeys({ data: a }: Answer, { data: b }: Answer): readonly string[] {
	const keys = [...new Set([...Object.keys(a), ...Object.keys(b)])];
	return keys.filter((key) => !(Object.hasOwn(a, key) && Object.hasOwn(b, key) && isSameJson(a[key]!, b[key]!)));
}

function diverged([a, b]: readonly [Answer, Answer], when: string): CheckerResult {
	const [key = '', ...others] = differingKeys(a, b);
	const textOf = ({ data }: Answer): string =>
		Object.hasOwn(data, key) ? maskText(String(JSON.stringify(data[key]))) : 'missing';
	const [first, second] = fromDifference(textOf(a), textOf(b));
	const more = others.length === 0 ? '' : ` ${others.length + 1} keys differ.`;
	const anomaly: Anomaly = {
		type: 'diverged-replicas',
		message: `${when}, \`${key}\` is ${first} on ${a.node}, but ${second} on ${b.node}.${more}`,
		meaning: 'Two replicas have different data, and neither is catching up.',
		operations: [],
		details: { nodes: [a.node, b.node], key, ...(a.position !== undefined && { position: a.position }) },
	};
	return { valid: false, anomalies: [anomaly], millis: 0 };
}

/** Shortens two texts so that their first difference is visible. */
function fromDifference(a: string, b: string): readonly string[] {
	let same = 0;
	while (same < a.length && a[same] === b[same]) same++;
	const isShort = Math.max(a.length, b.length) <= shownLengthMax;
	const before = isShort ? a.slice(0, same) : truncate(a.slice(0, same), shownLengthMax / 4, 'start');
	return [a, b].map((text) => truncate(before + text.slice(same), shownLengthMax));
}

import { type Anomaly, isSameJson, type JsonValue, type Operation, truncate } from '../../../harness/model/index.ts';
import type { MapReduceEvidence, OutputFile, OutputReading } from './evidence.ts';
import {
	executeSequentially,
	type JobOutput,
	type SequentialJob,
	type SequentialJobs,
	type Specification,
} from './reference.ts';

/** The number of keys named in a message. */
const keysNamed = 3;

/** Compares the output of jobs with a sequential execution, and checks intermediate outputs. */
export function brokenRules(
	{ specifications, readings, settled, refused }: MapReduceEvidence,
	jobs: SequentialJobs,
): readonly Anomaly[] {
	const anomalies: Anomaly[] = [];
	for (const [job, seen] of readings) {
		const specification = specifications.get(job);
		anomalies.push(...changes(seen), ...vanished(seen, refused));
		if (specification !== undefined) anomalies.push(...wrongOutput(specification, jobOf(specification, jobs), seen));
	}
	anomalies.push(...unfinished(settled));
	return anomalies;
}

function jobOf({ job, kind }: Specification, jobs: SequentialJobs): SequentialJob {
	const known = Object.hasOwn(jobs, kind) ? jobs[kind] : undefined;
	if (known !== undefined) return known;
	throw new TypeError(`Expected ${job} to be of a kind ${Object.keys(jobs).join(', ')}, got \`${kind}\``);
}

/** A visible file must be complete and must not change. */
function changes(readings: readonly OutputReading[]): readonly Anomaly[] {
	const first = new Map<number, { readonly file: OutputFile; readonly reading: OutputReading }>();
	for (const reading of readings) {
		for (const file of reading.files) {
			const before = first.get(file.partition);
			if (before === undefined) {
				first.set(file.partition, { file, reading });
				continue;
			}
			const found = change(before.file, before.reading, file, reading);
			if (found !== undefined) return [found];
		}
	}
	return [];
}

/** A job that is done must not disappear. */
function vanished(readings: readonly OutputReading[], refused: readonly Operation[]): readonly Anomaly[] {
	const done = readings.find(({ isDone }) => isDone);
	if (done === undefined) return [];
	const later = refused.find(({ input, invoked }) => invoked > done.completed && isSameJson(input, { job: done.job }));
	if (later === undefined) return [];
	return [
		{
			type: 'changed-output',
			message: `${done.job} was done in one read, and a later one was refused: a visible output must not disappear.`,
			operations: [done.operation, later.invoked],
			details: { job: done.job },
		},
	];
}

function change(before: OutputFile, then: OutputReading, after: OutputFile, now: OutputReading): Anomaly | undefined {
	const where = `Partition ${after.partition} of ${now.job}`;
	const operations = [...new Set([then.operation, now.operation])].sort((a, b) => a - b);
	if (before.attempt !== after.attempt) {
		return {
			type: 'two-committed-attempts',
			message: `${where} is the output of attempt ${before.attempt}, and also of attempt ${after.attempt}: only one attempt of a task may be committed.`,
			operations,
			details: { job: now.job, partition: after.partition, attempts: [before.attempt, after.attempt] },
		};
	}
	if (isSameJson(before.records, after.records)) return undefined;
	const grew = after.records.length > before.records.length;
	return {
		type: grew ? 'partial-output-visible' : 'changed-output',
		message: grew
			? `${where} had ${before.records.length} records in one read, and ${after.records.length} in a later one: a file must not be visible before it is complete.`
			: `${where} had ${before.records.length} records in one read, and ${after.records.length} in a later one, with different content: a visible file must not change.`,
		operations,
		details: { job: now.job, partition: after.partition, before: before.records.length, after: after.records.length },
	};
}

/** Reports the first wrong reading only, because later ones repeat it. */
function wrongOutput(
	specification: Specification,
	job: SequentialJob,
	readings: readonly OutputReading[],
): readonly Anomaly[] {
	const expected = executeSequentially(job, specification);
	const isOrdered = job.isOrdered === true;
	for (const reading of readings) {
		const found = [...wrongRecords(specification, expected, isOrdered, reading)];
		if (found.length > 0) return found;
	}
	return [];
}

function* wrongRecords(
	{ job, kind }: Specification,
	expected: JobOutput,
	isOrdered: boolean,
	reading: OutputReading,
): Iterable<Anomaly> {
	const anomaly = (type: string, keys: readonly string[], message: string): Anomaly => ({
		type,
		message: `${job} (${kind}): ${message}.`,
		operations: [reading.operation],
		details: { job, keys: keys.slice(0, keysNamed), count: keys.length },
	});
	const partitions = new Map<string, number[]>();
	const values = new Map<string, JsonValue>();
	for (const { partition, records } of reading.files) {
		for (const record of records) {
			if (!isRecord(record)) {
				const got = truncate(String(JSON.stringify(record)), 100);
				yield anomaly('broken-record', [], `partition ${partition} contains ${got}, which is not a key-value pair`);
				return;
			}
			const [key, value] = record;
			partitions.set(key, [...(partitions.get(key) ?? []), partition]);
			values.set(key, value);
		}
	}
	const keys = [...partitions.keys()];
	const lost = reading.isDone ? [...expected.keys()].filter((key) => !partitions.has(key)) : [];
	if (lost.length > 0) yield anomaly('lost-key', lost, `${named(lost)} ${areOrIs(lost)} missing from the output`);
	const split = keys.filter((key) => new Set(partitions.get(key)).size > 1);
	if (split.length > 0) yield anomaly('split-key', split, `${named(split)} ${areOrIs(split)} in several partitions`);
	const doubled = keys.filter((key) => (partitions.get(key)?.length ?? 0) > new Set(partitions.get(key)).size);
	if (doubled.length > 0)
		yield anomaly('doubled-key', doubled, `${named(doubled)} ${areOrIs(doubled)} in the output twice`);
	const wrong = keys.filter((key) => !split.includes(key) && !isSameJson(values.get(key), expected.get(key)));
	const [first] = wrong;
	if (first !== undefined) {
		const right = expected.has(first) ? JSON.stringify(expected.get(first)) : 'nothing';
		const message = `${named(wrong)} ${wrong.length > 1 ? 'have' : 'has'} a wrong value: ${JSON.stringify(first)} has ${JSON.stringify(values.get(first))}, but a sequential execution gives ${right}`;
		yield anomaly('wrong-value', wrong, message);
	}
	const disorder = outOfOrder(isOrdered, reading.files);
	if (disorder !== undefined) yield anomaly('unsorted', disorder, `${disorder[1]} comes after ${disorder[0]}`);
}

/** Two adjacent keys in the wrong order, within a file or, if the job is ordered, from one file to the next. */
function outOfOrder(isOrdered: boolean, files: readonly OutputFile[]): readonly string[] | undefined {
	const inOrder = [...files].sort((a, b) => a.partition - b.partition);
	let last: string | undefined;
	for (const { records } of inOrder) {
		if (!isOrdered) last = undefined;
		for (const [key] of records) {
			if (last !== undefined && key < last) return [last, key];
			last = key;
		}
	}
	return undefined;
}

/** After all faults are healed, every job must finish. */
function unfinished(settled: readonly Operation[]): readonly Anomaly[] {
	const [first] = settled;
	const last = settled.at(-1);
	if (first === undefined || last === undefined) return [];
	const { unfinished: jobs = null } = (last.output ?? {}) as { readonly unfinished?: readonly string[] | null };
	if (last.type === 'ok' && jobs?.length === 0) return [];
	const waited = ((last.completedAt - first.invokedAt) / 1e9).toFixed(1);
	const message =
		last.type === 'ok' && jobs !== null
			? `${named(jobs)} ${areOrIs(jobs)} not finished, at least ${waited} s after all faults were healed.`
			: `No node reported within ${waited} s whether all jobs are finished, although all faults were healed.`;
	return [{ type: 'job-not-finished', message, operations: [last.invoked], details: { jobs: [...(jobs ?? [])] } }];
}

function named(keys: readonly string[]): string {
	const first = keys.slice(0, keysNamed).map((key) => JSON.stringify(key));
	return keys.length <= keysNamed ? first.join(', ') : `${first.join(', ')} and ${keys.length - keysNamed} more`;
}

function areOrIs(keys: readonly unknown[]): string {
	return keys.length > 1 ? 'are' : 'is';
}

/** Two tasks that write to one file can leave anything in it. */
function isRecord(record: unknown): record is readonly [string, JsonValue] {
	return Array.isArray(record) && record.length === 2 && typeof record[0] === 'string';
}

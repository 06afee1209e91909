/** The further runs with which the judge settles what one run cannot. */
import { ControlRunError, contactsOf, type HistoryEvent, type TestOptions, traitsOf } from '../../model/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { RecordedRun } from '../execute/execute.ts';
import { sharedRunOf } from '../execute/learning-run.ts';
import type { RunSpec } from '../plan/run-spec.ts';
import { operationOf } from '../plan/scenario/record-scenario.ts';
import { isQuiet } from '../prepare/recovery-limit.ts';
import { hasFailed } from '../recover/attempts.ts';
import type { Results } from './check.ts';
import type { RuleContext, RunFinding } from './finding.ts';

/** What the judge needs beside the recorded run. It never touches a cluster, and equal requests execute only one run. */
export interface JudgeEnvironment extends RuleContext {
	/** Executes a further run, and does not judge it. See `OpenFinding` for `steps`. */
	observe(spec: RunSpec, steps: readonly string[]): Promise<RecordedRun>;
	/** Executes and judges a further run. */
	repeat(spec: RunSpec): Promise<Results>;
	/** Stores a file in the folder of the judged run, if it has one. */
	writeFile(name: string, content: string): void;
}

/** A further run that cannot finish shows nothing, so its error is returned. Only a bug in Faultline rejects. */
export async function orError<Result>(run: Promise<Result>): Promise<Result | Error> {
	try {
		return await run;
	} catch (error) {
		if (error instanceof ControlRunError || (error instanceof RuntimeError && error.reason !== 'defect')) return error;
		throw error;
	}
}

/** A control run that has failed has none. */
export function attemptsOf(control: RecordedRun | Error): RecordedRun['attempts'] {
	return control instanceof Error ? [] : control.attempts;
}

/** The same run without its faults. It lasts as long, although it would use up its size at another time. */
export function withoutFaults({ spec, end }: RecordedRun): RunSpec {
	const faultsEndAt = 'error' in end ? undefined : end.faultsEndedAt;
	const options = optionsWithoutFaults(spec.options);
	if (faultsEndAt === undefined) return { options };
	return options.pace === 'long'
		? { options: { ...options, timeMs: Math.ceil(faultsEndAt / 1e6) } }
		: { options, faultsEndAt };
}

/**
 * The same, with the load under which these attempts were made. Errors keep the clients of a run with a `pace` at their full rate. Those
 * of its control run may slow down, and then have no conflicts.
 */
export function withLoadOf(attempts: RecordedRun['attempts'], run: RecordedRun): RunSpec {
	const keepsRate = run.spec.options.pace !== undefined && attempts.some(hasFailed);
	return { ...withoutFaults(run), ...(keepsRate && { keepsRate }) };
}

/** The start of a run without its faults, and without the rests that a `pace` gives its clients. */
export function startAtFullRate({ spec }: RecordedRun, timeMs: number, recoveryMs: number): RunSpec {
	const { pace: _, ...options } = optionsWithoutFaults(spec.options);
	return { options: { ...options, timeMs, recoveryMs } };
}

/** A run without faults that all seeds share. It shows what the system does at all, but not how often. */
export function sharedControlRun({ test }: RecordedRun, { registry }: RuleContext): RunSpec {
	const own = { pace: 'progress', concurrency: 2 * contactsOf(test.program, test.nodes).length } as const;
	return { options: sharedRunOf(test.options, own, registry) };
}

/** A run that only starts the nodes, and sends these invocations at their times. */
export function onlyStart({ spec }: RecordedRun, invocations: readonly HistoryEvent[] = []): RunSpec {
	const operations = invocations.map((event) => operationOf(event, 0, spec.options.concurrency));
	const scenario = { operations, finalOperations: [], faults: [], endMs: 0 };
	return { options: optionsWithoutFaults({ ...spec.options, scenario }) };
}

/** Repeats a run with probes that it has left out, and judges the repetition. */
export function withFurtherProbes(
	run: RecordedRun,
	probes: Pick<RunSpec, 'standby' | 'probesAllErrors'>,
	findingsOf: (again: RecordedRun) => readonly RunFinding[],
	ifItFails: readonly RunFinding[],
): RunFinding {
	const spec = { ...run.spec, ...probes };
	// A control run keeps only the options of its spec.
	const conclude = (again: RecordedRun | Error) =>
		again instanceof Error ? ifItFails : findingsOf({ ...again, spec });
	return { checker: 'recovery', level: 'open', control: spec, steps: ['recovery'], conclude };
}

/** The `furtherLoadMs` that doubles the length of a run. Undefined if it cannot be repeated, or its clients would send nothing more. */
export function furtherLoadMsOf(run: RecordedRun): number | undefined {
	const { options } = run.test;
	if (!isRepeatable(run) || isQuiet(options) || options.scenario !== undefined || options.steps !== undefined)
		return undefined;
	return Math.min(options.timeMs + options.recoveryMs, Math.ceil(run.attempts.at(-1)!.from / 1e6));
}

function optionsWithoutFaults({ schedule: _, heal: __, size: ___, scenario, ...options }: TestOptions): TestOptions {
	return { ...options, nemeses: [], ...(scenario && { scenario: { ...scenario, faults: [] } }) };
}

/** Whether a changed run is the same as this one up to the change. */
export function isRepeatable({ test }: RecordedRun): boolean {
	return traitsOf(test.options.runtime).deterministic;
}

import type { RunEnvironment } from '../../controller/run-test.ts';
import { type Diagnosis, type RunRecord, smallestFirst, titledAnomaly, traitsOf } from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import { measureProcess } from '../../runtimes/shared/host/cpu-time.ts';
import { confirm, recorderFor } from '../confirm/confirm.ts';
import { Deadline } from '../shrink/trials/deadline.ts';
import { type AnomalyKind, type ClassifiedAnomaly, classifyAnomalies, sameKind } from '../shrink/trials/kind.ts';
import { hasSlowTrials } from '../shrink/trials/trials.ts';
import { explainFiles } from './causes/explain-files.ts';
import { Draft } from './draft.ts';
import { DiskLog } from './files/disk-log.ts';
import type { Investigation } from './investigation.ts';
import { traceCalls } from './trace-calls.ts';

export interface DiagnoseOptions {
	/** The kind of anomaly to explain. Default: that of the first wrong answer. */
	readonly kind?: AnomalyKind;
	/** The folder for the files that the diagnosis writes. Default: the folder of the run, if it has one. */
	readonly directory?: string;
}

type DiagnoseEnvironment = Pick<RunEnvironment, 'registry' | 'versions' | 'signal'>;

/** The CPU time of all parts together. */
const budgetMs = 60_000;

/**
 * Finds out why a run of Linux programs in the simulation failed, by repeating it. Returns undefined for any other run.
 * After an interruption it returns what it has found so far.
 */
export async function diagnose(
	run: RunRecord,
	{ registry, versions, signal }: DiagnoseEnvironment,
	{ kind, directory = run.directory }: DiagnoseOptions = {},
): Promise<Diagnosis | undefined> {
	const found = run.verdict.valid === false ? firstWrongAnswer(run, kind) : undefined;
	const { options, verdict } = run;
	if (found === undefined || !traitsOf(options.runtime).deterministic || !hasSlowTrials(options, registry)) return;
	using deadline = new Deadline(budgetMs, measureProcess(), signal);
	const environment = { registry, versions, runtime: createSimulation(), signal: deadline.signal };
	const { title, text } = titledAnomaly(found.anomaly);
	const draft = new Draft({ headline: `${title}: ${text}`, traceHash: verdict.traceHash }, deadline.signal);
	await investigate({ run, ...found, environment, directory }, draft);
	return draft.diagnosis;
}

async function investigate(investigation: Investigation, draft: Draft): Promise<void> {
	const { run, anomaly } = investigation;
	draft.add(await draft.attempt('tell the story', () => ({ steps: anomaly.story ?? run.verdict.story ?? [] })));
	const recorder = recorderFor(run);
	const log = new DiskLog();
	const observed = { ...investigation.environment, diskObserver: log };
	const traced = await draft.attempt('record the syscalls', () =>
		traceCalls(run.options, observed, { observer: log, recorder }),
	);
	if (traced?.record.verdict.traceHash !== run.verdict.traceHash) return;
	await explainFiles(investigation, log.historyWith(traced.calls), run.faults, draft);
	if (recorder === undefined) return;
	const tryOnLinux = () => confirm(investigation, recorder.lives, draft.diagnosis);
	const confirmation = await draft.attempt('try it on Linux', tryOnLinux);
	draft.add(confirmation && { confirmation });
}

function firstWrongAnswer(run: RunRecord, wanted: AnomalyKind | undefined): ClassifiedAnomaly | undefined {
	const all = classifyAnomalies(run).filter(({ kind }) => wanted === undefined || sameKind(kind, wanted));
	const [first] = smallestFirst(all.map(({ anomaly }) => anomaly));
	return all.find(({ anomaly }) => anomaly === first);
}

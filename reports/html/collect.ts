import { basename } from 'node:path';
import { titledAnomaly } from '../../harness/model/checker/anomaly-title.ts';
import {
	type Anomaly,
	type CheckerResult,
	describeUnsimulated,
	type HistorySource,
	inOrderOfAnswers,
	type JsonValue,
	type Operation,
	type RunRecord,
	serverWords,
	type Verdict,
} from '../../harness/model/index.ts';
import { commandOf } from '../../harness/model/run/replay-command.ts';
import { routerOf } from '../../harness/wire/route.ts';
import { describeFault, nodesOfRun } from '../faults/describe-fault.ts';
import { faultSpans } from '../faults/fault-spans.ts';
import { formatDuration } from '../text/format.ts';
import { escapeControl, formatValue, legible } from '../text/format-value.ts';
import { explainAnomaly } from '../verdict/anomalies.ts';
import { AnomalyOperations } from '../verdict/anomaly-operations.ts';
import { byImportance } from '../verdict/by-importance.ts';
import { cycleOf } from '../verdict/cycle.ts';
import { explainVerdict, verdictWord } from '../verdict/explain.ts';
import { seenWrites } from '../verdict/seen-writes.ts';
import { reviewChoices, reviewReasons } from '../verdict/to-review.ts';
import { momentOf, witnessOf } from '../verdict/witness.ts';
import { coverageTable } from './api/coverage.ts';
import { serverErrorsOf } from './api/server-errors.ts';
import { collectClocks } from './clocks/collect-clocks.ts';
import { collectStory } from './collect-story.ts';
import { collectTimeline } from './collect-timeline.ts';
import { findingMax, headlineOf } from './headline.ts';
import { operationTable } from './operation-table.ts';
import type {
	AnomalyData,
	CheckerData,
	CycleData,
	FaultData,
	OperationData,
	ReportData,
	WitnessData,
} from './report-data.ts';
import { endedOperations, latencyOf, rateOf } from './time-series.ts';
import { readTrace } from './trace/collect-trace.ts';

/** The maximum number of embedded anomalies. The page mentions omitted ones. */
const anomaliesMax = 20;
const operationsMax = 300;
const serverErrorsMax = 500;

/** Collects all data for the page of a run. */
export function collect(run: RunRecord): ReportData {
	const { verdict, history } = run;
	const duration = durationOf(run);
	const ended = endedOperations(history);
	const router = routerOf(history);
	const trace = readTrace(run, router);
	const story = collectStory(run);
	const faults = faultsOf(run);
	const [main] = byImportance(verdict);
	return {
		title: titleOf(run)
			.map((word) => legible(word, 200))
			.join(' · '),
		validity: verdictWord(verdict.valid),
		...(story === null || story.isOwn || verdict.valid !== false
			? headlineOf(run)
			: { finding: story.headline, cause: null }),
		summary: explainVerdict(run),
		loggedErrors: (verdict.loggedErrors ?? []).map(escapeControl),
		facts: factsOf(run),
		replay: escapeControl(commandOf(run)),
		deterministic: verdict.traceHash !== null,
		counts: verdict.operations,
		duration,
		story,
		checkers: worstFirst(verdict).map(([name, result]) => checkerData(name, result, run, main)),
		coverage:
			Object.values(verdict.checkers).flatMap(({ coverage }) => (coverage ? coverageTable(coverage) : []))[0] ?? null,
		serverErrors: serverErrorsOf(run, trace?.wire.conversations ?? [], router).slice(0, serverErrorsMax),
		timeline: trace === undefined ? null : collectTimeline(run, trace, faults, router),
		unsimulated: describeUnsimulated(verdict.unsimulated) ?? null,
		faults,
		operations: operationTable(history, trace?.answers, firstProof(run), router),
		latency: latencyOf(ended, duration),
		rate: rateOf(ended, duration),
		clocks: collectClocks(run, trace?.clocks, duration),
		trace: trace?.collected ?? null,
	};
}

/** An operation of the first anomaly. */
function firstProof({ verdict }: RunRecord): number | undefined {
	const anomalies = Object.values(verdict.checkers).flatMap((result) => inOrderOfAnswers(result.anomalies));
	return anomalies.find(({ operations }) => operations.length > 0)?.operations.at(-1);
}

function titleOf({ options, verdict, source }: RunRecord): string[] {
	if (source !== undefined) return [source.file, source.model];
	return [options.system, options.workload, `seed ${verdict.seed}`];
}

function durationOf({ history, faults, options }: RunRecord): number {
	const lastEvent = history.length === 0 ? 0 : history.event(history.length - 1).time;
	const lastFault = Math.max(0, ...faults.map(({ time }) => time));
	return Math.max(lastEvent, lastFault) || options.timeMs * 1e6;
}

function factsOf(run: RunRecord): (readonly [string, string])[] {
	const facts = run.source === undefined ? factsOfRun(run) : factsOfHistory(run, run.source);
	return facts.flatMap(([name, value]) => (value === null ? [] : [[name, legible(value)] as const]));
}

type Fact = readonly [name: string, value: string | null];

function factsOfHistory({ options, versions }: RunRecord, { file, model }: HistorySource): readonly Fact[] {
	return [
		['History', file],
		['Model', model],
		['Checker timeout', formatDuration(options.checkTimeoutMs * 1e6)],
		['Faultline', versions.faultline],
		['Node.js', versions.node],
	];
}

function factsOfRun({ options, versions, verdict, directory }: RunRecord): readonly Fact[] {
	return [
		['System', options.system],
		...serverWords(options.server).map(([name, value]): Fact => [`--${name}`, value]),
		['Workload', options.workload],
		['Mutant', options.mutant],
		['Nemeses', options.nemeses.join(', ') || 'none'],
		...(options.schedule === undefined ? [] : ([['Schedule', options.schedule]] as const)),
		['Runtime', options.runtime],
		['Nodes', String(options.nodeCount)],
		['Clients', clientsOf(options, verdict)],
		['Rate', `${options.rate} operations/s`],
		['Time with faults', formatDuration(verdict.faultsEndedAt ?? options.timeMs * 1e6)],
		['Time to recover', formatDuration(options.recoveryMs * 1e6)],
		['Operation timeout', formatDuration(options.operationTimeoutMs * 1e6)],
		['Checker timeout', formatDuration(options.checkTimeoutMs * 1e6)],
		['Image', options.image ?? null],
		['Seed', String(verdict.seed)],
		['Trace hash', verdict.traceHash ?? 'none: this runtime is not deterministic'],
		['Wall time', formatDuration(verdict.millis * 1e6)],
		['Faultline', versions.faultline],
		['Node.js', versions.node],
		['Folder', directory === undefined ? null : basename(directory)],
	];
}

/** Clients that got no response are replaced, so the history names more clients than run concurrently. */
function clientsOf({ concurrency }: RunRecord['options'], { operations }: Verdict): string {
	return operations.info === 0 ? String(concurrency) : `${concurrency}; a client that gets no response is replaced`;
}

/** Checkers that found an anomaly, then those that could not decide, then the others. */
function worstFirst({ checkers }: Verdict): readonly (readonly [name: string, result: CheckerResult])[] {
	const rank = ({ valid }: CheckerResult): number => [false, 'unknown', true].indexOf(valid);
	return Object.entries(checkers).sort(([, a], [, b]) => rank(a) - rank(b));
}

function checkerData(name: string, result: CheckerResult, run: RunRecord, main: Anomaly | undefined): CheckerData {
	return {
		name: legible(name),
		validity: verdictWord(result.valid),
		millis: result.millis,
		reason: result.reason === undefined ? null : legible(result.reason),
		remark:
			(result.coverage === undefined ? result.remark : undefined)
				?.split('\n')
				.map((line) => legible(line))
				.join('\n') ?? null,
		statistics: Object.entries(result.statistics ?? {}).flatMap(([field, value]) => statisticsOf(field, value)),
		anomalies: inOrderOfAnswers(result.anomalies)
			.slice(0, anomaliesMax)
			.map((anomaly) => anomalyData(anomaly, run, { isMain: anomaly === main, isInvariant: name === 'invariants' })),
		anomalyCount: result.anomalyCount ?? result.anomalies.length,
		toReview: (result.toReview ?? []).map((item) => ({
			anomaly: anomalyData(item.anomaly, run, { isMain: false, isInvariant: false }),
			advice: [...reviewReasons(item), ...reviewChoices(item, run)].map((line) => legible(line)),
		})),
	};
}

/**
 * Flattens statistics to names and values. The name contains the path: `read.latencyMs.p99`. A list of simple values is
 * one value.
 */
function statisticsOf(path: string, value: JsonValue): (readonly [name: string, value: string])[] {
	const isSimple = (one: JsonValue): boolean => typeof one !== 'object' || one === null;
	if (isSimple(value) || (Array.isArray(value) && value.every(isSimple))) {
		const text = Array.isArray(value) ? value.map(formatValue).join(', ') || 'none' : formatValue(value);
		return [[legible(path, 200), legible(text, 200)]];
	}
	return Object.entries(value as object).flatMap(([field, inner]) => statisticsOf(`${path}.${field}`, inner));
}

function anomalyData(
	anomaly: Anomaly,
	run: RunRecord,
	{ isMain, isInvariant }: { readonly isMain: boolean; readonly isInvariant: boolean },
): AnomalyData {
	const { title, text, code } = titledAnomaly(anomaly);
	const all = text.split('\n').map((line) => legible(line));
	// The diagram of a cycle shows the other lines.
	const lines = anomaly.cycle === undefined ? all : all.slice(0, 1);
	const isInHeader = isMain && !run.story?.isShrunk;
	const message = lines.slice(isInHeader && (lines[0] ?? '').length < findingMax ? 1 : 0).join('\n');
	const facts = factsOfAnomaly(anomaly);
	return {
		isMain,
		type: legible(anomaly.kind ?? anomaly.type),
		title: isInvariant ? `Violated: ${legible(title.toLowerCase())}` : legible(title),
		code,
		message: message || null,
		explanation: explainAnomaly(anomaly) ?? null,
		witness: anomaly.operations.length === 0 ? null : witnessData(anomaly, run),
		cycle: cycleData(anomaly, run),
		moment: momentOf(anomaly),
		facts: facts.every(([, value]) => tells(message, value)) ? [] : facts,
	};
}

function cycleData(anomaly: Anomaly, { history }: RunRecord): CycleData | null {
	const cycle = cycleOf(anomaly, history);
	if (cycle === undefined) return null;
	const operations = cycle.transactions;
	const labels = new AnomalyOperations(anomaly, operations, 'all');
	return {
		transactions: operations.map((operation) => operationData(operation, labels)),
		edges: cycle.edges.map(({ type, because }) => ({ type: legible(type), because: legible(because) })),
		seen: seenWrites(cycle).map(({ write, read, ...row }) => ({
			...row,
			write: legible(write, 200),
			read: read.map(({ text, differs }) => ({ text: legible(text, 200), differs })),
		})),
	};
}

function nullOr(text: string | null): string | null {
	return text === null ? null : legible(text, 200);
}

/** Omits anomalies with a separate diagram. */
function factsOfAnomaly({ witness, cycle, at, details = {} }: Anomaly): (readonly [string, string])[] {
	if (witness !== undefined || cycle !== undefined) return [];
	// The diagram already shows these.
	const others = Object.entries({ ...(at?.node !== undefined && { node: at.node }), ...details });
	return others.flatMap(([name, value]) => (name === 'key' || name === 'value' ? [] : statisticsOf(name, value)));
}

/** Whether a text contains a value as a word. */
function tells(text: string, value: string): boolean {
	const pieces = text.split(value.replace(/^"(.*)"$/s, '$1'));
	return pieces.some((piece, i) => i > 0 && /(?:^|\W)$/.test(pieces[i - 1]!) && /^(?:\W|$)/.test(piece));
}

function witnessData(anomaly: Anomaly, { history }: RunRecord): WitnessData {
	const { operations, key, model, failing, before, states, paths, minimized } = witnessOf(anomaly, history);
	const shown = nearest(operations, failing);
	const labels = new AnomalyOperations(anomaly, shown);
	return {
		key: key === undefined ? null : legible(formatValue(key), 200),
		model: model === undefined ? null : legible(model),
		before: before.map(({ state, applied }) => ({ state: legible(state), applied })),
		states: states.map((state) => legible(state)),
		failing: failing ?? anomaly.missed?.by ?? null,
		paths: paths.map((path) => ({
			...path,
			from: legible(path.from),
			order: path.order.map(({ operation, state }) => ({ operation, state: legible(state) })),
		})),
		minimized,
		operations: shown.map((operation) => operationData(operation, labels)),
		operationCount: operations.length,
	};
}

/** All operations. If there are too many, the last ones up to the failing one, because it contradicts those. */
function nearest(operations: readonly Operation[], failing: number | undefined): readonly Operation[] {
	if (operations.length <= operationsMax) return operations;
	const at = operations.findIndex(({ invoked }) => invoked === failing);
	const end = Math.max(at === -1 ? operations.length : at + 1, operationsMax);
	return operations.slice(end - operationsMax, end);
}

function operationData(operation: Operation, labels: AnomalyOperations): OperationData {
	const { process, type, invoked, completed, invokedAt, completedAt, error } = operation;
	const parts = labels.partsOf(operation).map(({ text, differs }) => ({ text: legible(text, 400), differs }));
	return {
		id: invoked,
		process,
		label: parts.map(({ text }) => text).join(''),
		parts,
		name: labels.nameOf(operation),
		answeredBy: nullOr(labels.answererOf(operation)),
		type,
		invoked,
		completed: Number.isFinite(completed) ? completed : null,
		invokedAt,
		completedAt: Number.isFinite(completedAt) ? completedAt : null,
		error: error === undefined ? null : legible(error),
	};
}

function faultsOf({ faults, options }: RunRecord): FaultData[] {
	const spans = faultSpans(faults);
	const nodes = nodesOfRun(
		options,
		spans.map(({ fault }) => fault),
	);
	return spans.map(({ id, nemesis, fault, from, to }) => {
		const { targets, parameters, meaning } = describeFault(fault, nodes);
		return {
			id,
			kind: fault.kind,
			nemesis: legible(nemesis),
			from,
			to,
			targets: legible(targets),
			parameters: legible(parameters),
			meaning: legible(meaning),
		};
	});
}

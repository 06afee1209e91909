import { titledAnomaly } from '../harness/model/checker/anomaly-title.ts';
import {
	type Anomaly,
	commandLine,
	describeConfirmation,
	describeUnsimulated,
	type Operation,
	type Outcome,
	outcomeWith,
	type RunRecord,
	reviewItemsOf,
	type ScheduledFault,
	type Story,
	type StoryStep,
} from '../harness/model/index.ts';
import { commandOf } from '../harness/model/run/replay-command.ts';
import { describeFault, nodesOfRun } from './faults/describe-fault.ts';
import { faultSpans } from './faults/fault-spans.ts';
import { formatSeconds } from './text/format.ts';
import { legible } from './text/format-value.ts';
import { stackLabel } from './text/stack-label.ts';
import { AnomalyOperations } from './verdict/anomaly-operations.ts';
import { explainVerdict, knownBugSentences, verdictWord } from './verdict/explain.ts';
import { reviewLines } from './verdict/to-review.ts';
import { firstFound, witnessOf } from './verdict/witness.ts';

const operationsMax = 12;
/** In characters. */
const reasonMax = 1_000;
const lineMax = 240;

/** A run for coding agents and scripts: verdict, cause, the operations that prove it, and the next command. */
export function outcome(run: RunRecord): Outcome {
	const { verdict, options, source } = run;
	const { story } = run;
	const common = {
		verdict: verdictWord(verdict.valid),
		system: options.system,
		seed: source === undefined ? options.seed : null,
		replay: commandOf(run),
		next: nextAfter(run),
	};
	const found = firstFound(run);
	const anomaly = (found ?? reviewItemsOf(verdict)[0])?.anomaly;
	if (anomaly === undefined) return outcomeWith({ ...common, reason: reasonWithoutAnomaly(run) });
	const { title, text } = titledAnomaly(anomaly);
	const { operations } = witnessOf(anomaly, run.history);
	const accusation = story ? reasonOf(story) : legible(`${title}: ${text.replaceAll('\n', ' ')}`, reasonMax);
	return outcomeWith({
		...common,
		anomaly: anomaly.kind ?? anomaly.type,
		reason:
			found === undefined
				? reasonWithoutAnomaly(run)
				: [accusation, ...knownBugSentences(verdict), ...loggedLines(run)].join('\n'),
		operations: operationLines(anomaly, operations),
		steps: (story?.steps ?? []).map(stepLine),
		story: story ?? null,
		schedule: faultsBefore(endOf(anomaly, operations), run),
	});
}

function reasonOf({ headline, likelyCause, confirmation }: Story): string {
	const sentences = [
		...headline.split('\n'),
		...(likelyCause ? [`Likely cause: ${likelyCause.text}  ${stackLabel(likelyCause.frames, 4)}`] : []),
		...(confirmation ? [describeConfirmation(confirmation)] : []),
	];
	return sentences.map((sentence) => legible(sentence.trimEnd(), reasonMax)).join('\n');
}

function stepLine({ time, text, frames }: StoryStep): string {
	return `${legible(`${formatSeconds(time)}  ${text}`, lineMax)}  ${legible(stackLabel(frames), lineMax)}`.trimEnd();
}

function reasonWithoutAnomaly(run: RunRecord): string {
	const details = Object.entries(run.verdict.checkers).flatMap(([name, { reason, remark }]) => [
		...(reason === undefined ? [] : [`${name}: ${reason}`]),
		...(remark?.split('\n') ?? []),
	]);
	const idle = (run.verdict.nemesesWithoutTarget ?? []).map((name) => `${name} injected no fault.`);
	const toReview = reviewItemsOf(run.verdict).flatMap((item) => reviewLines(item, run));
	const remarks = [...toReview, ...details, describeUnsimulated(run.verdict.unsimulated) ?? []].flat();
	return [explainVerdict(run), ...loggedLines(run), ...idle, ...remarks.map((line) => legible(line, reasonMax))].join(
		'\n',
	);
}

function loggedLines({ verdict }: RunRecord): readonly string[] {
	return (verdict.loggedErrors ?? []).map((line) => legible(line, reasonMax));
}

function nextAfter({ verdict, directory, options, repro }: RunRecord): string | null {
	if (verdict.valid === true) return null;
	if (verdict.valid === 'unknown')
		return commandLine(
			'docs',
			...(reviewItemsOf(verdict).length > 0 ? 'to review' : 'too little was tested').split(' '),
		);
	if (repro !== undefined && options.runtime === 'sim') return commandLine('replay', repro, '--at', 'anomaly');
	return directory === undefined ? null : commandLine('shrink', directory);
}

function operationLines(anomaly: Anomaly, operations: readonly Operation[]): readonly string[] {
	const shown = operations.slice(0, operationsMax);
	const labels = new AnomalyOperations(anomaly, shown);
	const lines = shown.map((operation) => {
		const { invokedAt, completedAt, process } = operation;
		const end = Number.isFinite(completedAt) ? formatSeconds(completedAt) : 'no answer';
		return legible(`${formatSeconds(invokedAt)} to ${end}  client ${process}  ${labels.lineOf(operation)}`, lineMax);
	});
	const hidden = operations.length - shown.length;
	return hidden === 0 ? lines : [...lines, `… and ${hidden} more`];
}

/** When an anomaly became visible, in nanoseconds; infinite if it has no time. */
export function endOf({ at }: Anomaly, operations: readonly Operation[]): number {
	const times = operations.flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt]).filter(Number.isFinite);
	if (at !== undefined) times.push(at.toNanos ?? at.timeNanos);
	return times.length === 0 ? Number.POSITIVE_INFINITY : times.reduce((a, b) => Math.max(a, b));
}

function faultsBefore(end: number, { faults, options }: RunRecord): readonly ScheduledFault[] {
	const spans = faultSpans(faults).filter(({ from }) => from <= end);
	const nodes = nodesOfRun(
		options,
		spans.map(({ fault }) => fault),
	);
	return spans.map(({ fault, from, to }) => {
		const { targets, parameters } = describeFault(fault, nodes);
		const words = `${fault.kind} ${targets}${parameters === '' ? '' : `: ${parameters}`}`;
		return { atMs: from / 1e6, untilMs: to === null ? null : to / 1e6, fault: words };
	});
}

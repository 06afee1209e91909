import { Chalk, type ChalkInstance } from 'chalk';
import { titledAnomaly } from '../../harness/model/checker/anomaly-title.ts';
import {
	type Anomaly,
	type CheckerResult,
	describeUnsimulated,
	type Operation,
	ownStoryOf,
	type RunRecord,
	reviewItemsOf,
	type TestOptions,
} from '../../harness/model/index.ts';
import { commandOf } from '../../harness/model/run/replay-command.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { formatDuration, formatSeconds } from '../text/format.ts';
import { escapeControl, formatValue, legible } from '../text/format-value.ts';
import { operationLabel } from '../text/operation-label.ts';
import { wrap } from '../text/wrap.ts';
import { explainAnomaly } from '../verdict/anomalies.ts';
import { AnomalyOperations } from '../verdict/anomaly-operations.ts';
import { explainVerdict, verdictWord } from '../verdict/explain.ts';
import { reviewChoices, reviewExplanation, reviewTitle } from '../verdict/to-review.ts';
import { type CheckerAnomaly, type DrawnWitness, firstFound, witnessOf } from '../verdict/witness.ts';
import { asciiHistory } from './ascii-history.ts';
import { storyLines } from './story.ts';
import type { TerminalOptions } from './terminal-options.ts';

/** The maximum number of operations of a witness. The report has all. */
const operationsMax = 60;
/** The maximum length of a text, in characters. */
const textMax = 1_000;
/** The maximum number of other kinds of anomalies. */
const otherKindsMax = 6;

/**
 * The end of a run: the verdict, for a failure its story, and the command that replays the run. The story of a smaller run comes last,
 * because it has other numbers.
 */
export function terminal(
	run: RunRecord,
	{ color, width = 100, storyFollows = false }: TerminalOptions & { readonly storyFollows?: boolean },
): string {
	const chalk = new Chalk({ level: color ? 1 : 0 });
	const own = storyFollows ? undefined : ownStoryOf(run);
	const shrunk = storyFollows || own !== undefined ? undefined : run.story;
	const isInvalid = run.verdict.valid === false;
	return [
		headline(run, chalk),
		...wrap(explainVerdict(run), width),
		...(run.verdict.loggedErrors ?? []).flatMap((line) => wrap(brief(line), width)),
		...(isInvalid ? [] : toReviewLines(run, chalk, width)),
		...(own === undefined ? messageLines(run, width) : ['', ...storyLines(own, { color, width })]),
		...(storyFollows || shrunk !== undefined ? [] : witnessLines(run, chalk, width)),
		'',
		...checkerLines(run, chalk),
		...remarkLines(run, width),
		...unsimulatedLines(run, chalk, width),
		...meaningLines(run, chalk, width),
		...(isInvalid ? toReviewLines(run, chalk, width) : []),
		...(shrunk === undefined
			? []
			: ['', 'The smallest run that fails in the same way:', '', ...storyLines(shrunk, { color, width })]),
		'',
		...footer(run, chalk),
	].join('\n');
}

function headline({ options, verdict, source }: RunRecord, chalk: ChalkInstance): string {
	const word = verdictWord(verdict.valid);
	const paint = { valid: chalk.green, invalid: chalk.red, unknown: chalk.yellow }[word];
	const words = source === undefined ? wordsOf(options) : [source.file, source.model];
	return `${paint.bold(word.toUpperCase())}  ${chalk.dim(escapeControl(words.join(' · ')))}`;
}

function wordsOf({ system, workload, runtime, nemeses, schedule, scenario, mutant }: TestOptions): string[] {
	const breaking = schedule === undefined ? nemeses : [...nemeses, 'a schedule'];
	const breaker =
		scenario === undefined
			? breaking.join(',') || 'no nemesis'
			: `repro with ${countOf(scenario.faults.length, 'fault')}`;
	const words = [system, workload, runtime, breaker];
	return mutant === null ? words : [...words, `mutant ${mutant}`];
}

function checkerLines({ verdict }: RunRecord, chalk: ChalkInstance): string[] {
	const { ok, fail, info } = verdict.operations;
	// After a failure, it does not matter what the other checkers could not decide.
	const shown = Object.entries(verdict.checkers).filter(
		([, { valid }]) => verdict.valid !== false || valid !== 'unknown',
	);
	const undecided = Object.keys(verdict.checkers).filter((name) => shown.every(([other]) => other !== name));
	const results = shown.map(([name, result]) => [escapeControl(name), result] as const);
	const nameLength = Math.max(...['operations', ...results.map(([name]) => name)].map(({ length }) => length));
	return [
		`  ${'operations'.padEnd(nameLength)}  ${ok} ok, ${fail} fail, ${info} info`,
		...(verdict.nemesesWithoutTarget ?? []).map((name) => chalk.yellow(`  ${name} injected no fault`)),
		...results.map(([name, result]) => `  ${name.padEnd(nameLength)}  ${checkerWords(result, chalk)}`),
		...(undecided.length === 0 ? [] : [chalk.dim(escapeControl(`  undecided: ${undecided.join(', ')}`))]),
	];
}

function checkerWords(result: CheckerResult, chalk: ChalkInstance): string {
	const { valid, anomalies, anomalyCount = anomalies.length, millis, reason } = result;
	const what = {
		valid: chalk.green('valid'),
		invalid: chalk.red(`invalid: ${anomalyCount} ${anomalyCount === 1 ? 'anomaly' : 'anomalies'}`),
		unknown: chalk.yellow(`unknown${reason === undefined ? '' : `: ${brief(reason)}`}`),
	}[verdictWord(valid)];
	// Checks during the run take no time afterwards.
	return millis === 0 ? what : `${what} ${chalk.dim(`(checked in ${formatDuration(millis * 1e6)})`)}`;
}

/** Additional remarks of checkers. */
function remarkLines({ verdict }: RunRecord, width: number): string[] {
	const remarks = Object.values(verdict.checkers).flatMap(({ remark }) => (remark === undefined ? [] : [remark]));
	const lines = remarks.flatMap((remark) => remark.split('\n'));
	return lines.length === 0 ? [] : ['', ...lines.flatMap((line) => wrap(brief(line), width))];
}

function unsimulatedLines({ verdict }: RunRecord, chalk: ChalkInstance, width: number): string[] {
	const text = describeUnsimulated(verdict.unsimulated);
	return text === undefined ? [] : ['', ...wrap(brief(text), width).map((line) => chalk.dim(line))];
}

function toReviewLines(run: RunRecord, chalk: ChalkInstance, width: number): string[] {
	return reviewItemsOf(run.verdict).flatMap((item) => {
		const lines = [...reviewExplanation(item).flatMap((line) => wrap(line, width - 2)), ...reviewChoices(item, run)];
		return [
			'',
			chalk.yellow.bold(escapeControl(reviewTitle(item))),
			...lines.map((line) => `  ${escapeControl(line)}`),
		];
	});
}

function messageLines(run: RunRecord, width: number): string[] {
	const found = firstFound(run);
	return found === undefined
		? []
		: [
				'',
				...headed(found)
					.split('\n')
					.flatMap((line) => wrap(brief(line), width)),
			];
}

function witnessLines(run: RunRecord, chalk: ChalkInstance, width: number): string[] {
	const { anomaly } = firstFound(run) ?? {};
	const witness = anomaly && witnessOf(anomaly, run.history);
	return witness?.operations.length ? ['', ...pictureLines(witness, anomaly!, chalk, width)] : [];
}

/** The violated guarantee, and the other anomalies. */
function meaningLines(run: RunRecord, chalk: ChalkInstance, width: number): string[] {
	const found = firstFound(run);
	if (found === undefined) return [];
	const explanation = explainAnomaly(found.anomaly);
	return [
		...(explanation === undefined ? [] : ['', ...wrap(`What it means: ${explanation}`, width)]),
		...otherLines(found.others, found.checker, chalk, width),
	];
}

/** `Stale read (linearizability): client 22 read …` */
function headed({ checker, anomaly }: CheckerAnomaly): string {
	const { title, text } = titledAnomaly(anomaly);
	return `${title} (${checker}): ${text}`;
}

/** Other findings: a line for each other checker that found an anomaly, and the total number of anomalies. */
function otherLines(others: readonly CheckerAnomaly[], checker: string, chalk: ChalkInstance, width: number): string[] {
	if (others.length === 0) return [];
	const elsewhere = new Map(others.filter((other) => other.checker !== checker).map((one) => [kindOf(one), one]));
	const lines = [...elsewhere.values()].slice(0, otherKindsMax).flatMap((other) => {
		const [message = ''] = headed(other).split('\n');
		return wrap(brief(`Also: ${message}`), width);
	});
	return [...(lines.length === 0 ? [] : ['', ...lines]), chalk.dim(`${others.length} more in the report.`)];
}

function kindOf({ checker, anomaly }: CheckerAnomaly): string {
	return `${anomaly.type} (${checker})`;
}

function pictureLines(witness: DrawnWitness, anomaly: Anomaly, chalk: ChalkInstance, width: number): string[] {
	const shown = witness.operations.slice(0, operationsMax);
	const labels = new AnomalyOperations(anomaly, shown);
	const labelOf = (operation: Operation, lengthMax?: number) => labels.lineOf(operation, lengthMax);
	const hidden = witness.operations.length - shown.length;
	const picture = asciiHistory(shown, { width: width - 2, labelOf, highlighted: failingOf(witness), paint: chalk.red });
	return [
		chalk.dim(`  ${describeWindow(witness)}`),
		...(anomaly.answeredBy === undefined ? [] : [chalk.dim('  each operation after the node that answered it')]),
		...picture.split('\n').map((line) => `  ${line}`),
		...(hidden > 0 ? [chalk.dim(`  … and ${hidden} more operations: see the report`)] : []),
		...failingLines(witness, chalk),
	];
}

function describeWindow({ operations, key, model, before }: DrawnWitness): string {
	const times = operations.flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt]).filter(Number.isFinite);
	const words = [
		`${formatSeconds(Math.min(...times))} to ${formatSeconds(Math.max(...times))}`,
		...(key === undefined ? [] : [`key ${brief(formatValue(key))}`]),
		...(model === undefined ? [] : [`model ${brief(model)}`]),
		...(before.length === 0 ? [] : [`before: ${someOf(before.map(({ state }) => state))}`]),
		'left to right is order, not duration',
	];
	return words.join(' · ');
}

function failingOf({ failing }: DrawnWitness): ReadonlySet<number> {
	return new Set(failing === undefined ? [] : [failing]);
}

/** The highlighted operation, and the states that contradict it. */
function failingLines({ operations, failing, states }: DrawnWitness, chalk: ChalkInstance): string[] {
	const operation = operations.find(({ invoked }) => invoked === failing);
	if (operation === undefined) return [];
	const possible =
		states.length === 0 ? '' : `; possible ${states.length === 1 ? 'state' : 'states'} then: ${someOf(states)}`;
	return [chalk.red(`  === ${operationLabel(operation)} by client ${operation.process} fits into no order${possible}`)];
}

function someOf(states: readonly string[], shownMax = 8): string {
	const shown = states.slice(0, shownMax).map(brief).join(' or ');
	return states.length > shownMax ? `${shown} or ${states.length - shownMax} others` : shown;
}

function footer(run: RunRecord, chalk: ChalkInstance): string[] {
	if (run.source !== undefined) return [`again   ${chalk.cyan(escapeControl(run.source.command))}`];
	const { traceHash, seed } = run.verdict;
	const lines = [
		`seed    ${seed}${traceHash === null ? '' : chalk.dim(`  trace ${escapeControl(traceHash)}`)}`,
		`replay  ${chalk.cyan(escapeControl(commandOf(run)))}`,
	];
	if (run.directory !== undefined) lines.push(`report  ${escapeControl(`${run.directory}/report.html`)}`);
	return lines;
}

/** Texts of nodes and clients may be very long. The report shows more of them. */
function brief(text: string): string {
	return legible(text, textMax);
}

import { Chalk, type ChalkInstance } from 'chalk';
import {
	describeConfirmation,
	type FileLoss,
	type Story,
	type StoryStep,
	suspectFilesOf,
} from '../../harness/model/index.ts';
import { truncate } from '../../harness/model/secrets/mask-text.ts';
import { formatSeconds } from '../text/format.ts';
import { escapeControl, legible } from '../text/format-value.ts';
import { stackLabel } from '../text/stack-label.ts';
import { wrap } from '../text/wrap.ts';
import { sideBySide } from './side-by-side.ts';
import type { TerminalOptions } from './terminal-options.ts';

/** The maximum length of a text, in characters. */
const textMax = 1_000;
/** The report shows all files and differences. */
const filesMax = 2;
const differenceLinesMax = 6;
/** Stacks start in this column, unless the text before them is longer. */
const stackColumn = 58;

/** Formats a story: the first wrong answer, the steps that lead to it, the cause, the evidence, and what is missing. */
export function storyLines(story: Story, { color, width = 100 }: TerminalOptions): readonly string[] {
	const chalk = new Chalk({ level: color ? 1 : 0 });
	const { headline, steps, overlapping, confirmation, gaps } = story;
	const [first = '', ...rest] = headline.split('\n');
	const sections = [
		paragraph(first, width).map((line) => chalk.bold(line)),
		steps.flatMap((step) => stepLines(step, chalk, width)),
		rest.map((line) => legible(line, textMax)),
		causeLines(story, chalk, width),
		overlapping === undefined ? [] : sideBySide(overlapping, chalk, width),
		...filesToShow(story).map((file) => fileLines(file, chalk, width)),
		gaps.flatMap((gap) => paragraph(gap, width)).map((line) => chalk.dim(line)),
		// It is known last, and `faultline run` prints the lines before it while it waits.
		confirmationLines(confirmation, width),
	];
	return sections.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ['', ...lines]));
}

/** Formats a step after its time. Its stack follows on the same line if there is room. */
function stepLines(
	{ time, text, frames }: Pick<StoryStep, 'time' | 'text' | 'frames'>,
	chalk: ChalkInstance,
	width: number,
): string[] {
	const moment = `  ${formatSeconds(time).padStart(10)}  `;
	const indent = ' '.repeat(moment.length);
	const lines = paragraph(text, width - moment.length).map((line, i) => `${i === 0 ? moment : indent}${line}`);
	const stack = escapeControl(stackLabel(frames));
	if (stack === '') return lines;
	const last = `${lines.at(-1)}  `.padEnd(stackColumn);
	if (last.length + stack.length > width + 20) return [...lines, `${indent}  ${chalk.cyan(stack)}`];
	return lines.with(-1, `${last}${chalk.cyan(stack)}`);
}

function causeLines({ likelyCause }: Story, chalk: ChalkInstance, width: number): string[] {
	const stack = escapeControl(stackLabel(likelyCause?.frames, 4));
	return [
		...(likelyCause ? paragraph(`Likely cause: ${likelyCause.text}`, width).map((line) => chalk.bold(line)) : []),
		...(stack === '' ? [] : [`  at ${chalk.cyan(stack)}`]),
	];
}

function confirmationLines(confirmation: Story['confirmation'], width: number): string[] {
	if (confirmation === undefined) return [];
	const folder = confirmation.folder ? [`  script and bug report: ${escapeControl(confirmation.folder)}`] : [];
	return [...paragraph(describeConfirmation(confirmation), width), ...folder];
}

function filesToShow(story: Story): readonly FileLoss[] {
	return suspectFilesOf(story).filter(({ isDecisive }, index) => isDecisive || index < filesMax);
}

function fileLines(
	{ node, path, time, changedAt, difference }: FileLoss,
	chalk: ChalkInstance,
	width: number,
): string[] {
	if (difference.length === 0) return [];
	const paint = (line: string): string =>
		line.startsWith('-') ? chalk.red(line) : line.startsWith('+') ? chalk.green(line) : chalk.dim(line);
	const moments =
		changedAt === undefined
			? `before (-) and after (+) the crash at ${formatSeconds(time)}`
			: `before ${node} changed it at ${formatSeconds(changedAt)} (-), and at the crash (+)`;
	return [
		escapeControl(`${path} of ${node}, ${moments}:`),
		...difference.slice(0, differenceLinesMax).map((line) => `  ${paint(truncate(escapeControl(line), width - 2))}`),
		...(difference.length > differenceLinesMax ? [chalk.dim('  … see the report')] : []),
	];
}

function paragraph(text: string, width: number): string[] {
	return wrap(legible(text, textMax), width);
}

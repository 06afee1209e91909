import type { ChalkInstance } from 'chalk';
import type { Overlap } from '../../harness/model/index.ts';
import { truncate } from '../../harness/model/secrets/mask-text.ts';
import { formatMoment } from '../text/format.ts';
import { escapeControl } from '../text/format-value.ts';
import { type OverlapRow, overlapRows } from '../text/overlap-rows.ts';
import { stackLabel } from '../text/stack-label.ts';
import { wrap } from '../text/wrap.ts';

const timeWidth = 14;
/** The report shows all rows, and longer texts. */
const rowsMax = 24;
const textMax = 200;
const resultMax = 90;

/** Formats two transactions or requests in two columns, with time going down. `*` marks the decisive steps. */
export function sideBySide(overlap: Overlap, chalk: ChalkInstance, width: number): string[] {
	const column = Math.max(20, Math.floor((width - timeWidth - 2) / 2));
	const rows = overlapRows(overlap);
	const shown = essentialRows(rows);
	const [left, right] = overlap.sides.map(({ title }) => `  ${truncate(escapeControl(title), column - 3)}`);
	return [
		...wrap(escapeControl(overlap.summary), width),
		chalk.dim(`${' '.repeat(timeWidth)}${left?.padEnd(column)}│ ${right}`),
		...shown.flatMap((row) => rowLines(row, chalk, column)),
		...(shown.length < rows.length ? [chalk.dim(`  The report shows all ${rows.length} steps.`)] : []),
	];
}

/** Each frame of the stack has its own line. */
function rowLines(
	{ time, side, text, result, isDecisive, frames }: OverlapRow,
	chalk: ChalkInstance,
	column: number,
): string[] {
	const whole = truncate(text, textMax) + (result === undefined ? '' : ` → ${truncate(result, resultMax)}`);
	const textLines = linesIn(whole, column - 3).map((part, i) => `${isDecisive && i === 0 ? '*' : ' '} ${part}`);
	const stack = stackLabel(frames, 3);
	const frameLines = stack === '' ? [] : stack.split(/ (?=←)/).flatMap((frame) => linesIn(frame, column - 5));
	return [...textLines, ...frameLines.map((part) => `    ${part}`)].map((cell, i) => {
		const painted = i >= textLines.length ? chalk.cyan(cell) : isDecisive ? chalk.bold(cell) : cell;
		const cells =
			side === 0 ? `${painted}${' '.repeat(Math.max(0, column - cell.length))}│` : `${' '.repeat(column)}│ ${painted}`;
		return `${(i === 0 ? formatMoment(time) : '').padStart(timeWidth - 2)}  ${cells}`;
	});
}

/** Wraps a text. A word that is longer than a line is broken, after a comma if it has one. */
function linesIn(text: string, width: number): string[] {
	const piece = new RegExp(`.{1,${width}}$|.{1,${width - 1}},|.{1,${width}}`, 'gu');
	return wrap(escapeControl(text), width).flatMap((line) => line.match(piece) ?? []);
}

/** Keeps the decisive steps, the ends of each side, and then the steps that are nearest to the middle. */
function essentialRows(rows: readonly OverlapRow[]): readonly OverlapRow[] {
	const ends = [0, 1].flatMap((side) => [
		rows.find((row) => row.side === side),
		rows.findLast((row) => row.side === side),
	]);
	const distance = (row: OverlapRow): number =>
		row.isDecisive || ends.includes(row) ? -1 : Math.abs(rows.indexOf(row) - rows.length / 2);
	const kept = new Set(rows.toSorted((a, b) => distance(a) - distance(b)).slice(0, rowsMax));
	return rows.filter((row) => kept.has(row));
}

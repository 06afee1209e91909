import type { ChalkInstance } from 'chalk';
import type { Overlap } from '../../harness/model/index.ts';
import { formatMoment } from '../text/format.ts';
import { escapeControl, shorten } from '../text/format-value.ts';
import { type OverlapRow, overlapRows } from '../text/overlap-rows.ts';
import { stackLabel } from '../text/stack-label.ts';
import { wrap } from '../text/wrap.ts';

const timeWidth = 14;
/** The report shows all rows, and longer texts. */
const [rowsMax, textMax, resultMax] = [24, 200, 90];

/** Formats two transactions or requests in two columns, with time going down. `*` marks the decisive steps. */
export function sideBySide(overlap: Overlap, chalk: ChalkInstance, width: number): string[] {
	const column = Math.max(20, Math.floor((width - timeWidth - 2) / 2));
	const line = (time: string, side: number, text: string, paint = (one: string): string => one): string =>
		`${time.padStart(timeWidth - 2)}  ${side === 0 ? paint(text) + ' '.repeat(Math.max(0, column - text.length)) : ' '.repeat(column)}│ ${side === 0 ? '' : paint(text)}`.trimEnd();
	const linesOf = ({ time, side, text, result, isDecisive, frames }: OverlapRow): string[] => {
		const whole = shorten(text, textMax) + (result === undefined ? '' : ` → ${shorten(result, resultMax)}`);
		const stack = stackLabel(frames, 3);
		return [
			...linesIn(whole, column - 3).map((part, i) =>
				line(
					i === 0 ? formatMoment(time) : '',
					side,
					`${isDecisive && i === 0 ? '*' : ' '} ${part}`,
					isDecisive && chalk.bold,
				),
			),
			...(stack === '' ? [] : linesIn(stack, column - 5).map((part) => line('', side, `    ${part}`, chalk.cyan))),
		];
	};
	const rows = overlapRows(overlap);
	const shown = essentialRows(rows);
	const [left, right] = overlap.sides.map(({ title }) => `  ${shorten(escapeControl(title), column - 3)}`);
	return [
		...wrap(escapeControl(overlap.summary), width),
		chalk.dim(`${' '.repeat(timeWidth)}${left?.padEnd(column)}│ ${right}`),
		...shown.flatMap(linesOf),
		...(shown.length < rows.length ? [chalk.dim(`  The report shows all ${rows.length} steps.`)] : []),
	];
}

/** Wraps a text, and also breaks words that are longer than a line. */
function linesIn(text: string, width: number): string[] {
	return wrap(escapeControl(text), width).flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'gu')) ?? []);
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

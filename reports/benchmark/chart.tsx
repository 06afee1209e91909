/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import type { JSX } from 'preact';
import { type Figure, type FigureName, figureKinds } from '../../harness/model/index.ts';
import { figureTitles, valueText } from './figure-text.ts';

/** A bar: one system under one fault. */
export interface Bar {
	readonly system: string;
	readonly fault: string;
	readonly figure: Figure;
}

/** In pixels, so that texts have the same size on every screen. */
const barHeight = 15;
const rowHeight = barHeight + 2;
/** The longest bar as a percentage of the width. The rest is for its value. */
const longest = 76;

interface ChartProps {
	readonly name: FigureName;
	readonly systems: readonly string[];
	readonly bars: readonly Bar[];
}

/**
 * One figure as horizontal bars, grouped by fault, with a bar for each system. The line across the end of a bar is
 * the confidence interval of its median. "Never" is a hatched bar to the edge.
 */
export function Chart({ name, systems, bars }: ChartProps): JSX.Element {
	const scale = longest / greatestOf(name, bars);
	const { description, better } = figureKinds[name];
	return (
		<figure>
			<figcaption>
				{figureTitles[name]}{' '}
				<span>
					{description}; {better} is better
				</span>
			</figcaption>
			<div class="bars" role="img" aria-label={bars.map((bar) => titleOf(name, bar)).join('; ')}>
				{[...new Set(bars.map(({ fault }) => fault))].map((fault) => {
					const own = systems.flatMap(
						(system) => bars.find((bar) => bar.fault === fault && bar.system === system) ?? [],
					);
					return (
						<>
							<span>{fault}</span>
							<svg height={own.length * rowHeight} aria-hidden="true">
								{own.map((bar, i) => drawBar(name, bar, systems.indexOf(bar.system), i * rowHeight, scale))}
							</svg>
						</>
					);
				})}
			</div>
		</figure>
	);
}

function titleOf(name: FigureName, { system, fault, figure }: Bar): string {
	return `${system}, ${fault}: ${valueText(name, figure.median)}`;
}

/** The end of the axis. It is always 100 for percentages. */
function greatestOf(name: FigureName, bars: readonly Bar[]): number {
	if (figureKinds[name].unit === '%') return 100;
	const values = bars.flatMap(({ figure: { median, high } }) => [median ?? 0, high ?? 0]);
	return Math.max(...values) || 1;
}

function drawBar(name: FigureName, bar: Bar, index: number, y: number, scale: number) {
	const { median, high } = bar.figure;
	const length = median === null ? longest : median * scale;
	const end = Math.min(longest, Math.max(length, (high ?? 0) * scale));
	const style = `s${index % 6}${median === null ? ' never' : ''}`;
	return (
		<g>
			<title>{titleOf(name, bar)}</title>
			<rect class={style} y={y} width={percent(Math.max(0.3, length))} height={barHeight} rx="2" />
			{whisker(bar.figure, y + barHeight / 2, scale)}
			<text x={percent(end)} dx="6" y={y + 11.5}>
				{valueText(name, median)}
			</text>
		</g>
	);
}

function whisker({ low, high, median, samples }: Figure, y: number, scale: number) {
	if (samples.length < 2 || median === null || low === null || low === high) return null;
	const to = high === null ? longest : high * scale;
	return <line class="whisker" x1={percent(low * scale)} x2={percent(to)} y1={y} y2={y} />;
}

function percent(value: number): string {
	return `${Math.round(value * 100) / 100}%`;
}

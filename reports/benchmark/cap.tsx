/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import type { JSX } from 'preact';
import type { Benchmark, BenchmarkRow } from '../../harness/model/index.ts';
import { figureText } from './figure-text.ts';

const fault = 'partition-site';
/** In SVG user units. The picture is narrow, so that its text is legible on a phone. */
const width = 420;
const height = 330;
const plot = { left: 58, right: 398, top: 16, bottom: 270 };
const letterWidth = 6.6;
const lineHeight = 17;
const colors = ['#3d7eb8', '#d08a2e', '#4f9d69', '#a05fb4', '#c4544f', '#6b7a88'];
/** The page's colours, with light-theme fallbacks for when the picture is a standalone file. */
const paper = 'var(--card, #fff)';
const ink = 'var(--ink, #1f2328)';
const muted = 'var(--muted, #66707b)';
const line = 'var(--line, #e4e2dd)';

/**
 * The CAP trade-off (Gilbert and Lynch 2002): under the same partition, one system refuses operations, another returns
 * stale reads. Availability to the right, staleness upwards; a system in the lower right corner would have both.
 *
 * @returns an SVG image that needs no style sheet; nothing if no system was measured under this fault
 */
export function capPicture({ rows }: Pick<Benchmark, 'rows'>): JSX.Element | undefined {
	const points = rows.flatMap((row) => (row.fault === fault ? pointOf(row) : []));
	if (points.length === 0) return undefined;
	const summary = points.map(({ system, text }) => `${system}: ${text}`).join('; ');
	return (
		<svg
			xmlns="http://www.w3.org/2000/svg"
			viewBox={`0 0 ${width} ${height}`}
			width={width * 1.4}
			role="img"
			aria-label={summary}
			font-family="system-ui, 'DejaVu Sans', sans-serif"
			font-size="12"
		>
			<rect width={width} height={height} fill={paper} />
			<Axes />
			<Points points={points} />
		</svg>
	);
}

function Axes() {
	const { left, right, top, bottom } = plot;
	return (
		<g text-anchor="middle" fill={muted}>
			{[0, 25, 50, 75, 100].map((percent) => (
				<>
					<path d={`M${x(percent)} ${top}V${bottom}M${left} ${y(percent)}H${right}`} stroke={line} />
					<text x={x(percent)} y={bottom + 18}>
						{percent}%
					</text>
					<text x={left - 6} y={y(percent) + 4} text-anchor="end">
						{percent}%
					</text>
				</>
			))}
			<text x={(left + right) / 2} y={bottom + 42} fill={ink}>
				operations that succeed during the partition
			</text>
			<text transform={`translate(14 ${(top + bottom) / 2}) rotate(-90)`} fill={ink}>
				stale reads
			</text>
		</g>
	);
}

interface Point {
	readonly system: string;
	readonly text: string;
	readonly x: number;
	readonly y: number;
}

function pointOf({ system, figures }: BenchmarkRow): Point[] {
	const { clientsAvailable: available, staleReads: stale, staleness } = figures;
	if (available === undefined || stale === undefined || staleness === undefined) return [];
	const reads = staleness.median === 0 ? 'no stale reads' : `stale by up to ${figureText('staleness', staleness)}`;
	const text = `${figureText('clientsAvailable', available)} available, ${reads}`;
	return [{ system, text, x: x(available.median ?? 0), y: y(stale.median ?? 0) }];
}

/** Each point has its label above it, or below it in the upper half. Labels of close points are stacked. */
function Points({ points }: { points: readonly Point[] }) {
	const taken: number[] = [];
	const drawn = points.map((point, index) => {
		const isUpper = point.y < (plot.top + plot.bottom) / 2;
		const step = isUpper ? lineHeight : -lineHeight;
		let labelY = point.y + (isUpper ? 24 : -14);
		while (taken.some((other) => Math.abs(other - labelY) < lineHeight)) labelY += step;
		taken.push(labelY);
		const half = ((point.system.length + point.text.length + 4) * letterWidth) / 2;
		const labelX = Math.round(Math.max(plot.left + half, Math.min(plot.right - half, point.x)));
		const color = colors[index % colors.length];
		// The radii shrink, so that coinciding points stay visible.
		const radius = Math.max(2, 7 - 2 * points.slice(0, index).filter((other) => isClose(other, point)).length);
		return (
			<>
				<circle cx={point.x} cy={point.y} r={radius} fill={color} />
				<text x={labelX} y={labelY} text-anchor="middle" fill={ink}>
					<tspan fill={color}>●</tspan> <tspan font-weight="600">{point.system}</tspan>: {point.text}
				</text>
			</>
		);
	});
	return <>{drawn}</>;
}

function isClose(a: Point, b: Point): boolean {
	return Math.hypot(a.x - b.x, a.y - b.y) < 8;
}

function x(percent: number): number {
	return Math.round(plot.left + ((plot.right - plot.left) * percent) / 100);
}

function y(percent: number): number {
	return Math.round(plot.bottom - ((plot.bottom - plot.top) * percent) / 100);
}

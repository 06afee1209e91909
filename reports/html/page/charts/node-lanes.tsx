import { formatCount } from '../../../text/format.ts';
import type { NodeData, NodeSpan } from '../../trace/trace-data.ts';
import { Inspected } from '../elements/inspected.tsx';
import { crowdNote, type Drawn, drawnOf, inWordsOfCrowd, isCrowd, timeOf } from './crowds.ts';
import { axisWidth, type TimeRange } from './time-axis.ts';
import { usePlot } from './use-plot.ts';
import { ZoomArea } from './zoom-area.tsx';

const rowHeight = 34;

/** The role, term and status of each node over the run, and its progress. */
export function NodeLanes({
	nodes,
	range,
	whole,
	zoom,
}: {
	nodes: readonly NodeData[];
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const { frame, width, scale } = usePlot(range, whole[1]);
	const { x, left, right } = scale;
	const drawn = nodes.map(({ spans }) => drawnOf(spans, scale));
	const greatest = Math.max(1, ...nodes.flatMap(({ progress }) => progress?.values ?? []));
	const [field] = nodes.flatMap(({ progress }) => progress?.field ?? []);
	return (
		<div ref={frame} class="node-lanes">
			<Inspected>
				<ZoomArea scale={scale} range={range} whole={whole} zoom={zoom}>
					<svg
						width={width}
						height={nodes.length * rowHeight}
						role="img"
						aria-label={`${nodes.length} nodes over time`}
					>
						<clipPath id="node-area">
							<rect x={left} width={right - left} height={nodes.length * rowHeight} />
						</clipPath>
						{nodes.map((node, row) => (
							<g key={node.name}>
								<text class="process" x={axisWidth - 8} y={row * rowHeight + 21} text-anchor="end">
									{node.name}
								</text>
								<g clip-path="url(#node-area)">
									{drawn[row]?.map((one, index) => (
										<SpanView key={index} drawn={one} y={row * rowHeight + 4} />
									))}
									{node.progress !== undefined && (
										<polyline class="progress" points={pointsOf(node.progress, x, row * rowHeight + 4, greatest)} />
									)}
								</g>
							</g>
						))}
					</svg>
				</ZoomArea>
			</Inspected>
			<NodeLegend nodes={nodes} />
			{drawn.flat().some(isCrowd) && <p class="note">{crowdNote}</p>}
			{nodes.some(({ isAsked }) => isAsked) && (
				<p class="note">
					Servers are polled for their role twice a second, so a change may appear up to half a second late.
				</p>
			)}
			{field !== undefined && (
				<p class="note">
					The line is {field}, up to {formatCount(greatest)}.
				</p>
			)}
		</div>
	);
}

/** The legend for the colours that occur. */
function NodeLegend({ nodes }: { nodes: readonly NodeData[] }) {
	const spans = nodes.flatMap((node) => node.spans);
	const looks = new Set(spans.map(lookOf));
	const leader = spans.find((span) => lookOf(span) === 'up leads')?.role ?? 'leader';
	const entries = [
		['up leads', leader],
		['up', looks.has('up leads') ? 'other roles' : 'running'],
		['paused', 'paused'],
		['down', 'down'],
	] as const;
	return (
		<p class="legend node-legend">
			{entries
				.filter(([look]) => looks.has(look))
				.map(([look, meaning]) => (
					<span key={look}>
						<svg class={`node-span ${look}`} width="16" height="12" aria-hidden="true">
							<rect width="16" height="12" />
						</svg>{' '}
						{meaning}
					</span>
				))}
		</p>
	);
}

function SpanView({ drawn, y }: { drawn: Drawn<NodeSpan>; y: number }) {
	const { left, right, spans } = drawn;
	const [span] = spans as [NodeSpan];
	const labelAt = Math.max(left, axisWidth);
	const label = isCrowd(drawn) ? '' : labelOf(span);
	return (
		<g class={`node-span ${isCrowd(drawn) ? 'crowd' : lookOf(span)}`}>
			<title>{isCrowd(drawn) ? inWordsOfCrowd(drawn, 'changes') : `${label} ${timeOf(spans)}\n${span.state}`}</title>
			<rect x={left} y={y} width={right - left} height={rowHeight - 8} />
			{label !== '' && label.length * 6.6 + 8 < right - labelAt && (
				<text x={labelAt + 5} y={y + 12}>
					{label}
				</text>
			)}
		</g>
	);
}

function lookOf({ status, role }: NodeSpan): string {
	return status === 'up' && (role === 'leader' || role === 'coordinator') ? 'up leads' : status;
}

function labelOf({ status, role, reign }: NodeSpan): string {
	return status === 'up' ? `${role}${reign === null ? '' : ` ${reign}`}` : status;
}

/** Points in the lower part of the lane. The names of roles are above it. */
function pointsOf(
	{ seconds, values }: NonNullable<NodeData['progress']>,
	x: (second: number) => number,
	y: number,
	greatest: number,
): string {
	const top = y + 15;
	const height = rowHeight - 25;
	return seconds
		.map((second, i) => `${x(second).toFixed(1)},${(top + height * (1 - values[i]! / greatest)).toFixed(1)}`)
		.join(' ');
}

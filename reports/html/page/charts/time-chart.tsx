import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import type { FaultData } from '../../report-data.ts';
import { toggled } from '../elements/toggled.ts';
import { useWidth } from '../elements/use-width.ts';
import { Faults } from '../faults-context.ts';
import { ChartLegend } from './chart-legend.tsx';
import { axisWidth, rightPadding, type TimeRange } from './time-axis.ts';
import type { Scheme } from './use-scheme.ts';

/** The content of a chart. This module adds the time axis, the shading of faults and the zoom. */
export interface Chart {
	readonly scheme: Scheme;
	readonly data: uPlot.AlignedData;
	readonly series: readonly uPlot.Series[];
	readonly y: { readonly scale: uPlot.Scale; readonly axis: uPlot.Axis };
	readonly mode?: 1 | 2;
	readonly height: number;
	/** Describes the point under the pointer. Default: the values of all lines. */
	readonly readout?: (plot: uPlot) => string;
}

export function TimeChart({
	chart,
	label,
	range,
	whole,
	zoom,
}: {
	chart: Chart;
	label: string;
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const [frame, width] = useWidth<HTMLDivElement>();
	const plot = useRef<uPlot>(null);
	const faults = useContext(Faults);
	const [hidden, setHidden] = useState<ReadonlySet<number>>(new Set());
	const [readout, setReadout] = useState('');
	const describe = useRef(chart.readout ?? valuesAtPointer);
	describe.current = chart.readout ?? valuesAtPointer;
	const inspect = (self: uPlot) => setReadout((self.cursor.left ?? -1) < 0 ? '' : describe.current(self));
	useEffect(() => {
		const made = new uPlot(
			optionsOf(chart, faults, whole, zoom, width, inspect),
			chart.data,
			frame.current as HTMLElement,
		);
		plot.current = made;
		made.setScale('x', { min: range[0], max: range[1] });
		for (const index of hidden) made.setSeries(index + 1, { show: false });
		return () => made.destroy();
	}, [chart]);
	useEffect(() => plot.current?.setSize({ width, height: chart.height }), [width]);
	useEffect(() => plot.current?.setScale('x', { min: range[0], max: range[1] }), [range[0], range[1]]);
	const toggle = (index: number) => {
		plot.current?.setSeries(index + 1, { show: hidden.has(index) });
		setHidden(toggled(hidden, index));
	};
	return (
		<>
			<div class="chart" role="img" aria-label={label} ref={frame} />
			<output class="readout">{readout}</output>
			<ChartLegend series={chart.series} hidden={hidden} toggle={toggle} />
		</>
	);
}

function optionsOf(
	{ scheme, series, y, height }: Chart,
	faults: readonly FaultData[],
	whole: TimeRange,
	zoom: (range: TimeRange) => void,
	width: number,
	inspect: (plot: uPlot) => void,
): uPlot.Options {
	const axis: uPlot.Axis = {
		stroke: scheme.text,
		grid: { stroke: scheme.grid, width: 1 },
		ticks: { stroke: scheme.grid, width: 1, size: 5 },
		font: '12px system-ui, sans-serif',
	};
	return {
		width,
		height,
		padding: [10, rightPadding, 0, 0],
		scales: { x: { time: false, range: (_, min, max) => [min ?? whole[0], max ?? whole[1]] }, y: y.scale },
		axes: [
			{ ...axis, size: 34, space: 78, values: (_, splits) => splits.map((second) => `${Number(second.toFixed(6))} s`) },
			{ ...axis, ...y.axis, size: axisWidth },
		],
		series: [{ label: 'time', value: (_, second) => (second === null ? '' : `${second} s`) }, ...series],
		legend: { show: false },
		cursor: { sync: { key: 'run' }, drag: { x: true, y: false, setScale: false }, points: { show: false } },
		hooks: {
			drawAxes: [(self) => shade(self, faults, scheme)],
			setCursor: [inspect],
			setSelect: [(self) => zoomToSelection(self, zoom)],
			ready: [(self) => self.over.addEventListener('dblclick', () => zoom(whole))],
		},
	};
}

/** `12.5 s: ok 96/s, fail 2/s` */
function valuesAtPointer(plot: uPlot): string {
	const { idx } = plot.cursor;
	if (idx === null || idx === undefined) return '';
	const second = plot.data[0][idx]!;
	const values = plot.series.slice(1).flatMap(({ label }, i) => {
		const value = plot.data[i + 1]?.[idx];
		return typeof value === 'number' ? [`${String(label)} ${Number(value.toPrecision(4))}`] : [];
	});
	return values.length === 0 ? '' : `${Number(second.toFixed(3))} s: ${values.join(', ')}`;
}

function zoomToSelection(plot: uPlot, zoom: (range: TimeRange) => void): void {
	const { left, width } = plot.select;
	if (width < 3) return;
	zoom([plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x')]);
	plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
}

function shade({ ctx, bbox, valToPos, scales }: uPlot, faults: readonly FaultData[], scheme: Scheme): void {
	const end = scales['x']?.max ?? 0;
	ctx.save();
	ctx.beginPath();
	ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
	ctx.clip();
	for (const { kind, from, to } of faults) {
		const left = valToPos(from / 1e9, 'x', true);
		const right = to === null ? valToPos(end, 'x', true) : valToPos(to / 1e9, 'x', true);
		ctx.fillStyle = scheme.fault(kind);
		ctx.fillRect(left, bbox.top, Math.max(right - left, 1), bbox.height);
	}
	ctx.restore();
}

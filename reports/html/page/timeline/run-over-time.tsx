import { useContext, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { formatCount } from '../../../text/format.ts';
import type { ReportData } from '../../report-data.ts';
import { latencyChart, operationAtPointer } from '../charts/chart-latency.ts';
import { rateChart } from '../charts/chart-rate.ts';
import { ClockOffsets } from '../charts/clock-offsets.tsx';
import { FaultLanes } from '../charts/fault-lanes.tsx';
import { NodeLanes } from '../charts/node-lanes.tsx';
import type { TimeRange } from '../charts/time-axis.ts';
import { TimeChart } from '../charts/time-chart.tsx';
import { useScheme } from '../charts/use-scheme.ts';
import { ZoomControls } from '../charts/zoom-controls.tsx';
import { Operations } from '../use-operations.ts';
import { Timeline } from './timeline.tsx';

/** Faults, nodes, events, latency, rate and clocks over the whole run, on one time axis with a common zoom. */
export function RunOverTime({ data, moment }: { data: ReportData; moment: number | null }) {
	const whole: TimeRange = [0, Math.max(data.duration / 1e9, 0.001)];
	const [range, setRange] = useState<TimeRange>(whole);
	const scheme = useScheme();
	const operations = useContext(Operations);
	useLayoutEffect(() => {
		if (moment !== null) setRange(around(moment / 1e9, whole));
	}, [moment]);
	const latency = useMemo(() => latencyChart(data.latency, scheme), [scheme]);
	const rate = useMemo(() => rateChart(data.rate, scheme), [scheme]);
	const { latency: shown, rate: perSecond } = data;
	const nodes = data.trace?.nodes ?? [];
	return (
		<section aria-labelledby="over-time" class="over-time">
			<h2 id="over-time">The run over time</h2>
			<p class="hint">Drag over a chart to zoom in; double-click for the whole run.</p>
			<ZoomControls range={range} whole={whole} zoom={setRange} />
			<h3>Faults</h3>
			<FaultLanes data={data} range={range} whole={whole} zoom={setRange} />
			{nodes.length > 0 && (
				<>
					<h3>
						Nodes <small>the role of each node, and its term, ballot or epoch</small>
					</h3>
					<NodeLanes nodes={nodes} range={range} whole={whole} zoom={setRange} />
				</>
			)}
			{data.timeline !== null && data.timeline.count > 0 && (
				<Timeline timeline={data.timeline} moment={moment} range={range} whole={whole} zoom={setRange} />
			)}
			<h3>
				Latency <small>of each operation, by call time, with the median and 99th percentile of successful ones</small>
			</h3>
			<TimeChart
				chart={{ ...latency, readout: (plot) => operationAtPointer(plot, data.latency, operations) }}
				label="Latency in milliseconds over time"
				range={range}
				whole={whole}
				zoom={setRange}
			/>
			{shown.seconds.length < shown.total && (
				<p class="note">
					{formatCount(shown.seconds.length)} of {formatCount(shown.total)} operations are drawn: the fastest, the
					slowest and evenly chosen others of each time slice. Percentiles and rates include all.
				</p>
			)}
			<h3>
				Rate <small>operations per second by outcome, in time slices of {perSecond.sliceSeconds} s</small>
			</h3>
			<TimeChart chart={rate} label="Operations per second over time" range={range} whole={whole} zoom={setRange} />
			{data.clocks !== null && (
				<ClockOffsets clocks={data.clocks} scheme={scheme} range={range} whole={whole} zoom={setRange} />
			)}
		</section>
	);
}

/** A tenth of the run, at least two seconds, around a time. */
function around(second: number, [from, to]: TimeRange): TimeRange {
	const half = Math.max(1, (to - from) / 20);
	const middle = Math.min(to, Math.max(from, second));
	return [Math.max(from, middle - half), Math.min(to, middle + half)];
}

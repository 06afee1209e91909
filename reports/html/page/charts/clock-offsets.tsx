import { useMemo } from 'preact/hooks';
import type { ClockData, NodeClockData } from '../../report-data.ts';
import { clockChart, offsetText } from './chart-clocks.ts';
import type { TimeRange } from './time-axis.ts';
import { TimeChart } from './time-chart.tsx';
import type { Scheme } from './use-scheme.ts';

const sources: Readonly<Record<ClockData['source'], string>> = {
	clock: 'The offset of each clock: exact, from the trace of the simulation',
	told: 'The offset of each clock, as set and confirmed by its node (from the trace); the clocks were not read',
	faults: 'The offset of each clock, calculated from the injected faults; no trace shows when they took effect',
};

/** The clock offsets, as lines over time and, for screen readers, as a table. */
export function ClockOffsets({
	clocks,
	scheme,
	range,
	whole,
	zoom,
}: {
	clocks: ClockData;
	scheme: Scheme;
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const chart = useMemo(() => clockChart(clocks, scheme), [scheme]);
	return (
		<div class="clocks">
			<h3>
				Clock offsets <small>{sources[clocks.source]}</small>
			</h3>
			<TimeChart chart={chart} label={inWords(clocks)} range={range} whole={whole} zoom={zoom} />
			<p class="note">
				A clock that is ahead is above zero. The axis is logarithmic.
				{clocks.nodes.some(({ isThinned }) => isThinned) &&
					' For a clock that jumps very often, the chart shows the lowest and the highest offset in each time slice.'}
			</p>
			<details>
				<summary>Clocks as a table</summary>
				<div class="scroll">
					<ClockTable nodes={clocks.nodes} />
				</div>
			</details>
		</div>
	);
}

function inWords({ nodes }: ClockData): string {
	const each = nodes.map(
		({ name, behindMs, aheadMs }) => `${name} from ${offsetText(behindMs)} to ${offsetText(aheadMs)}`,
	);
	return `Clock offsets over time: ${each.join('; ')}`;
}

function ClockTable({ nodes }: { nodes: readonly NodeClockData[] }) {
	return (
		<table class="clock-table">
			<thead>
				<tr>
					{['Node', 'Most behind', 'Most ahead', 'Speed', 'Jumps', 'Wrong for'].map((title) => (
						<th key={title} scope="col">
							{title}
						</th>
					))}
				</tr>
			</thead>
			<tbody>
				{nodes.map(({ name, behindMs, aheadMs, slowest, fastest, jumps, wrongSeconds }) => (
					<tr key={name}>
						<th scope="row">{name}</th>
						<td>{offsetText(behindMs)}</td>
						<td>{offsetText(aheadMs)}</td>
						<td>{slowest === fastest ? 'right' : `${slowest}× to ${fastest}×`}</td>
						<td>{jumps}</td>
						<td>{Number(wrongSeconds.toPrecision(4))} s</td>
					</tr>
				))}
			</tbody>
		</table>
	);
}

import { useMemo } from 'preact/hooks';
import { formatCount, formatDuration, formatSeconds } from '../../../text/format.ts';
import type { CheckerData, FaultData, ReportData } from '../../report-data.ts';
import { Inspected } from '../elements/inspected.tsx';
import { crowdNote, type Drawn, drawnOf, inWordsOfCrowd, isCrowd, type PixelScale } from './crowds.ts';
import { axisWidth, type TimeRange } from './time-axis.ts';
import { usePlot } from './use-plot.ts';
import { ZoomArea } from './zoom-area.tsx';

const rowHeight = 24;
const headHeight = 20;

/** A lane for each kind of fault, with overlapping faults below each other. The time of the witness is marked above. */
export function FaultLanes({
	data,
	range,
	whole,
	zoom,
}: {
	data: ReportData;
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const { frame, width, scale } = usePlot(range, data.duration / 1e9);
	const { x, left, right } = scale;
	const lanes = useMemo(() => lanesOf(data.faults.map(fromZero)), [data]);
	const drawn = lanes.map(({ rows }) => rows.map((faults) => drawnOf(faults, scale)));
	const rows = lanes.reduce((sum, lane) => sum + lane.rows.length, 0);
	const windows = data.checkers.flatMap(windowsOf);
	const height = headHeight + Math.max(rows, 1) * rowHeight;
	return (
		<div ref={frame} class="fault-lanes">
			<Inspected>
				<ZoomArea scale={scale} range={range} whole={whole} zoom={zoom}>
					<svg width={width} height={height} role="img" aria-label={`${data.faults.length} faults over time`}>
						<clipPath id="plot-area">
							<rect x={left} width={right - left} height={height} />
						</clipPath>
						<line class="lane" x1={left} x2={right} y1={headHeight} y2={headHeight} />
						{lanes.map((lane, index) => (
							<Lane key={lane.kind} lane={lane} drawn={drawn[index] ?? []} scale={scale} />
						))}
						{rows === 0 && (
							<text class="process" x={axisWidth + 8} y={headHeight + 16}>
								no fault was injected
							</text>
						)}
						<g clip-path="url(#plot-area)">
							{windows.map(([from, to, operation], index) => (
								<g key={index} class="window-mark">
									<title>{`The anomaly: ${formatSeconds(from)} to ${formatSeconds(to)}`}</title>
									<rect
										x={x(from / 1e9)}
										y={headHeight - 3}
										width={Math.max(x(to / 1e9) - x(from / 1e9), 2)}
										height={height - headHeight + 3}
									/>
									{farFromOthers(from, windows.slice(0, index), x) && (
										// biome-ignore lint/a11y/noStaticElementInteractions: keys open the anomaly in the section above
										<text x={Math.min(x(from / 1e9), right - 50)} y={12} onClick={() => open(operation)}>
											anomaly
										</text>
									)}
								</g>
							))}
						</g>
					</svg>
				</ZoomArea>
			</Inspected>
			{drawn.flat(2).some(isCrowd) && <p class="note">{crowdNote}</p>}
		</div>
	);
}

interface LaneData {
	readonly kind: string;
	readonly top: number;
	/** Each row has faults that do not overlap, in order. */
	readonly rows: readonly (readonly FaultData[])[];
}

/** Lanes are in the order of their first fault. Within a lane, each fault is in the first free row. */
/** The axis begins at 0, so an injection in the first start is drawn there. */
function fromZero(fault: FaultData): FaultData {
	return fault.from >= 0 ? fault : { ...fault, from: 0, to: fault.to === null ? null : Math.max(0, fault.to) };
}

function lanesOf(faults: readonly FaultData[]): readonly LaneData[] {
	const lanes: LaneData[] = [];
	let top = 0;
	for (const kind of new Set(faults.map((fault) => fault.kind))) {
		const rows: FaultData[][] = [];
		for (const fault of faults.filter((one) => one.kind === kind)) {
			const free = rows.find((row) => (row.at(-1)?.to ?? Number.POSITIVE_INFINITY) <= fault.from);
			if (free === undefined) rows.push([fault]);
			else free.push(fault);
		}
		lanes.push({ kind, top, rows });
		top += rows.length;
	}
	return lanes;
}

function Lane({
	lane,
	drawn,
	scale,
}: {
	lane: LaneData;
	drawn: readonly (readonly Drawn<FaultData>[])[];
	scale: PixelScale;
}) {
	const top = headHeight + lane.top * rowHeight;
	const bottom = top + lane.rows.length * rowHeight;
	return (
		<g class={`fault-${lane.kind}`}>
			<text class="process" x={axisWidth - 8} y={top + rowHeight / 2 + 4} text-anchor="end">
				{lane.kind.replace('clock-', '')}
			</text>
			<line class="lane" x1={scale.left} x2={scale.right} y1={bottom} y2={bottom} />
			<g clip-path="url(#plot-area)">
				{drawn.map((spans, row) =>
					spans.map((one) => <Span key={one.spans[0]?.id} drawn={one} y={top + row * rowHeight} />),
				)}
			</g>
		</g>
	);
}

function Span({ drawn, y }: { drawn: Drawn<FaultData>; y: number }) {
	const { left, right, spans } = drawn;
	const [fault] = spans as [FaultData];
	const width = Math.max(right - left, 2);
	const label = isCrowd(drawn) ? formatCount(spans.length) : fault.targets;
	const labelAt = Math.max(left, axisWidth);
	return (
		<g class={isCrowd(drawn) ? 'span crowd' : 'span'}>
			<title>{isCrowd(drawn) ? inWordsOfCrowd(drawn, `times ${fault.kind}`) : inWords(fault)}</title>
			<rect x={left} y={y + 3} width={width} height={rowHeight - 6} rx={3} />
			{label.length * 6.4 + 10 < left + width - labelAt && (
				<text x={labelAt + 6} y={y + rowHeight / 2 + 4}>
					{label}
				</text>
			)}
		</g>
	);
}

function inWords({ kind, targets, parameters, from, to, nemesis, meaning }: FaultData): string {
	const length = to === null ? 'never healed' : `for ${formatDuration(to - from)}`;
	return `${kind} ${targets} ${parameters}\nfrom ${formatSeconds(from)} ${length}, by ${nemesis}\n${meaning}`;
}

/** Shows the messages of an operation. */
function open(operation: number): void {
	location.hash = `op=${operation}`;
}

/** Whether a label fits beside those of earlier windows. */
function farFromOthers(
	from: number,
	others: readonly (readonly [number, ...number[]])[],
	x: (second: number) => number,
) {
	return others.every(([other]) => Math.abs(x(other / 1e9) - x(from / 1e9)) > 60);
}

/** The time of each anomaly, and the operation whose messages show it. */
function windowsOf({ anomalies }: CheckerData): (readonly [from: number, to: number, operation: number])[] {
	return anomalies.flatMap(({ witness }) => {
		if (witness === null || witness.operations.length === 0) return [];
		const times = witness.operations.flatMap(({ invokedAt, completedAt }) => [invokedAt, completedAt ?? invokedAt]);
		const operation = witness.failing ?? (witness.operations.at(-1)?.id as number);
		return [[Math.min(...times), Math.max(...times), operation] as const];
	});
}

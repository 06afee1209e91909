import { formatDuration, formatMoment, formatSeconds } from '../../../text/format.ts';
import type { MessageData, TraceData } from '../../trace/trace-data.ts';
import { useWidth } from '../elements/use-width.ts';
import { type Arrow, arrowsOf, type DiagramEntry, entriesMax } from './sequence-layout.ts';

const rowHeight = 19;
const headHeight = 30;
const timeWidth = 96;
/** The average width of a bold character, in pixels. */
const characterWidth = 6.6;
/** A narrow screen has less space between the lifelines. */
const columnMin = (frameWidth: number): number => (frameWidth < 500 ? 84 : 118);

/** The role of a message in the anomaly: it belongs to one of the operations, or contains the missed change. */
export type PartInAnomaly = 'witness' | 'failing' | 'change' | null;

/** One page of messages. Each participant has a lifeline, time goes down, and each event has a row. */
export function SequenceDiagram({
	trace,
	participants,
	entries,
	first,
	aimed,
	partOf,
}: {
	trace: TraceData;
	participants: readonly number[];
	entries: readonly DiagramEntry[];
	first: number;
	/** The time of the rows to highlight. */
	aimed: number | undefined;
	/** Returns the role of a message in the anomaly. */
	partOf: (message: MessageData) => PartInAnomaly;
}) {
	const [frame, frameWidth] = useWidth<HTMLDivElement>();
	const column = Math.max(columnMin(frameWidth), (frameWidth - timeWidth) / Math.max(1, participants.length));
	const width = timeWidth + column * participants.length;
	const x = (place: number): number => timeWidth + column * (participants.indexOf(place) + 0.5);
	const y = (row: number): number => headHeight + (row + 0.5) * rowHeight;
	const shown = entries.slice(first, first + entriesMax);
	const height = headHeight + Math.max(1, shown.length) * rowHeight;
	const arrows = arrowsOf(entries, first);
	return (
		<div class="sequence" ref={frame}>
			<svg width={width} height={height} role="img" aria-label={`${shown.length} moments of messages and nodes`}>
				<clipPath id="sequence-area">
					<rect x={0} y={headHeight} width={width} height={height - headHeight} />
				</clipPath>
				{shown.map(
					({ time }, row) =>
						time === aimed && (
							<rect key={row} class="aimed" x={0} y={y(row) - rowHeight / 2} width={width} height={rowHeight} />
						),
				)}
				{participants.map((place) => (
					<g key={place}>
						<line class="lifeline" x1={x(place)} x2={x(place)} y1={headHeight - 6} y2={height} />
						<text class="participant" x={x(place)} y={16} text-anchor="middle">
							{trace.participants[place]}
						</text>
					</g>
				))}
				<g clip-path="url(#sequence-area)">
					{arrows.map((arrow, index) => (
						<ArrowView key={index} arrow={arrow} x={x} y={y} part={partOf(arrow.message)} />
					))}
				</g>
				{/* Texts come last, so that no line crosses them. */}
				{shown.map((entry, row) => (
					<Row key={row} entry={entry} before={shown[row - 1]} x={x} y={y(row)} width={width} />
				))}
				{arrows.map((arrow, index) => (
					<ArrowLabel key={index} arrow={arrow} x={x} y={y} part={partOf(arrow.message)} width={width} />
				))}
			</svg>
		</div>
	);
}

/** A row: the time, if it differs from the row above, and an event of a node, a fault or a gap. */
function Row({
	entry,
	before,
	x,
	y,
	width,
}: {
	entry: DiagramEntry;
	before: DiagramEntry | undefined;
	x: (place: number) => number;
	y: number;
	width: number;
}) {
	const isNew = before === undefined || entry.time - before.time >= 1e5;
	return (
		<g>
			{isNew && (
				<text class="moment" x={timeWidth - 12} y={y + 4} text-anchor="end">
					{formatMoment(entry.time)}
				</text>
			)}
			{(entry.kind === 'fault' || entry.kind === 'gap' || entry.kind === 'operation') && (
				<g class={`across ${entry.kind === 'fault' ? `fault-${entry.fault.kind}` : `${entry.kind}-row`}`}>
					{entry.kind === 'fault' && <title>{entry.fault.meaning}</title>}
					<line x1={timeWidth + textAcross(entry).length * characterWidth + 12} x2={width} y1={y} y2={y} />
					<text x={timeWidth} y={y + 4}>
						{textAcross(entry)}
					</text>
				</g>
			)}
			{entry.kind === 'event' && (
				<g class={`happening ${entry.event.kind}`}>
					<title>{`${formatSeconds(entry.time)}: ${entry.event.text}`}</title>
					<circle cx={x(entry.event.node)} cy={y} r={4} />
					<text x={x(entry.event.node) + 8} y={y + 4}>
						{entry.event.text}
					</text>
				</g>
			)}
		</g>
	);
}

/** `cut n1 n2 | n3 n4 n5`, `end of cut n1 n2 | n3 n4 n5`, `client 3: add 7`, `… 2.5 s left out …` */
function textAcross(entry: Extract<DiagramEntry, { readonly kind: 'fault' | 'gap' | 'operation' }>): string {
	if (entry.kind === 'gap') return `… ${formatDuration(entry.to - entry.time)} left out …`;
	if (entry.kind === 'operation') return `client ${entry.operation.process}: ${entry.operation.label}`;
	const { fault, begins } = entry;
	const { kind, targets, parameters } = fault;
	return [begins ? '' : 'end of', kind, targets, begins ? parameters : ''].filter((word) => word !== '').join(' ');
}

interface ArrowProps {
	readonly arrow: Arrow;
	/** The role in the anomaly. */
	readonly part: PartInAnomaly;
	readonly x: (place: number) => number;
	readonly y: (row: number) => number;
}

function ArrowView({ arrow: { message, from, to }, x, y, part }: ArrowProps) {
	const start = x(message.src);
	const target = x(message.dest);
	const isLost = message.fate === 'lost';
	// A message that was lost or has not arrived yet ends halfway.
	const end = message.fate === 'arrived' ? target : start + (target - start) * 0.55;
	const top = y(from);
	const bottom = y(to);
	const direction = Math.sign(target - start) || 1;
	return (
		<g class={classOf(message, part)}>
			<title>{describe(message)}</title>
			<line x1={start} y1={top} x2={end} y2={bottom} />
			<line class="reach" x1={start} y1={top} x2={end} y2={bottom} />
			{isLost ? (
				<path d={`M${end - 4} ${bottom - 4}l8 8m0 -8l-8 8`} />
			) : (
				<path class="head" d={`M${end} ${bottom}l${-7 * direction} -3.5v7z`} />
			)}
		</g>
	);
}

/** The label of an arrow, where the message was sent. If that is on the page before, where it arrives. */
function ArrowLabel({ arrow: { message, from, to }, x, y, part, width }: ArrowProps & { readonly width: number }) {
	if (from < 0) {
		const end = x(message.dest);
		const isFromLeft = x(message.src) < end;
		return (
			<g class={classOf(message, part)}>
				<title>{describe(message)}</title>
				<text x={isFromLeft ? end - 12 : end + 12} y={y(to) - 5} text-anchor={isFromLeft ? 'end' : 'start'}>
					{message.label}
				</text>
			</g>
		);
	}
	const start = x(message.src);
	const isRightwards = x(message.dest) >= start;
	const length = message.label.length * characterWidth;
	const at = isRightwards ? Math.min(start + 8, width - length) : Math.max(start - 8, timeWidth + length);
	return (
		<g class={classOf(message, part)}>
			<title>{describe(message)}</title>
			<text x={at} y={y(from) - 5} text-anchor={isRightwards ? 'start' : 'end'}>
				{message.label}
			</text>
		</g>
	);
}

function classOf({ fate, again }: MessageData, part: PartInAnomaly): string {
	return `arrow ${fate}${again ? ' again' : ''} ${part ?? ''}`;
}

function describe({ type, body, sentAt, arrivedAt, fate, again }: MessageData): string {
	const end = fate === 'lost' ? 'lost' : 'still in flight';
	const arrival = arrivedAt === null ? end : `arrived at ${formatSeconds(arrivedAt)}`;
	return `${type}: ${body}\nsent at ${formatSeconds(sentAt)}, ${arrival}${again ? ', a second time' : ''}`;
}

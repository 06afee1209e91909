import { eventKinds, type TimelineEvent } from '../../timeline-data.ts';
import { axisWidth, type TimeRange } from '../charts/time-axis.ts';
import { usePlot } from '../charts/use-plot.ts';
import { ZoomArea } from '../charts/zoom-area.tsx';

const rowHeight = 18;

/** A mark for each message, call and log line, on the time axis of the charts. The band is the part that the list shows. */
export function EventLanes({
	events,
	listed,
	range,
	whole,
	zoom,
}: {
	events: readonly TimelineEvent[];
	listed: readonly TimelineEvent[];
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const { frame, width, scale } = usePlot(range, whole[1]);
	const xOf = ({ time }: TimelineEvent): number =>
		Math.round(Math.min(scale.right, Math.max(scale.left, scale.x(time / 1e9))));
	const kinds = eventKinds.filter((kind) => kind !== 'fault' && events.some((event) => event.kind === kind));
	const places = listed.map(xOf);
	const height = kinds.length * rowHeight;
	return (
		<div ref={frame} class="event-lanes">
			<ZoomArea scale={scale} range={range} whole={whole} zoom={zoom}>
				<svg width={width} height={height} role="img" aria-label="Events over time">
					{places.length > 0 && (
						<rect
							class="listed"
							x={Math.min(...places) - 2}
							width={Math.max(...places) - Math.min(...places) + 4}
							height={height}
						/>
					)}
					{kinds.map((kind, row) => {
						const marks = new Set(events.filter((event) => event.kind === kind).map(xOf));
						return (
							<g key={kind} class={kind}>
								<text class="process" x={axisWidth - 8} y={row * rowHeight + 13} text-anchor="end">
									{kind === 'message' ? 'wire' : `${kind}s`}
								</text>
								<path d={[...marks].map((x) => `M${x} ${row * rowHeight + 3}v${rowHeight - 6}`).join('')} />
							</g>
						);
					})}
				</svg>
			</ZoomArea>
		</div>
	);
}

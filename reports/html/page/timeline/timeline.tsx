import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatCount, formatMoment } from '../../../text/format.ts';
import { eventKinds, type TimelineData, type TimelineEvent } from '../../timeline-data.ts';
import { byName } from '../../trace/trace-row.ts';
import type { TimeRange } from '../charts/time-axis.ts';
import { Choice, Field } from '../elements/filter-fields.tsx';
import { Pager } from '../elements/pager.tsx';
import { usePacked } from '../use-packed.ts';
import { EventLanes } from './event-lanes.tsx';

const rowsMax = 100;
/** The number of rows before the time in question. */
const rowsBefore = 4;
const everything = { kind: '', node: '', route: '', text: '', order: '' };
type Filter = typeof everything;

/** Faults, requests, calls and log lines in one list, for the visible time range. */
export function Timeline({
	timeline: { packed, count, total, moment: begin, undecoded },
	moment: chosen,
	...axis
}: {
	timeline: TimelineData;
	/** The time that the reader chose, in nanoseconds. */
	moment: number | null;
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
}) {
	const events = usePacked<TimelineEvent>(packed);
	const [filter, setFilter] = useState(everything);
	const [first, setFirst] = useState(0);
	const list = useRef<HTMLOListElement>(null);
	const moment = chosen ?? begin;
	const found = useMemo(() => selected(events, filter, axis.range, axis.whole), [events, filter, axis.range]);
	const aimed = moment === null || filter.order !== '' ? -1 : found.findIndex(({ time }) => time >= moment - 1e3);
	useLayoutEffect(() => setFirst(Math.max(0, aimed - rowsBefore)), [found, moment]);
	useLayoutEffect(() => list.current?.scrollTo(0, 0), [first, found]);
	const set = (field: keyof Filter) => (event: { currentTarget: { value: string } }) =>
		setFilter({ ...filter, [field]: event.currentTarget.value });
	const distinct = (of: (event: TimelineEvent) => string | readonly string[]) => [...new Set(events.flatMap(of))];
	const routes = distinct(({ route }) => route ?? []).sort();
	const listed = found.slice(first, first + rowsMax);
	return (
		<div class="events">
			<h3 id="events">
				Events <small>faults, requests on the wire, calls and log lines in the visible time range</small>
			</h3>
			<EventLanes events={found} listed={listed} {...axis} />
			<div class="event-filters">
				<Choice
					label="Show"
					value={filter.kind}
					set={set('kind')}
					choices={eventKinds.filter((kind) => events.some((event) => event.kind === kind))}
					none="all"
				/>
				<Choice label="Node" value={filter.node} set={set('node')} choices={distinct(({ who }) => who).sort(byName)} />
				{routes.length > 0 && <Choice label="Route" value={filter.route} set={set('route')} choices={routes} />}
				{routes.length > 0 && (
					<Choice label="Order" value={filter.order} set={set('order')} choices={['by connection']} none="by time" />
				)}
				<Field label="Search" value={filter.text} set={set('text')} hint="text, port" />
			</div>
			{found.length > rowsMax && (
				<Pager first={first} size={rowsMax} total={found.length} step={rowsMax} unit="events" go={setFirst} />
			)}
			{/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys scroll the list */}
			<ol class="event-list card" ref={list} tabIndex={0} aria-label="Events">
				{listed.map((event, index) => (
					<Row key={first + index} event={event} isAimed={first + index === aimed} />
				))}
				{listed.length === 0 && <li class="note">No event matches.</li>}
			</ol>
			{count < total && (
				<p class="note">
					{formatCount(count)} of {formatCount(total)} events are in this page: those nearest to the anomaly, or to the
					first fault. The folder nodes/ has all logs.
				</p>
			)}
			{undecoded.length > 0 && (
				<p class="note">
					Requests to {undecoded.join(', ')} are missing, at least in part: they are encrypted, or their protocol is
					unknown.
				</p>
			)}
		</div>
	);
}

function Row({ event, isAimed }: { event: TimelineEvent; isAimed: boolean }) {
	const { time, kind, who, text, detail, isError, port, transaction } = event;
	return (
		<li class={`${kind}-event${isAimed ? ' aimed' : ''}`}>
			<time>{formatMoment(time)}</time>{' '}
			<span class="who">
				{kind === 'fault' ? 'fault' : who.join(' → ')}
				{port !== undefined && <small> :{port}</small>}
			</span>{' '}
			<span>
				{transaction !== undefined && (
					<span class="transaction" title="The number of its transaction">
						T{transaction}{' '}
					</span>
				)}
				{text}
				{detail !== undefined && (
					<span class={isError ? 'result error' : 'result'}>{kind === 'message' ? ` → ${detail}` : ` ${detail}`}</span>
				)}
			</span>
		</li>
	);
}

/** Faults stay visible when a node or a route is chosen. The whole run includes what happened before and after it. */
function selected(
	events: readonly TimelineEvent[],
	filter: Filter,
	[from, to]: TimeRange,
	whole: TimeRange,
): readonly TimelineEvent[] {
	const wanted = filter.text.trim().toLowerCase();
	const found = events.filter(
		({ time, kind, who, route, text, detail = '', port = '' }) =>
			(time / 1e9 >= from || from <= whole[0]) &&
			(time / 1e9 <= to || to >= whole[1]) &&
			(filter.kind === '' || kind === filter.kind) &&
			(kind === 'fault' ||
				((filter.node === '' || who.includes(filter.node)) && (filter.route === '' || route === filter.route))) &&
			`${text} ${detail} :${port}`.toLowerCase().includes(wanted),
	);
	if (filter.order === '') return found;
	const connectionOf = ({ who, port }: TimelineEvent): string => `${who.join(' ')} ${port}`;
	return found.filter(({ kind }) => kind === 'message').sort((a, b) => byName(connectionOf(a), connectionOf(b)));
}

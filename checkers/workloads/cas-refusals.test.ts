import { expect, it } from 'vitest';
import { History, type HistoryEvent, type JsonValue } from '../../harness/model/index.ts';
import { casRefusals } from './cas-refusals.ts';

type Event = Omit<HistoryEvent, 'index' | 'time'>;

function operation(f: string, value: JsonValue, end: Partial<Event> = {}, process = 0, key = 'a'): [Event, Event] {
	return [
		{ process, type: 'invoke', f, key, value },
		{ process, type: 'ok', f, key, value, ...end },
	];
}

const write = operation('write', 1);
const refused = operation('cas', [1, 2], { type: 'fail', outcome: 'refused' });
const failed = operation('cas', [1, 2], { type: 'fail' });
const during = ([invoke, ok]: [Event, Event], events: Event[]): Event[] => [invoke, ...events, ok];
const besideOtherKey = during(operation('write', 5, {}, 1, 'b'), refused);

it.each<[string, boolean, Event[][]]>([
	['the value matches', true, [write, refused]],
	['the client gives no outcome', true, [write, failed]],
	['only another node accepts one', true, [write, refused, operation('cas', [1, 2], {}, 1)]],
	['conflicts never end', true, [write, ...Array(4).fill(besideOtherKey)]],
	['it may be a conflict', false, [write, besideOtherKey]],
	['the value differs', false, [write, operation('write', 3), refused]],
	['a write is concurrent', false, [write, during(operation('write', 3, {}, 1), Array(4).fill(refused).flat())]],
	['a later one works', false, [write, refused, operation('cas', [1, 2])]],
	['writes fail too', false, [write, failed, operation('write', 3, { type: 'fail' })]],
])('a refused cas, if %s, is to review: %s', async (_, isToReview, events) => {
	const history = History.of(events.flat().map((event, time) => ({ ...event, time })));
	const { toReview = [] } = await casRefusals.check(
		{ history, faults: [], homes: new Map([[1, 'n2']]) },
		{ timeoutMs: 1000 },
	);
	expect(toReview.map(({ behavior }) => behavior)).toEqual(isToReview ? ['refusals of a matching cas'] : []);
});

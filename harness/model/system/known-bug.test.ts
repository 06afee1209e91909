import { expect, it } from 'vitest';
import { History } from '../history/history.ts';
import { type KnownBug, knownBugOf } from './known-bug.ts';

const bugs = ['lost-write', 'failed-start'].map(
	(type): KnownBug => ({ title: type, link: 'https://example.com', explains: (anomaly) => anomaly.type === type }),
);

it.each([
	[[], undefined],
	[['lost-write'], 'lost-write'],
	[['failed-start', 'lost-write'], 'failed-start'],
	[['lost-write', 'stale-value'], undefined],
])('explains the anomalies %j by the known bug %s', (types, title) => {
	const anomalies = types.map((type) => ({ type, message: '', operations: [] }));
	const checkers = { store: { valid: anomalies.length === 0, anomalies, millis: 0 } };
	expect(
		knownBugOf(bugs, checkers, { workload: 'set', history: History.of([]), faults: [], logs: () => new Map() })?.title,
	).toBe(title);
});

it.each([
	[[], ['lost-write'], 'lost-write'],
	[[], ['lost-write', 'no-progress'], undefined],
	[['stale-value'], ['lost-write'], undefined],
	[['failed-start'], ['no-progress'], 'failed-start'],
])('explains the anomalies %j and the behaviors %j by the known bug %s', (found, suspected, title) => {
	const anomalyOf = (type: string) => ({ type, message: '', operations: [] });
	const toReview = suspected.map((type) => ({ behavior: type, anomaly: anomalyOf(type), reason: '', count: 1 }));
	const checkers = { store: { valid: 'unknown' as const, anomalies: found.map(anomalyOf), toReview, millis: 0 } };
	expect(
		knownBugOf(bugs, checkers, { workload: 'set', history: History.of([]), faults: [], logs: () => new Map() })?.title,
	).toBe(title);
});

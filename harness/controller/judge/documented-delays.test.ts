import { expect, it } from 'vitest';
import type { DocumentedDelay, ServerProgram } from '../../model/index.ts';
import { unlessDocumented } from './documented-delays.ts';
import { findingsIn, toReview } from './finding.ts';

const delay: DocumentedDelay = {
	title: 'a replica waits',
	link: 'https://example.com',
	behaviors: /^(replicas within|errors of) /,
	firstLine: /connecting/,
	lastLine: /timed out/,
};
const connecting = '5000.000 ms connecting';
const timedOut = '65000.000 ms timed out';

interface Case {
	readonly behavior: string;
	/** These times are in seconds. */
	readonly faultAt: number;
	readonly periods: readonly (readonly [number, number])[];
	readonly logs: readonly (readonly string[])[];
}

function runOf({ faultAt, logs }: Case): Parameters<typeof unlessDocumented>[1] {
	const program: ServerProgram = { kind: 'server', port: 1, documentedDelays: [delay] };
	return {
		test: { program, expectedRecoveryMs: 10_000 },
		faults: [{ time: faultAt * 1e9 }],
		logs: () => new Map(logs.map((lines, i) => [`n${i + 1}`, lines])),
	};
}

function levelOf(one: Case, isWait: boolean): string {
	const { behavior, periods } = one;
	const finding = {
		...toReview('replicas', { behavior, reason: '', anomaly: { type: 'late-work', message: '', operations: [] } }),
		...(isWait && { late: { subject: 'replicas', unmetMs: 0 } }),
		periods: periods.map(([from, to]) => ({ from: from * 1e9, to: to * 1e9 })),
	};
	return unlessDocumented(finding, runOf(one)).level;
}

const wait: Case = { behavior: 'replicas within 95s', faultAt: 5, periods: [[8, 70]], logs: [[connecting, timedOut]] };

it.each<[string, string, Partial<Case>]>([
	['the delay covers most of it', 'valid', {}],
	['the log lacks the first line', 'review', { logs: [[timedOut]] }],
	['the log lacks the last line', 'review', { logs: [[connecting]] }],
	['the lines are those of two nodes', 'review', { logs: [[connecting], [timedOut]] }],
	['the lines have no time', 'review', { logs: [['connecting', 'timed out']] }],
	['the delay begins again later', 'review', { logs: [[connecting, '60000.000 ms connecting', timedOut]] }],
	['it is another behavior', 'review', { behavior: 'jobs within 95s' }],
	['it goes on long after the delay', 'review', { periods: [[8, 80]] }],
	['its parts before and after the delay add up', 'review', { periods: [[0, 72]] }],
	['it begins after the delay', 'review', { periods: [[66, 70]] }],
	['the delay begins long after the last fault', 'review', { faultAt: -6 }],
])('a wait of which %s is %s', (_, level, changes) => {
	expect(levelOf({ ...wait, ...changes }, true)).toBe(level);
});

it.each<[string, string, Case['periods']]>([
	[
		'during the delay',
		'valid',
		[
			[4, 6],
			[9, 9],
		],
	],
	[
		'of which one is before the delay',
		'review',
		[
			[4, 4.5],
			[9, 9],
		],
	],
	[
		'of which one is later than a recovery may take',
		'review',
		[
			[9, 9],
			[16, 16],
		],
	],
])('errors %s are %s', (_, level, periods) => {
	expect(levelOf({ ...wait, behavior: 'errors of read: unavailable', faultAt: 4, periods }, false)).toBe(level);
});

it.each([
	[70, 'valid'],
	[80, 'review'],
])('an outage that a checker reports from 8 s to %i s is %s', (to, level) => {
	const anomaly = { type: 'no-progress', message: '', operations: [], at: { timeNanos: 8e9, toNanos: to * 1e9 } };
	const items = [{ behavior: wait.behavior, reason: '', anomaly, count: 1 }];
	const finding = findingsIn('progress', { valid: true, anomalies: [], toReview: items, millis: 0 }).at(-1)!;
	expect(unlessDocumented(finding, runOf(wait)).level).toBe(level);
});

import { describe, expect, it } from 'vitest';
import { witnessAbout } from '../model/fixtures/witness.ts';
import { type Anomaly, type Fault, type FaultEvent, History, type HistoryEvent } from '../model/index.ts';
import type { StorySetup } from './subject.ts';
import { tellStory } from './tell-story.ts';

const ms = 1e6;
const nodes = ['n1', 'n2', 'n3'];
const history = History.of([
	{ time: 10 * ms, process: 0, type: 'invoke', f: 'write', key: 'x', value: 5 },
	{ time: 20 * ms, process: 0, type: 'ok', f: 'write', key: 'x', value: 5 },
	{ time: 90 * ms, process: 1, type: 'invoke', f: 'read', key: 'x', value: null },
	{ time: 95 * ms, process: 1, type: 'ok', f: 'read', key: 'x', value: 4 },
]);
const answeredBy = { 0: { node: 'n1', part: 'leader, term 1' }, 2: { node: 'n3', part: 'leader, term 2' } };
const anomaly: Anomaly = {
	type: 'nonlinearizable',
	kind: 'stale-read',
	message: 'Stale read: 5 is missing.',
	operations: [0, 2],
	missed: { change: 0, by: 2 },
	answeredBy,
};

type Row = { readonly time: number; readonly kind: string } & { readonly [field: string]: unknown };
const entry = { entries: [{ key: 'x', value: 5 }] };
const message = (time: number, kind: string, src: string, dest: string, body: object): Row => ({
	time: time * ms,
	kind,
	src,
	dest,
	body,
});
const onDisk = (time: number, node: string): Row => ({
	time: time * ms,
	kind: 'append',
	node,
	file: 'log',
	detail: entry,
});
const leads = (time: number, node: string, term: number): Row[] => [
	{ time: 0, kind: 'state', node, detail: { role: 'follower', term: 0 } },
	{ time: time * ms, kind: 'state', node, detail: { role: 'leader', term } },
];
const request = message(10, 'send', 'c0', 'n1', { type: 'write', key: 'x', value: 5, msg_id: 1 });
const reply = (kind: string, time: number) => message(time, kind, 'n1', 'c0', { type: 'write_ok', in_reply_to: 1 });
const passedOn = (arrivesAt: number, dest = 'n2'): Row[] => [
	message(13, 'send', 'n1', dest, entry),
	message(arrivesAt, 'deliver', 'n1', dest, entry),
	onDisk(arrivesAt, dest),
];

const lasting = (id: number, fault: Fault, from: number, to: number): FaultEvent[] => [
	{ time: from * ms, type: 'inject', id, nemesis: 'any', fault },
	{ time: to * ms, type: 'heal', id, nemesis: 'any', fault },
];

interface Given {
	readonly faults?: readonly FaultEvent[];
	readonly anomaly?: Anomaly;
	readonly history?: History;
	readonly setup?: Partial<StorySetup>;
	readonly needsAllFaults?: boolean;
	readonly trail?: Parameters<typeof tellStory>[3];
}

function storyOf(rows: readonly Row[], given: Given = {}) {
	const setup = { system: {}, nodes, backends: [], isLinuxProgram: false, isScenario: false, ...given.setup };
	const run = { history: given.history ?? history, faults: (given.faults ?? []).toSorted((a, b) => a.time - b.time) };
	const trace = rows.toSorted((a, b) => a.time - b.time).map((row) => JSON.stringify(row));
	const subject = { run, setup, anomaly: given.anomaly ?? anomaly, needsAllFaults: given.needsAllFaults ?? false };
	const { steps, likelyCause, gaps } = tellStory(subject, trace, {}, given.trail);
	const linesOf = (some: typeof steps) => some.map(({ time, text }) => `${time / ms} ${text}`);
	return {
		steps: linesOf(steps),
		faults: linesOf(steps.filter(({ kind }) => kind === 'fault')),
		cause: likelyCause?.text,
		gaps,
	};
}

it('leaves out the faults after a trail that shows its cause, and delays that have missed the trail', () => {
	const crash = { kind: 'crash', nodes } as const;
	const delay = { kind: 'delay', links: [{ from: 'n1', to: 'n3' }], delay: { kind: 'constant', ms: 5 } } as const;
	const faults = [...lasting(0, delay, 22, 24), ...lasting(1, crash, 30, 35), ...lasting(2, crash, 60, 65)];
	const stepsAt = (...times: number[]) =>
		times.map((time) => ({ time: time * ms, kind: 'state', subject: 'n1', text: '' }) as const);
	const timesWith = (trail: Given['trail']) => storyOf([], { faults, trail }).faults.map(Number.parseFloat);
	expect(timesWith({ steps: stepsAt(23, 40) })).toEqual([22, 24, 30, 35, 60, 65]);
	expect(timesWith({ steps: stepsAt(40), likelyCause: { text: 'a cause' } })).toEqual([30, 35]);
});

describe('the story of a missed change', () => {
	const acknowledged = [request, onDisk(12, 'n1'), reply('send', 18), reply('deliver', 20)];
	const answer = (kind: string, time: number) => message(time, kind, 'n3', 'c1', { type: 'read_ok' });

	it('names the nodes that had it when it was acknowledged, the new leader, and the node that answered', () => {
		const told = storyOf([
			...acknowledged,
			...passedOn(15),
			...leads(50, 'n3', 2),
			answer('send', 94),
			answer('deliver', 95),
		]);
		expect(told).toMatchObject({ cause: undefined, gaps: [] });
		expect(told.steps).toEqual([
			'10 client 0 writes x = 5',
			"20 n1 acknowledges client 0's write of 5. 2 of 3 nodes have it: n1 and n2",
			'50 n3 becomes leader of term 2',
			'94 n3 has been leader of term 2 for 44 ms when it answers',
			'95 client 1 reads x = 4 from n3 (leader, term 2), although 5 was written before',
		]);
	});

	it('says that the node had it, but had not applied it', () => {
		const applied = (time: number, node: string, lastApplied: number, lastIndex: number): Row => {
			return { time: time * ms, kind: 'state', node, detail: { lastApplied, lastIndex } };
		};
		// The record of a disk looks like a state.
		const vote = { time: 85 * ms, kind: 'append', node: 'n3', file: 'log', detail: { kind: 'state', term: 2 } };
		const toldOf = (...states: readonly Row[]) =>
			storyOf([...acknowledged, ...passedOn(15), ...passedOn(30, 'n3'), ...states, vote, answer('send', 94)]);
		expect(toldOf(applied(1, 'n1', 1, 1), applied(80, 'n3', 1, 2)).cause).toBe(
			'n3 had 5, but had applied only 1 of its 2 log entries.',
		);
		// The entry that it had not applied comes after the change, or may do so.
		for (const states of [[applied(1, 'n1', 1, 1), applied(80, 'n3', 2, 3)], [applied(80, 'n3', 1, 2)]]) {
			const { cause, steps } = toldOf(...states);
			expect(cause).toBeUndefined();
			expect(steps.at(-1)).toMatch(/ n3 has it$/);
		}
	});

	it('does not say that a node has it after a kill, if its disk is unknown', () => {
		const received = [
			request,
			message(11, 'deliver', 'c0', 'n3', entry),
			reply('send', 18),
			reply('deliver', 20),
			answer('send', 94),
		];
		expect(storyOf(received).steps.at(-1)).toMatch(/ n3 has it$/);
		expect(storyOf([...received, { time: 50 * ms, kind: 'kill', node: 'n3' }]).steps.at(-1)).toMatch(
			/ was written before$/,
		);
	});

	it('does not say that a node has it, if it arrives after the node has answered', () => {
		const { steps } = storyOf([...acknowledged, answer('send', 92), ...passedOn(93, 'n3'), answer('deliver', 95)]);
		expect(steps.at(-1)).toMatch(/ was written before$/);
	});

	it('counts the state changes that it leaves out', () => {
		const state = (time: number, role: string, term: number): Row => {
			return { time: time * ms, kind: 'state', node: 'n3', detail: { role, term } };
		};
		const changes = Array.from({ length: 20 }, (_, i) => state(30 + i, i % 2 === 0 ? 'leader' : 'follower', 2 + i));
		const { steps, gaps } = storyOf([state(0, 'follower', 1), ...acknowledged, ...passedOn(15), ...changes]);
		expect([steps.length, gaps]).toEqual([19, ['The steps leave out 4 earlier state changes.']]);
	});

	it('says that too few nodes had it, unless they are no replicas', () => {
		const rows = [...acknowledged, ...passedOn(19)];
		const { cause, steps } = storyOf(rows);
		expect(cause).toBe('Only n1 of the 3 nodes had 5 when it was acknowledged.');
		expect(steps[1]).toContain('1 of 3 nodes has it: n1');
		expect(storyOf(rows, { setup: { backends: ['n2'] } }).cause).toBeUndefined();
	});

	it('says that nodes lost it in a crash, unless later writes were lost alone', () => {
		const lost = (count: number): Row => ({ time: 40 * ms, kind: 'lost', node: 'n2', file: 'log', detail: count });
		const later: Row = { time: 30 * ms, kind: 'append', node: 'n2', file: 'log', detail: { key: 'y' } };
		const rows = [...acknowledged, ...passedOn(15), later];
		const whole = storyOf([...rows, lost(2)]);
		expect(whole.cause).toBe('n2 had crashed and lost 5, which was not synced to the disk.');
		expect(whole.steps).toContain('40 n2 loses 5, which was not synced to the disk');
		expect(storyOf([...rows, lost(1)]).cause).toBeUndefined();
	});

	it('shows both elections if two leaders had the same term', () => {
		const { steps } = storyOf([...acknowledged, ...passedOn(15), ...leads(5, 'n1', 2), ...leads(50, 'n3', 2)]);
		expect(steps[0]).toBe('5 n1 becomes leader of term 2');
	});

	it('counts the votes of a leader that had no majority', () => {
		const vote = (time: number, node: string, term: number, votedFor: string): Row => {
			return { time: time * ms, kind: 'state', node, detail: { term, votedFor } };
		};
		const elected = (...votes: readonly Row[]) =>
			storyOf([...acknowledged, ...passedOn(15), ...votes, ...leads(50, 'n3', 2)]).steps[2];
		const others = [vote(45, 'n1', 2, 'n1'), vote(46, 'n2', 1, 'n3')];
		expect(elected(vote(44, 'n3', 2, 'n3'), ...others)).toBe('50 n3 becomes leader of term 2 with 1 of 3 votes');
		expect(elected(vote(44, 'n3', 2, 'n3'), vote(45, 'n2', 2, 'n3'))).toBe('50 n3 becomes leader of term 2');
	});

	it('says that two nodes led, and what had separated them', () => {
		const faults = lasting(1, { kind: 'cut', links: [{ from: 'n1', to: 'n2' }] }, 2, 15);
		const rows = [reply('deliver', 20), ...leads(1, 'n1', 1), ...leads(9, 'n2', 2)];
		const told = storyOf(rows, { faults });
		expect(told.cause).toBe('n1 and n2 were leaders at the same time when 5 was acknowledged.');
		expect(told.steps.slice(0, 3)).toEqual([
			'1 n1 becomes leader of term 1',
			'2 the network is cut: n1 → n2',
			'9 n2 becomes leader of term 2',
		]);
		expect(storyOf([...rows, { time: 8 * ms, kind: 'kill', node: 'n1' }], { faults }).cause).toBeUndefined();
	});

	it('blames a power failure of most nodes, unless changed runs can decide that', () => {
		const faults = lasting(1, { kind: 'crash', nodes, unsynced: 'lost' }, 60, 70);
		expect(storyOf([], { faults }).cause).toBe('All nodes had crashed in between and lost their unsynced writes.');
		expect(storyOf([], { faults, setup: { isLinuxProgram: true } }).cause).toBeUndefined();
	});

	it('says which read misses an element of a set, and which node stored the set without it', () => {
		const set = History.of([
			{ time: 10 * ms, process: 0, type: 'invoke', f: 'add', key: 'x', value: 5 },
			{ time: 20 * ms, process: 0, type: 'ok', f: 'add', key: 'x', value: 5 },
			{ time: 90 * ms, process: 1, type: 'invoke', f: 'read', key: 'x', value: null },
			{ time: 95 * ms, process: 1, type: 'ok', f: 'read', key: 'x', value: [1, 2] },
		]);
		const replaced: Row = {
			time: 60 * ms,
			kind: 'replace',
			node: 'n2',
			file: 'log',
			detail: [{ key: 'x', value: [1] }],
		};
		const { steps } = storyOf([...acknowledged, ...passedOn(15), replaced, answer('deliver', 95)], { history: set });
		expect(steps.slice(2)).toEqual([
			'60 n2 stores x without 5',
			'95 client 1 reads 2 elements of x from n3: 5 is missing',
		]);
	});

	it('names the node that lacks the change, if another one answered', () => {
		const lacking = { ...anomaly, missed: { change: 0, by: 2, node: 'n2' } };
		const { steps } = storyOf([], { anomaly: lacking, faults: lasting(1, { kind: 'crash', nodes: ['n2'] }, 50, 99) });
		expect(steps.slice(2)).toEqual(['50 n2 crashes', '95 client 1 does read: n2 lacks 5']);
	});

	it('has an answer before the crash that came while it was under way', () => {
		const faults = lasting(1, { kind: 'crash', nodes: ['n1'] }, 19, 99);
		expect(storyOf(acknowledged, { faults }).steps.slice(1, 3)).toEqual([
			"18 n1 acknowledges client 0's write of 5",
			'19 n1 crashes',
		]);
	});
});

describe('the faults of a story', () => {
	const faults = [
		...lasting(1, { kind: 'crash', nodes: ['n1'] }, 1, 2),
		...lasting(2, { kind: 'pause', nodes: ['n2'] }, 30, 99),
		...lasting(3, { kind: 'pause', nodes: ['n1'] }, 40, 99),
		...lasting(4, { kind: 'crash', nodes: ['n2'], unsynced: 'lost' }, 50, 99),
		...lasting(5, { kind: 'crash', nodes: ['n1'] }, 96, 99),
	];

	it('of a long run are those that hit the nodes of the proof while it lasted, and it says so', () => {
		const told = storyOf([], { faults });
		expect(told.faults).toEqual(['40 n1 is paused', '50 n2 crashes and loses its unsynced writes']);
		expect(told.gaps).toEqual([
			'The steps have 2 of the 4 faults before the anomaly. `faultline shrink` finds those that it needs.',
		]);
	});

	it('of a node that does not start have its last crash, however many faults follow', () => {
		const later = [6, 7, 8, 9].flatMap((id) => lasting(id, { kind: 'pause', nodes: ['n3'] }, 90 + id, 99));
		const at = { timeNanos: 100 * ms, node: 'n2' };
		const failedStart = { type: 'failed-start', message: 'n2 does not start.', operations: [], at };
		const told = storyOf([], { faults: [...faults, ...later], anomaly: failedStart });
		expect(told.faults[0]).toBe('50 n2 crashes and loses its unsynced writes');
	});

	it('include those of a backend, and of any node if no message shows who answered', () => {
		const { answeredBy: _, ...unknown } = anomaly;
		expect(storyOf([], { faults, anomaly: unknown }).faults).toContain('30 n2 is paused');
		expect(storyOf([], { faults, setup: { backends: ['n2'] } }).faults).toContain('30 n2 is paused');
	});

	it('prefer a crash to many milder faults', () => {
		const pauses = [1, 2, 3, 4, 5, 6].flatMap((id) => lasting(id, { kind: 'pause', nodes: ['n1'] }, 30 + id, 99));
		const told = storyOf([], { faults: [...pauses, ...lasting(7, { kind: 'crash', nodes: ['n3'] }, 80, 99)] });
		expect([told.faults.length, told.faults.at(-1)]).toEqual([4, '80 n3 crashes']);
	});

	it('of a shrunk run are all before the anomaly', () => {
		const told = storyOf([], { faults, setup: { isScenario: true }, needsAllFaults: true });
		expect([told.faults.length, told.faults[0], told.gaps]).toEqual([5, '1 n1 crashes', []]);
	});
});

describe('the story of a scenario', () => {
	type Event = Omit<HistoryEvent, 'index'>;
	const event = (f: string, time: number, process: number, type: Event['type'], value: number | null): Event => {
		return { time: time * ms, process, type, f, key: 'x', value };
	};
	const write = (time: number, value: number, end: Event['type'] = 'ok', result = value): Event[] => [
		event('write', time, 0, 'invoke', value),
		event('write', time + 0.5, 0, end, result),
	];
	const read = (time: number, value: number | null): Event[] => [
		event('read', time, 1, 'invoke', null),
		event('read', time + 0.5, 1, 'ok', value),
	];
	const stepsOf = (...events: readonly Event[]) => {
		const failing = events.length - 2;
		const wrong = { type: 'nonlinearizable', message: 'wrong', operations: [failing], witness: witnessAbout(failing) };
		return storyOf([], { history: History.of(events), anomaly: wrong, setup: { isScenario: true } });
	};

	it('has the other operations with their results, but no refused ones', () => {
		expect(stepsOf(...write(1, 5, 'ok', 643), ...write(2, 7, 'fail'), ...read(3, 6)).steps).toEqual([
			'1.5 client 0 writes x = 5: returned 643',
			'3.5 client 1 reads x = 6',
		]);
	});

	it('has a refused operation if its value was read', () => {
		expect(stepsOf(...write(1, 5, 'fail'), ...read(3, 5)).steps[0]).toBe('1.5 client 0 writes x = 5: failed');
	});

	it('counts the other operations if they are many', () => {
		const { steps, gaps } = stepsOf(...Array.from({ length: 20 }, (_, i) => write(i, i)).flat(), ...read(30, 3));
		expect([steps.length, steps[0], gaps]).toEqual([
			3,
			'3 client 0 writes x = 3',
			['The steps leave out 19 other operations.'],
		]);
	});

	it('has the request that was pending when a node crashed, also in a long run', () => {
		const events = [...write(1, 5), ...write(2, 7, 'fail'), ...write(4.75, 6, 'info')];
		const crashed = { type: 'node-crashed', message: '', operations: [], at: { timeNanos: 5 * ms, node: 'n1' } };
		expect(storyOf([], { history: History.of(events), anomaly: crashed }).steps).toEqual([
			expect.stringMatching(/^4.75 client 0 writes x = 6: unknown outcome/),
			'5 n1 exits',
		]);
	});

	it("ends with the first sentence of the checker's message, if no answer is wrong", () => {
		const at = { timeNanos: 5 * ms, node: 'n1' };
		const violated = {
			type: 'election-safety',
			message: 'n1 and n2 both lead term 4. Violated at 5 ms.',
			operations: [],
			at,
		};
		const given = { anomaly: violated, history: History.of(read(4.75, 1)), setup: { isScenario: true } };
		expect(storyOf([], given).steps).toEqual([
			'4.75 client 1 reads x: not answered yet',
			'5 n1 and n2 both lead term 4',
		]);
	});
});

it('shows both changes that replicas disagree about, although no message has them', () => {
	const writes = [7, 8, 9].flatMap((value) =>
		(['invoke', 'ok'] as const).map((type) => ({ time: value * ms, process: 0, type, f: 'add', value })),
	);
	const details = { nodes: ['n1', 'n2'], key: '0', values: [7, 9] };
	const diverged = { type: 'diverged-replicas', message: '', operations: [], details };
	const { steps } = storyOf([], { history: History.of(writes), anomaly: diverged });
	expect(steps.filter((step) => step.includes('adds'))).toEqual(['7 client 0 adds 7', '9 client 0 adds 9']);
});

it('shows the first faults after the change and the latest ones, and not the first of the run', () => {
	const at = { phase: 'serving', call: 'write', target: 'log', occurrence: 1 } as const;
	const times = [1, 3, 5, 7, 30, 40, 50, 60, 70, 80];
	const faults = times.flatMap((time) => lasting(time, { kind: 'crash', nodes: ['n1'], at }, time, time + 1));
	const kills = storyOf([], { faults }).faults.filter((step) => step.includes('killed'));
	expect(kills.map((step) => Number.parseInt(step, 10))).toEqual([30, 40, 70, 80]);
});

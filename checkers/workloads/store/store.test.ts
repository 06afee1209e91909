import { describe, expect, test } from 'vitest';
import {
	type CheckerInput,
	type FaultEvent,
	History,
	type HistoryEvent,
	type Operation,
	type Random,
} from '../../../harness/model/index.ts';
import { createRandom } from '../../../harness/model/support/seeded-random.ts';
import { store } from './index.ts';

type Event = Omit<HistoryEvent, 'index'>;

/** Sequential operations such as `put a 1`, `get a -`, `delete a info`. `crash` and `disk` are faults. */
function inputOf(script: string): CheckerInput {
	const events: Event[] = [];
	const faults: FaultEvent[] = [];
	for (const [process, step] of script.split(', ').entries()) {
		const [f, key = '', ...rest] = step.split(' ') as [string, ...string[]];
		const time = process * 1e9;
		if (f === 'crash' || f === 'disk') {
			const fault = { kind: f === 'crash' ? f : 'disk-full', nodes: ['n1'] } as const;
			faults.push(...(['inject', 'heal'] as const).map((type) => ({ time, type, id: process, nemesis: f, fault })));
			continue;
		}
		const type = rest.includes('info') ? 'info' : rest.includes('fail') ? 'fail' : 'ok';
		const value = f === 'delete' || rest[0] === '-' ? null : rest[0]!;
		events.push({ time, process, type: 'invoke', f, key, value: f === 'put' ? value : null });
		events.push({ time: time + 1, process, type, f, key, value, ...(type !== 'ok' && { error: 'bad checksum' }) });
	}
	return { history: History.of(events), faults };
}

const check = (input: CheckerInput, ordered = true) => store.check(input, { timeoutMs: 10_000, ordered });

async function outcomeOf(script: string, ordered?: boolean): Promise<string> {
	const { valid, anomalies } = await check(inputOf(script), ordered);
	return valid === false ? anomalies.map(({ type }) => type).join(' ') : String(valid);
}

const failingReads = 'get a fail, get b -, get a fail, get b -, get a fail';

test.each([
	['put a 1, put a 2, get a 2, delete a, get a -', 'true'],
	['put a 1, crash, get a -, get a -', 'lost-write'],
	['put a 1, put a 2, crash, get a 1', 'stale-value'],
	['put a 1, put a 2, delete a, crash, get a 2', 'stale-value'],
	['put a 1, get a garbage', 'corrupt-value'],
	['put a 1, put b 2, get a 2', 'corrupt-value'],
	['put a 1, put a 2 fail, get a 2', 'refused-write'],
	['put a 1, put a 2 info, get a 1, crash, get a 2, crash, get a 1', 'true'],
	['put a 1, delete a info, get a -, crash, get a 1', 'true'],
	['put a 1 info, put a 2, crash, get a 1', 'stale-value'],
	['delete a info, put a 1, get a -', 'lost-write'],
	// The store may not see the key, and acknowledge the delete without a write.
	['put a 1, delete a, put a 2 info, delete a, crash, get a 2', 'true'],
	['put a 1, delete a info, delete a, crash, get a 1', 'true'],
	['delete a info, put a 1, delete a, crash, get a 1', 'stale-value'],
	['put a 1 info, get a -', 'unknown'],
	['put a 1, get a 1, crash, get a fail', 'unknown'],
	[`put a 1, get a 1, crash, ${failingReads}`, 'unreadable-key'],
	[`put a 1, get a 1, disk, crash, ${failingReads}`, 'unreadable-key'],
	[`put a 1, get a 1, crash, disk, ${failingReads}`, 'unknown'],
	['put a 1, get a 1, crash, get b -, get a fail, get a fail, get a fail', 'unknown'],
])('%s: %s', async (script, expected) => {
	expect(await outcomeOf(script)).toBe(expected);
});

test('a server may execute a request that timed out until its next crash', async () => {
	expect(await outcomeOf('put a 1 info, put a 2, get a 1', false)).toBe('true');
	expect(await outcomeOf('put a 1 info, put a 2, crash, get a 1', false)).toBe('true');
	expect(await outcomeOf('put a 1 info, crash, put a 2, get a 1', false)).toBe('stale-value');
});

test('an anomaly names the change that was missed', async () => {
	const { anomalies } = await check(inputOf('put a 1, delete a, crash, get a 1'));
	expect(anomalies).toMatchObject([{ operations: [0, 2, 4], missed: { change: 2, by: 4 } }]);
	expect(anomalies[0]?.message).toMatch(/^`delete a` was acknowledged at .* returned the deleted value 1\.$/);
});

describe.each([true, false])('with `ordered: %s`', (ordered) => {
	test('agrees with the definition on random histories', async () => {
		const counts = { valid: 0, invalid: 0 };
		for (let seed = 0; seed < 3_000; seed++) {
			const input = randomInput(createRandom(String(seed), 'store'));
			const isValid = isValidByDefinition(input, ordered);
			expect((await check(input, ordered)).valid !== false, `seed ${seed}`).toBe(isValid);
			counts[isValid ? 'valid' : 'invalid']++;
		}
		expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(500);
	});
});

/** Up to three clients on one key. Reads mostly return a recent value. */
function randomInput(random: Random): CheckerInput {
	const events: Event[] = [];
	const written: (string | null)[] = [null];
	const open: (Event | undefined)[] = [];
	const clientMax = random.integer(0, 2);
	for (let time = 0, end = random.integer(4, 26); time < end; time++) {
		const client = random.integer(0, clientMax);
		const invoked = open[client];
		if (invoked === undefined) {
			const f = random.pick(['put', 'put', 'delete', 'delete', 'get', 'get']);
			const value = f === 'put' ? `v${random.integer(0, 9)}` : null;
			if (f !== 'get') written.push(value);
			open[client] = { time, process: time, type: 'invoke', f, key: 'a', value };
			events.push(open[client]);
			continue;
		}
		const type = invoked.f === 'get' ? 'ok' : random.pick(['ok', 'ok', 'ok', 'ok', 'info', 'info', 'fail'] as const);
		const value = invoked.f === 'get' ? random.pick(written.slice(-4)) : invoked.value;
		events.push({ ...invoked, time, type, value, ...(type !== 'ok' && { error: 'error' }) });
		open[client] = undefined;
	}
	const fault = { kind: 'crash', nodes: ['n1'] } as const;
	const faults = [{ time: random.integer(0, 20), type: 'inject', id: 0, nemesis: 'crash', fault }] as const;
	return { history: History.of(events), faults };
}

/** The rules of docs/stores.md, by comparing all operations with each other. Times are positions in these histories. */
function isValidByDefinition({ history, faults }: CheckerInput, ordered: boolean): boolean {
	const operations = [...history.operations()].filter(({ type }) => type !== 'fail');
	const initial = { f: 'delete', input: null, type: 'ok', invoked: -2, completed: -1 } as Operation;
	const changes = [initial, ...operations.filter(({ f }) => f !== 'get')];
	const endOf = (change: Operation): number => {
		if (change.type === 'ok') return ordered ? change.invoked : change.completed;
		const givenUp = [...history.events()].find(({ process, type }) => process === change.process && type === 'info');
		if (givenUp === undefined) return Number.POSITIVE_INFINITY;
		if (ordered) return change.invoked;
		return faults.find(({ time }) => time >= givenUp.time)?.time ?? Number.POSITIVE_INFINITY;
	};
	const between = (change: Operation, later: Operation): Operation[] =>
		changes.filter((other) => other.type === 'ok' && other.invoked > endOf(change) && endOf(other) < later.invoked);
	const isPut = ({ f }: Operation): boolean => f === 'put';
	const isInDoubt = (deletion: Operation): boolean =>
		changes.some(
			(other) =>
				!isPut(other) &&
				other.type === 'info' &&
				other.invoked < endOf(deletion) &&
				!between(other, deletion).some(isPut),
		);
	const isReplaced = (change: Operation, get: Operation): boolean =>
		between(change, get).some((other) => isPut(other) || (change.type === 'ok' && !isInDoubt(other)));
	return operations
		.filter(({ f, type }) => f === 'get' && type === 'ok')
		.every((get) =>
			changes.some(
				(change) => change.input === get.output && change.invoked < get.completed && !isReplaced(change, get),
			),
		);
}

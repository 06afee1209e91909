import { expect, it } from 'vitest';
import { type FaultEvent, History, type JsonValue } from '../../../harness/model/index.ts';
import { hasReadBeforeLog } from './early-read.ts';

const append = (element: number): JsonValue => [['append', 'l1', element]];
const read = (list: JsonValue): JsonValue => [['r', 'l1', list]];
/** The type, the input and the output of each operation. */
const steps: Readonly<Record<string, readonly ['ok' | 'info', JsonValue, JsonValue]>> = {
	pending: ['info', append(1), append(1)],
	acknowledged: ['ok', append(1), append(1)],
	'other-pending': ['info', append(2), append(2)],
	'other-acknowledged': ['ok', append(2), append(2)],
	sees: ['ok', read(null), read([1])],
	'sees-at-crash': ['ok', read(null), read([1])],
	'sees-after-restart': ['ok', read(null), read([1])],
	misses: ['ok', read(null), read([])],
};

/** How long the answer takes. A crash lasts for half a step. */
const latencies: Readonly<Record<string, number>> = { 'sees-at-crash': 1.25, 'sees-after-restart': 1.75 };

it.each([
	['pending sees-at-crash crash misses', true],
	['pending sees-after-restart crash misses', false],
	['pending sees crash misses', true],
	['other-acknowledged pending sees crash misses', true],
	['pending sees misses crash', false],
	['acknowledged sees crash misses', false],
	['acknowledged other-pending sees crash misses', false],
	['pending sees other-acknowledged crash misses', false],
	['pending crash sees crash misses', false],
	['acknowledged sees crash pending misses', false],
])('tells whether "%s" is a read of a commit that was not in the log: %s', (sequence, isKnown) => {
	const names = sequence.split(' ');
	const history = History.of(
		names.flatMap((name, time) => {
			if (name === 'crash') return [];
			const [type, input, output] = steps[name]!;
			const event = { time, process: time, f: 'txn' };
			return [
				{ ...event, type: 'invoke', value: input },
				{ ...event, time: time + (latencies[name] ?? 0), type, value: output },
			] as const;
		}),
	);
	const faults = names.flatMap((name, time): FaultEvent[] => {
		if (name !== 'crash') return [];
		const crash = { id: time, nemesis: name, fault: { kind: name, nodes: ['n1'] } } as const;
		return [
			{ ...crash, time, type: 'inject' },
			{ ...crash, time: time + 0.5, type: 'heal' },
		];
	});
	const operations = [...history.operations()]
		.filter(({ process }) => /^(sees|misses)/.test(names[process]!))
		.map(({ invoked }) => invoked);
	const run = { workload: 'list-append', history, faults, logs: () => new Map() };
	expect(hasReadBeforeLog({ type: 'incompatible-order', message: '', operations }, run)).toBe(isKnown);
});

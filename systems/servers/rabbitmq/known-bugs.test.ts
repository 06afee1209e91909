import { expect, it } from 'vitest';
import { History } from '../../../harness/model/index.ts';
import { rabbitmqBugs } from './known-bugs.ts';

const booted = '21563.628 ms [info] <0.543.0> Server startup complete; 0 plugins started.';
const selected = "21574.390 ms [warning] <0.462.0> Autoheal: we were selected to restart; winner is 'rabbit@10.0.0.2'";
const stoppedAt = (ms: number): string => `${ms}.010 ms [info] Successfully stopped RabbitMQ and its dependencies`;
const started = '21620.146 ms [info] <0.580.0> RabbitMQ is asked to start...';

it.each([
	['a stop right after the boot', 38, [booted, selected, stoppedAt(21_601)], true],
	['the same, and a further restart', 38, [booted, selected, stoppedAt(21_601), booted], true],
	['an outage before that stop', 20, [booted, selected, stoppedAt(21_601)], false],
	['a stop with a start', 38, [booted, selected, stoppedAt(21_601), started], false],
	['a later stop', 38, [booted, selected, stoppedAt(22_601)], false],
	['a stop without autoheal', 38, [booted, stoppedAt(21_601)], false],
])('knows an outage after %s', (_, seconds, lines, isKnown) => {
	const anomaly = { type: 'no-progress', message: '', operations: [], at: { timeNanos: seconds * 1e9 } };
	const run = { workload: 'queue', history: History.of([]), faults: [], logs: () => new Map([['n1', lines]]) };
	expect(rabbitmqBugs.some(({ explains }) => explains(anomaly, run))).toBe(isKnown);
});

const repaired = 'dets: file "/data/coordination/meta.dets" not properly closed, repairing ...';
const refused = (file: string): string => `{badmatch,{error,{not_a_dets_file,"/data/coordination/${file}"}}}`;

it.each([
	[[repaired, refused('meta.dets')], true],
	[[repaired, refused('names.dets')], false],
	[[refused('meta.dets')], false],
	[[repaired], false],
])('knows a failed start with the log %j: %s', (lines, isKnown) => {
	const anomaly = { type: 'failed-start', message: '', operations: [], at: { timeNanos: 0, node: 'n1' } };
	const run = { workload: 'queue', history: History.of([]), faults: [], logs: () => new Map([['n1', lines]]) };
	expect(rabbitmqBugs.some(({ explains }) => explains(anomaly, run))).toBe(isKnown);
});

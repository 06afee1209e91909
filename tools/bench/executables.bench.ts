import type { MessageBody } from '../../harness/model/index.ts';
import { processRuntime } from '../../harness/runtimes/index.ts';
import { clockSpeed } from '../../harness/runtimes/shared/real-time/cpu-starvation.ts';
import { run } from '../../library/run.ts';
import { type Measurement, timed } from './measurement.ts';

const command = './tools/bench/nodes/broadcast.mjs';
const nodes = ['n0', 'n1', 'n2', 'n3', 'n4'];
const seconds = 5;

export async function* bench(): AsyncGenerator<Measurement> {
	yield await messagesPerSecond();
	yield await broadcastOnGrid();
}

/** Five executables that forward every message at once: the number of delivered and recorded messages. */
async function messagesPerSecond(): Promise<Measurement> {
	const program = { kind: 'executable', command: [command] } as const;
	const cluster = await processRuntime.deploy({ runId: `bench-${process.pid}`, seed: '1', nodes, program });
	let messages = 0;
	cluster.watch({
		message(kind) {
			if (kind === 'arrives') messages++;
		},
		state() {},
	});
	const client = cluster.connect('c0', () => {});
	const taken = await timed(() =>
		cluster.drive((finish) => {
			for (const node of nodes) client.send(node, { type: 'tokens', count: 50 } as MessageBody);
			cluster.clock.setTimer(seconds * 1e9, () => finish());
		}),
	);
	await cluster.shutdown();
	return {
		bench: 'executables/messages-per-second',
		value: Math.round(messages / taken.seconds),
		unit: '1/s',
		perControllerCpuSecond: Math.round(messages / taken.cpuSeconds),
	};
}

/** 25 nodes, a mean delay of 100 ms, 100 operations a second: the share of operations that ended while clients were active. */
async function broadcastOnGrid(): Promise<Measurement> {
	const rate = 100;
	const timeMs = 20_000;
	let starvedSeconds = 0;
	const sampling = setInterval(() => {
		if (clockSpeed() < 1) starvedSeconds++;
	}, 1_000);
	const { history, verdict } = await run({
		system: command,
		workload: 'broadcast',
		nodes: 25,
		nemesis: 'none',
		delays: '100ms',
		rate,
		time: `${timeMs}ms`,
		recovery: '0s',
	}).finally(() => clearInterval(sampling));
	const done = Array.from({ length: history.length }, (_, index) => history.event(index)).filter(
		({ type, time }) => type === 'ok' && time <= timeMs * 1e6,
	);
	return {
		bench: 'executables/broadcast-on-grid',
		value: Math.round((done.length / (rate * (timeMs / 1000))) * 1000) / 10,
		unit: '%',
		valid: verdict.valid,
		// Above 0, the clock of the run was slower than real time, and the value says nothing.
		starvedSeconds,
	};
}

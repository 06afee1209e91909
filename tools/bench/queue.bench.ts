import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runKey } from '../../harness/campaign/plan/plan.ts';
import { createRandom } from '../../harness/model/support/seeded-random.ts';
import type { Measurement } from './measurement.ts';
import { Fleet, type Started } from './queue/fleet.ts';

const runCount = Number(process.env['FAULTLINE_BENCH_RUNS'] ?? 10_000);
const killCount = Number(process.env['FAULTLINE_BENCH_KILLS'] ?? 50);
/** The shortest runs that have a verdict. */
const words = [
	...[
		'--system',
		'multi-version-store',
		'--workload',
		'bank',
		'--nemesis',
		'none',
		'--time',
		'100ms',
		'--recovery',
		'0s',
	],
	...['--seeds', `1..${runCount}`],
];

/** A large campaign on a queue: first undisturbed, then while its workers, its coordinator and Redis are killed. */
export async function* bench(): AsyncGenerator<Measurement> {
	await using fleet = await Fleet.start();
	yield* measureSize(fleet);
	yield await killAtRandom(fleet);
}

async function* measureSize(fleet: Fleet): AsyncGenerator<Measurement> {
	await fleet.workers(1);
	const campaign = fleet.campaign('calm', [...words, '--reporter', 'list,html']);
	let peakKb = 0;
	while (campaign.exitCode === null) {
		const status = readFileSync(`/proc/${campaign.pid}/status`, 'latin1');
		peakKb = Number(/^VmHWM:\s*(\d+)/m.exec(status)?.[1] ?? peakKb);
		await sleep(20);
	}
	await fleet.stopWorkers();
	const runs = fleet.journal('calm').runs.length;
	yield { bench: 'queue/coordinator-memory', value: Math.round(peakKb / 1024), unit: 'MB', runs };
	const { size } = statSync(join(fleet.folder, 'calm', 'index.html'));
	yield { bench: 'queue/page', value: Math.round(size / 1e5) / 10, unit: 'MB', runs };
}

/** Each kill waits for further runs in the journal, so the kills are spread over the campaign however fast the host is. */
async function killAtRandom(fleet: Fleet): Promise<Measurement> {
	const random = createRandom('1', 'kills');
	const workers = [...(await fleet.workers(2))];
	let campaign = fleet.campaign('killed', words);
	const killed = { worker: 0, coordinator: 0, redis: 0 };
	const journal = join(fleet.folder, 'killed', 'journal.jsonl');
	const step = (0.8 * statSync(join(fleet.folder, 'calm', 'journal.jsonl')).size) / (killCount + 2);
	const victims = Array.from({ length: killCount }, () => (random.chance(0.3) ? 'coordinator' : 'worker'));
	for (const [index, victim] of random.shuffle([...victims, 'redis', 'redis'] as const).entries()) {
		while (campaign.exitCode === null && !(existsSync(journal) && statSync(journal).size > step * (index + 1)))
			await sleep(20);
		await sleep(random.integer(0, 300));
		if (campaign.exitCode !== null) break;
		killed[victim]++;
		if (victim === 'redis') await fleet.redis.restart();
		else if (victim === 'coordinator')
			campaign = (await replace(campaign, () => fleet.campaign('killed', words))).started;
		else {
			const which = random.integer(0, workers.length - 1);
			workers[which] = (await replace(workers[which]!, () => fleet.worker(which))).started;
		}
	}
	const { exitCode = null, stdout } = await campaign;
	const { runs } = fleet.journal('killed');
	return {
		bench: 'queue/kills',
		value: runs.length,
		unit: 'runs',
		planned: runCount,
		killed,
		exitCode,
		different: new Set(runs.map(runKey)).size,
		closingLine: String(stdout).split('\n').at(-1) ?? '',
		isIdentical: fleet.digest('killed') === fleet.digest('calm'),
	};
}

/** The result is wrapped, because a started process is a promise itself. */
async function replace(old: Started, start: () => Started): Promise<{ readonly started: Started }> {
	if (old.exitCode !== null) throw new Error(`A program ended by itself: ${(await old).stderr}`);
	old.kill('SIGKILL');
	await once(old, 'exit');
	return { started: start() };
}

import type { Measurement } from './measurement.ts';
import { cpuSecondsOf, Fleet } from './queue/fleet.ts';

const runCount = Number(process.env['FAULTLINE_BENCH_RUNS'] ?? 2_000);
/** Short runs, so that queue overhead dominates. A few of the mutant's runs fail, and their folders are transferred. */
const words = [
	...['--system', 'raft', '--mutant', 'none,stale-reads', '--seeds', `1..${runCount / 2}`],
	...[
		'--time',
		process.env['FAULTLINE_BENCH_TIME'] ?? '1s',
		'--recovery',
		'2s',
		'--nemesis',
		'partition',
		'--nodes',
		'3',
	],
];

/**
 * One campaign with `--jobs`, and on 1, 2 and 4 workers of one core each. CPU time includes the coordinator, the workers and Redis, but
 * not the start of the workers, which serve many campaigns. The speed-up needs idle cores.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	await using fleet = await Fleet.start();
	const jobs = Math.min(fleet.cores.length, 2);
	const local = await measure(fleet, `jobs-${jobs}`, 0, jobs);
	yield { bench: `queue-speed/jobs-${jobs}`, value: local.seconds, unit: 's', ...local };
	let alone: number | undefined;
	for (const count of [1, 2, 4]) {
		const queued = await measure(fleet, `workers-${count}`, count);
		alone ??= queued.seconds;
		yield {
			bench: `queue-speed/workers-${count}`,
			value: queued.seconds,
			unit: 's',
			...queued,
			cores: fleet.cores.length,
			speedUp: round(alone / queued.seconds),
			isIdentical: queued.digest === local.digest,
			...(count === jobs && {
				extraCpuSeconds: round(queued.cpuSeconds - local.cpuSeconds),
				cpuOverheadPercent: round(100 * (queued.cpuSeconds / local.cpuSeconds - 1)),
			}),
		};
	}
}

async function measure(fleet: Fleet, out: string, workerCount: number, jobs?: number) {
	const workers = await fleet.workers(workerCount);
	const total = (): number => cpuSecondsOf(process.pid, 'children') + cpuSecondsOf(fleet.redis.pid);
	const before = workers.reduce((sum, { pid }) => sum + cpuSecondsOf(pid!), total());
	const startedAt = performance.now();
	await fleet.campaign(out, words, jobs);
	const seconds = round((performance.now() - startedAt) / 1000);
	await fleet.stopWorkers();
	const { runs } = fleet.journal(out);
	const invalid = runs.filter(({ result }) => result === 'invalid').length;
	return { seconds, cpuSeconds: round(total() - before), runs: runs.length, invalid, digest: fleet.digest(out) };
}

function round(value: number): number {
	return Math.round(value * 100) / 100;
}

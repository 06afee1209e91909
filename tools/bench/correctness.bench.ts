import { planTests } from '../../harness/campaign/plan/plan.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import type { TestOptions, Verdict } from '../../harness/model/index.ts';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { registry } from '../../registry.ts';
import type { Measurement } from './measurement.ts';

const seeds = Number(process.env['FAULTLINE_BENCH_SEEDS'] ?? 2000);
/** Continues an earlier measurement, which ended one seed before. */
const firstSeed = Number(process.env['FAULTLINE_BENCH_FIRST_SEED'] ?? 1);
/** Names, separated by commas. Default: all systems. */
const wantedSystems = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',');
/** Cluster sizes, separated by commas. Default: drawn by a swarm. Sizes that a system does not allow are skipped. */
const nodeCounts = process.env['FAULTLINE_BENCH_NODES']?.split(',').map(Number) ?? [undefined];
const timeMs = Number(process.env['FAULTLINE_BENCH_TIME_MS'] ?? 20_000);
const runtime = createSimulation({ keepTrace: false });

/** Every correct system under a swarm of all faults: its false positive rate, and how quickly it recovers. */
export async function* bench(): AsyncGenerator<Measurement> {
	for (const { name, nodeCountMin = 1, nodeCountMax = Number.POSITIVE_INFINITY } of registry.systems) {
		if (wantedSystems?.includes(name) === false) continue;
		for (const nodeCount of nodeCounts) {
			if (nodeCount !== undefined && (nodeCount < nodeCountMin || nodeCount > nodeCountMax)) continue;
			yield* judge(name, nodeCount);
		}
	}
}

async function* judge(system: string, nodeCount: number | undefined): AsyncGenerator<Measurement> {
	const accused: string[] = [];
	const errors: string[] = [];
	const unknown: string[] = [];
	let recovered = 0;
	let operations = 0;
	const name = nodeCount === undefined ? system : `${system}-${nodeCount}-nodes`;
	const matrix = {
		systems: [system],
		workloads: [null],
		nemeses: [['swarm']],
		mutants: [null],
		seeds: [{ first: BigInt(firstSeed), last: BigInt(firstSeed + seeds - 1) }],
		common: { timeMs, nodeCount },
	};
	for (const options of planTests(matrix, registry, runtime)) {
		const verdict = await verdictOf(options, errors);
		if (verdict === undefined) continue;
		if (verdict.valid === false) accused.push(options.seed);
		if (verdict.valid === 'unknown') unknown.push(`${options.seed}: ${reasonOf(verdict)}`);
		if (verdict.checkers['progress']?.statistics?.['progressEverySecond'] === true) recovered++;
		operations += verdict.operations.ok;
	}
	yield {
		bench: `correctness/${name}-accused`,
		value: accused.length,
		unit: 'runs',
		runs: seeds,
		seeds: accused,
		unknown,
		errors,
		operations,
	};
	yield {
		bench: `correctness/${name}-progress-every-second-after-healing`,
		value: Math.round((1000 * recovered) / seeds) / 10,
		unit: '%',
		runs: seeds,
	};
}

/** Undefined for a run that could not be executed: a bug of the harness, or of the options that it drew. */
async function verdictOf(options: TestOptions, errors: string[]): Promise<Verdict | undefined> {
	try {
		return (await runTest(options, { registry, runtime, versions })).verdict;
	} catch (error) {
		errors.push(`${options.seed}: ${(error as Error).message}`);
		return undefined;
	}
}

function reasonOf({ checkers }: Verdict): string {
	const reasons = Object.entries(checkers).flatMap(([name, { reason }]) => (reason ? `${name}: ${reason}` : []));
	return reasons.join('; ');
}

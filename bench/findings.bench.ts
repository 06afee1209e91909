import { planTests } from '../harness/campaign/plan.ts';
import { runTest } from '../harness/controller/run-test.ts';
import { versions } from '../harness/controller/store/versions.ts';
import { shapeOf } from '../harness/findings/shape.ts';
import type { Mutant, System, TestOptions } from '../harness/model/index.ts';
import { RuntimeError } from '../harness/runtimes/runtime.ts';
import { createSimulation } from '../harness/runtimes/simulation/index.ts';
import { findingsOf } from '../harness/shrink/kind.ts';
import { shrink } from '../harness/shrink/shrink.ts';
import { registry } from '../registry.ts';
import type { Measurement } from './measurement.ts';

/** The number of mutants, and of seeds that find each. */
const mutantCount = Number(process.env['FAULTLINE_BENCH_MUTANT_COUNT'] ?? 40);
const findingCount = Number(process.env['FAULTLINE_BENCH_FINDINGS'] ?? 10);
const wantedSystems = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',');
/** A mutant that fewer of these seeds find is left out. */
const seedsMax = 60n;

const environment = { registry, runtime: createSimulation({ keepTrace: false }), versions };

/**
 * Shrinks failures of the same mutant from different seeds, and counts how many findings they are. The name of the mutant does not
 * count here, so mutants that share a finding are two bugs that the identity cannot tell apart.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const owners = new Map<string, Set<string>>();
	const counts: number[] = [];
	for (const system of registry.systems) {
		if (wantedSystems !== undefined && !wantedSystems.includes(system.name)) continue;
		for (const mutant of system.mutants) {
			if (counts.length === mutantCount) break;
			const identities = await identitiesOf(system, mutant);
			if (identities.length < findingCount) continue;
			const different = new Set(identities);
			counts.push(different.size);
			for (const identity of different) {
				const key = `${system.name}: ${identity}`;
				owners.set(key, (owners.get(key) ?? new Set()).add(mutant.name));
			}
			yield {
				bench: `findings/${system.name}/${mutant.name}`,
				value: different.size,
				unit: 'findings',
				as: [...different],
			};
		}
	}
	const shared = [...owners]
		.filter(([, names]) => names.size > 1)
		.map(([key, names]) => `${key}: ${[...names].join(', ')}`);
	const mean = counts.reduce((sum, count) => sum + count, 0) / counts.length;
	yield {
		bench: 'findings/total',
		value: Math.round(mean * 100) / 100,
		unit: 'findings a mutant',
		mutants: counts.length,
		shared,
	};
}

/** One for each seed that finds the mutant, up to `findingCount`. */
async function identitiesOf(system: System, mutant: Mutant): Promise<readonly string[]> {
	const identities: string[] = [];
	const matrix = {
		...{ systems: [system.name], workloads: [null], nemeses: [['swarm']], mutants: [mutant.name] },
		...{ seeds: [{ first: 1n, last: seedsMax }], common: { timeMs: 20_000 } },
	};
	for (const options of planTests(matrix, registry, environment.runtime)) {
		if (identities.length === findingCount) break;
		const identity = await identityOf(options);
		if (identity !== undefined) identities.push(identity);
	}
	return identities;
}

async function identityOf(options: TestOptions): Promise<string | undefined> {
	try {
		const run = await runTest(options, environment);
		const all = findingsOf(run);
		const main = all.find(({ kind }) => kind.checker === 'invariants') ?? all[0];
		if (main === undefined) return undefined;
		const shrunk = await shrink(run, environment, { budgetMs: 60_000, anomaly: main.kind.type });
		const { type, shape } = await shapeOf(shrunk.run, shrunk.kind, { mix: 'swarm', options }, registry);
		return [shrunk.kind.checker, type, ...shape].join(' · ');
	} catch (error) {
		// The mutant may end its own program.
		if (error instanceof RuntimeError) return undefined;
		throw error;
	}
}

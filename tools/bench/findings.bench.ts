import {
	causesOf,
	reliableIdentities,
	sharedSymptoms,
	type WithSymptoms,
} from '../../harness/campaign/findings/identity.ts';
import { shapeOf } from '../../harness/campaign/findings/shape.ts';
import { planTests } from '../../harness/campaign/plan/plan.ts';
import { shrink } from '../../harness/campaign/shrink/shrink.ts';
import { anomaliesOf } from '../../harness/campaign/workers/run-planned.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import {
	type CampaignAnomaly,
	failureKey,
	type Mutant,
	mainAnomaly,
	type RunRecord,
	type System,
	type TestOptions,
	UsageError,
} from '../../harness/model/index.ts';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { RuntimeError } from '../../harness/runtimes/runtime-error.ts';
import { registry } from '../../registry.ts';
import { type Measurement, timed } from './measurement.ts';

/** The number of mutants, and of seeds that find each. */
const mutantCount = Number(process.env['FAULTLINE_BENCH_MUTANT_COUNT'] ?? 40);
const findingCount = Number(process.env['FAULTLINE_BENCH_FINDINGS'] ?? 10);
const systems = (
	process.env['FAULTLINE_BENCH_SYSTEMS'] ??
	'multi-version-store,single-paxos,two-phase-commit,raft,paxos,message-transactions'
).split(',');
/** The CPU time for shrinking one failure. */
const budgetMs = Number(process.env['FAULTLINE_BENCH_CPU_SECONDS'] ?? 2) * 1000;
/** A mutant is left out if less than a quarter of the seeds find it. */
const seedsMax = 4n * BigInt(findingCount);

const environment = { registry, runtime: createSimulation({ keepTrace: false }), versions };

/** A shrunk failure. Its `mutant` is null, as for a real bug. */
interface Described extends WithSymptoms {
	/** The name of the mutant. */
	readonly cause: string;
	/** The kinds of faults in the smallest run, which the identity leaves out. */
	readonly faults: string;
	readonly isFullyShrunk: boolean;
	/** The anomalies of the run before it was shrunk. */
	readonly anomalies: readonly CampaignAnomaly[];
}

/**
 * Shrinks failures of the same mutant from different seeds, and counts how many findings they are. The name of the mutant does not
 * count here, so mutants that share a finding are two bugs that the identity cannot tell apart.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const mutants: (readonly Described[])[] = [];
	for (const system of systems.flatMap((wanted) => registry.systems.filter(({ name }) => name === wanted))) {
		for (const mutant of system.mutants) {
			if (mutants.length === mutantCount) break;
			const described: Described[] = [];
			const { cpuSeconds } = await timed(async () => {
				for (const run of await failuresOf(system, mutant))
					described.push(...(await describe(run).then((one) => [one], leaveOut)));
			});
			if (described.length === 0) continue;
			mutants.push(described);
			yield {
				bench: `findings/${system.name}/${mutant.name}`,
				value: new Set(findingsIn(described)).size,
				unit: 'findings',
				as: [...new Set(findingsIn(described))],
				inOneCampaign: new Set(findingsOfCampaign(described)).size,
				identities: new Set(described.map(nameOf)).size,
				failures: described.length,
				fullyShrunk: described.filter(({ isFullyShrunk }) => isFullyShrunk).length,
				cpuSeconds: Math.round(cpuSeconds),
			};
		}
	}
	yield summarize('one-campaign', mutants, findingsOfCampaign);
	yield summarize('total', mutants, findingsIn);
	// For comparison: no rule for symptoms, and a finer identity.
	yield summarize('each-symptom', mutants, (failures) => failures.map(nameOf));
	yield summarize('with-faults', mutants, (failures) => failures.map((one) => `${nameOf(one)} · ${one.faults}`));
}

function nameOf({ checker, type, shape }: Described): string {
	return [checker, type, ...shape].join(' · ');
}

function mainOf(failure: Described): string {
	return failureKey(mainAnomaly(failure), 'type');
}

/** The findings that `campaign --findings` writes for these seeds: it shrinks the first failure of each type (`firstOfEachKind`). */
function findingsOfCampaign(failures: readonly Described[]): readonly string[] {
	const firsts = failures.filter((failure) => failures.find((one) => mainOf(one) === mainOf(failure)) === failure);
	return findingsIn(failures, firsts);
}

/**
 * The finding of each shrunk failure, by the rules of `recordCampaign`. By default all failures are shrunk, as over many
 * nights with other seeds.
 */
function findingsIn(failures: readonly Described[], shrunk = failures): readonly string[] {
	const different: Described[] = [];
	const identities = reliableIdentities(shrunk, []);
	const firsts = shrunk.map((one, i) => {
		const failure = { ...one, shape: identities[i]!.shape };
		const same = different.find((other) => nameOf(other) === nameOf(failure));
		if (same !== undefined) return same;
		const first = { ...failure, symptoms: sharedSymptoms(failures.filter((one) => mainOf(one) === mainOf(failure))) };
		different.push(first);
		return first;
	});
	const causes = causesOf(different, []);
	return firsts.map((first) => nameOf(causes.get(first) ?? first));
}

function summarize(
	name: string,
	mutants: readonly (readonly Described[])[],
	findingsOfMutant: (failures: readonly Described[]) => readonly string[],
): Measurement {
	const owners = new Map<string, Set<string>>();
	for (const failures of mutants) {
		const { system, cause } = failures[0]!;
		for (const finding of findingsOfMutant(failures)) {
			const key = `${system}: ${finding}`;
			owners.set(key, (owners.get(key) ?? new Set()).add(`${system}/${cause}`));
		}
	}
	const findings = [...owners.values()].reduce((sum, { size }) => sum + size, 0);
	const shared = [...owners].filter(([, { size }]) => size > 1);
	return {
		bench: `findings/${name}`,
		value: Math.round((findings / mutants.length) * 100) / 100,
		unit: 'findings a mutant',
		mutants: mutants.length,
		mutantsThatShare: new Set(shared.flatMap(([, names]) => [...names])).size,
		...(name === 'total' && { shared: shared.map(([key, names]) => `${key}: ${[...names].join(', ')}`) }),
	};
}

/** The failures of `findingCount` seeds; none if the mutant is too rare. */
async function failuresOf(system: System, mutant: Mutant): Promise<readonly RunRecord[]> {
	const failures: RunRecord[] = [];
	const matrix = {
		systems: [system.name],
		workloads: [null],
		nemeses: [['swarm']],
		mutants: [mutant.name],
		seeds: [{ first: 1n, last: seedsMax }],
		common: { timeMs: 10_000 },
	};
	for (const options of planTests(matrix, registry, environment.runtime)) {
		const run = await attempt(options);
		if (run?.verdict.valid === false) failures.push(run);
		if (failures.length === findingCount) return failures;
		if (Number(options.seed) > 4 * (failures.length + 1)) break;
	}
	return [];
}

async function attempt(options: TestOptions): Promise<RunRecord | undefined> {
	try {
		return await runTest(options, environment);
	} catch (error) {
		// The mutant may end its own program.
		if (error instanceof RuntimeError) return undefined;
		throw error;
	}
}

/** A failure that its recorded operations and faults do not reproduce cannot be shrunk, and has no identity. */
function leaveOut(error: unknown): readonly Described[] {
	if (error instanceof UsageError) return [];
	throw error;
}

async function describe(run: RunRecord): Promise<Described> {
	const { options } = run;
	const anomalies = anomaliesOf(run.verdict);
	const shrunk = await shrink(run, environment, { budgetMs, anomaly: mainAnomaly({ anomalies })?.type });
	const { type, shape } = await shapeOf(shrunk.run, shrunk.repro.found, { mix: 'swarm', options }, registry);
	return {
		system: options.system,
		mutant: null,
		cause: options.mutant ?? '',
		checker: shrunk.repro.found.checker,
		type,
		shape,
		faults: [...new Set(shrunk.run.options.scenario?.faults.map(({ fault }) => fault.kind))].sort().join(),
		isFullyShrunk: shrunk.extent === 'fully',
		anomalies,
	};
}

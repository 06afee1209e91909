import { effectKindsOf } from '../../controller/prepare/exploration/effect-kinds.ts';
import { partsOf } from '../../controller/prepare/prepare-test.ts';
import { type PartialTestOptions, resolveOptions } from '../../controller/prepare/resolve-options.ts';
import {
	type EffectKind,
	type FaultPointsMode,
	faultPointTestOf,
	type Registry,
	type TestOptions,
	UsageError,
	type Workload,
} from '../../model/index.ts';
import { type CampaignMatrix, type Combination, combinationsOf } from '../plan/plan.ts';
import { furtherWorkloads, mixOf } from '../plan/vary-runs.ts';

/** A test whose fault points a campaign tries. */
export interface FaultPointTest {
	/** The first recorded run. */
	readonly options: TestOptions;
	readonly project: string | null;
	readonly kinds: readonly EffectKind[];
	readonly mode: FaultPointsMode;
}

/** The operations before the first restart of a recording: enough to fill a few pages and to compact. */
const stepsDefault = 60;

/** The simulated Linux programs of a campaign that must survive crashes or faults of connections. */
export function faultPointTestsOf(matrices: readonly CampaignMatrix[], registry: Registry): readonly FaultPointTest[] {
	const tests = new Map<string, FaultPointTest>();
	for (const row of combinationsOf(matrices).flatMap((one) => withFurtherFaultPoints(one, registry))) {
		const test = faultPointTestOfRow(row, registry);
		if (test === undefined) continue;
		const kinds = [...new Set([...(tests.get(faultPointTestOf(test))?.kinds ?? []), ...test.kinds])];
		const { restarts: _, ...restarting } = test.options;
		tests.set(faultPointTestOf(test), { ...test, kinds, options: kinds.includes('kill') ? restarting : test.options });
	}
	return [...tests.values()];
}

/** Throws a `UsageError` if a campaign asks for fault points, and none of its tests can have any. */
export function checkFaultPoints(matrices: readonly CampaignMatrix[], registry: Registry): void {
	const asked = matrices.find(({ faultPoints }) => faultPoints === 'on' || faultPoints === 'all');
	if (asked === undefined || faultPointTestsOf(matrices, registry).length > 0) return;
	throw new UsageError(
		`Expected a Linux program in the simulation, and a nemesis that crashes it, for \`--fault-points ${asked.faultPoints}\``,
	);
}

/** The default mix also tries the smallest cluster, where a trial is only a recovery, and the workloads that have their own fault points. */
function withFurtherFaultPoints(row: Combination, registry: Registry): readonly Combination[] {
	const { matrix } = row;
	if (!matrix.isDefault || matrix.faultPoints === undefined || row.runtime !== 'sim') return [row];
	const options = optionsOf(row, registry);
	const { system, workload } = partsOf(options, registry);
	const isOpen = row.workload === null && row.mutant === null && matrix.common.workloadOptions === undefined;
	const further = isOpen
		? furtherWorkloads(system, workload, matrix.common.nodeCount).filter((one) => one.hasOwnFaultPoints)
		: [];
	const hasSize = (matrix.common.nodeCount ?? workload.nodeCount ?? options.nodeNames) !== undefined;
	const nodeCount = Math.min(options.nodeCount, ...(system.swarmNodeCounts ?? []));
	const smallest = hasSize ? [] : [{ ...matrix, common: { ...matrix.common, nodeCount } }];
	const rowOf = (one: Workload): Combination => ({
		...row,
		workload: one.name,
		nemeses: mixOf({ nemeses: row.nemeses ?? undefined }, system, one),
	});
	return [...further.map(rowOf), ...smallest.map((small) => ({ ...rowOf(workload), matrix: small })), rowOf(workload)];
}

/** The test of a row with its first seed, and without faults. */
function optionsOf(
	{ matrix, system, workload, mutant, runtime }: Combination,
	registry: Registry,
	own: Partial<PartialTestOptions> = {},
): TestOptions {
	const { image: _, schedule: __, delays: ___, pace: ____, ...common } = matrix.common;
	const seed = String(matrix.seeds[0]!.first);
	const given = { ...common, workload: workload ?? undefined, mutant, runtime, seed, nemeses: [], ...own, system };
	return resolveOptions(given, registry, () => seed);
}

function faultPointTestOfRow(row: Combination, registry: Registry): FaultPointTest | undefined {
	const { project, faultPoints, common } = row.matrix;
	if (row.runtime !== 'sim' || faultPoints === undefined) return undefined;
	const plain = optionsOf(row, registry);
	const kinds = effectKindsOf(plain, row.nemeses, registry);
	// A recording is a series of operations.
	if (kinds.length === 0 || partsOf(plain, registry).workload.hasNoClients) return undefined;
	// With one client, the history shows exactly what was acknowledged at each call.
	const own = { steps: common.steps ?? stepsDefault, concurrency: common.concurrency ?? 1 };
	const isLearned = partsOf(plain, registry).workload.preparation?.separate !== undefined;
	const learning = isLearned && { learning: common.learning ?? ('separate' as const) };
	const restarts = !kinds.includes('kill') && { restarts: 'off' as const };
	return { options: optionsOf(row, registry, { ...own, ...learning, ...restarts }), project, kinds, mode: faultPoints };
}

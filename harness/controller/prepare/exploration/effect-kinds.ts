import {
	connectionFaultKinds,
	type EffectKind,
	type FaultKind,
	findNemesis,
	nemesesFor,
	nodesOf,
	programOf,
	programTraitsOf,
	promiseOf,
	type Registry,
	type TestOptions,
} from '../../../model/index.ts';
import { partsOf } from '../prepare-test.ts';
import { swarmName } from './swarm.ts';

/**
 * The triggered faults that a test must survive: those that its system promises, if its nemeses crash nodes at all. Without crashes,
 * these are the faults of connections that its nemeses have.
 *
 * @param mix `null` for the system's own
 */
export function effectKindsOf(
	options: TestOptions,
	mix: readonly string[] | null,
	registry: Registry,
): readonly EffectKind[] {
	const { system, workload } = partsOf(options, registry);
	const promise = promiseOf(system);
	if (!programTraitsOf(programOf(system)).isLinuxProgram) return [];
	const names = mix ?? workload.nemeses ?? workload.usualNemeses ?? system.nemeses;
	const nemeses = names.includes(swarmName)
		? registry.nemeses
		: names.map((name) => findNemesis(nemesesFor(system, registry.nemeses), name, nodesOf(options)));
	const has = (kind: FaultKind): boolean => nemeses.some(({ kinds }) => kinds.includes(kind));
	const hasPeers = programTraitsOf(programOf(system)).hasAddresses && options.nodeCount > 1;
	const ofConnections = hasPeers ? connectionFaultKinds.filter((kind) => promise.has(kind)) : [];
	if (!promise.has('crash') || !(has('crash') || has('crash-loop'))) return ofConnections.filter(has);
	const cutsPower = nemeses.some((nemesis) => nemesis.cutsPower || nemesis.withoutPowerFailures !== undefined);
	return [
		'kill',
		...(cutsPower && promise.has('power-failure') ? (['power-failure'] as const) : []),
		...(promise.has('syscall-error') ? (['error'] as const) : []),
		...ofConnections,
	];
}

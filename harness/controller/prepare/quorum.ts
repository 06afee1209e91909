import {
	familyOf,
	type Nemesis,
	nodesOf,
	programOf,
	replicaGroupsOf,
	type System,
	type TestOptions,
	type Workload,
} from '../../model/index.ts';
import { isQuiet } from './recovery-limit.ts';

/** Why `--heal quorum` would test nothing in this run; undefined if it is possible. */
export function whyNoQuorum(
	options: TestOptions,
	system: System,
	workload: Workload,
	nemeses: readonly Nemesis[] = [],
): string | undefined {
	if (workload.changesMembers || nemeses.some(({ kinds }) => kinds.some((kind) => familyOf(kind) === 'membership')))
		return 'this run removes members, so the nodes that stay up may be no majority';
	if (isQuiet(options) || workload.hasNoClients)
		return 'only clients can show that the quorum serves, and this run has none after its faults';
	return hasMinority(options, system) ? undefined : 'a minority needs at least three nodes of one role';
}

export function hasMinority(options: TestOptions, system: System): boolean {
	return replicaGroupsOf(programOf(system), nodesOf(options)).some(({ length }) => length >= 3);
}

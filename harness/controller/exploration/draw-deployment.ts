import {
	type Nemesis,
	type Place,
	programOf,
	programTraitsOf,
	type ServerProgram,
	type System,
	serversOf,
} from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';

/**
 * Draws the faults of deployments for a Linux program: each in one seed of four, and an upgrade in every second. It draws
 * no downgrade, which few systems promise, and no `clock-leap`, which delays the timers of a correct program by days. The draws are independent of each other and of the rest of the swarm.
 *
 * @param served the nemeses that the runtime supports and the system tolerates
 * @param isAlone whether the run has no other faults, and so needs at least one of these
 */
export function drawDeployment(
	system: System,
	served: readonly Nemesis[],
	seed: string,
	nodeCount: number,
	isAlone: boolean,
): readonly Nemesis[] {
	if (!programTraitsOf(programOf(system)).isLinuxProgram) return [];
	const possible = served.filter(({ deployment }) =>
		deployment === 'new-address'
			? nodeCount > 1 && mayMove(system)
			: deployment !== 'downgrade' && deployment !== 'clock-leap',
	);
	const drawn = possible.filter(({ name, deployment }) =>
		createRandom(seed, `swarm:${name}`).chance(deployment === 'upgrade' ? 1 / 2 : 1 / 4),
	);
	if (drawn.length > 0 || !isAlone || possible.length === 0) return drawn;
	return [createRandom(seed, 'swarm:deployment').pick(possible)];
}

/** Whether the system promises to survive a new address, or its nodes know each other only by name. */
function mayMove(system: System): boolean {
	if (system.tolerates !== undefined) return system.tolerates.includes('new-address');
	// A bootstrap may tell a node the addresses of the others, as `CLUSTER MEET` does.
	return system.bootstrap === undefined && !serversOf(programOf(system)).some(holdsAddresses);
}

const unreachable = (): Promise<never> => Promise.reject(new Error('The nodes do not run yet'));

function holdsAddresses({ command, files, env, port }: ServerProgram): boolean {
	const nodes = ['n1', 'n2', 'n3'];
	const address = () => ({ host: '10.0.0.1', port });
	const places = nodes.map((node): Place => ({ node, nodes, address, http: unreachable, connect: unreachable }));
	try {
		return /\b10(\.\d+){3}\b/.test(JSON.stringify([env, places.map((place) => [command?.(place), files?.(place)])]));
	} catch {
		// The definition needs its real nodes, so nothing is known about it.
		return true;
	}
}

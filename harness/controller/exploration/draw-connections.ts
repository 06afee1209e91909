import { familyOf, type Nemesis } from '../../model/index.ts';
import { createRandom } from '../../model/support/seeded-random.ts';

/** Half of the seeds get two or three faults of connections. So does each seed that has no other fault. */
export function drawConnectionFaults(nemeses: readonly Nemesis[], isAlone: boolean, seed: string): readonly Nemesis[] {
	const random = createRandom(seed, 'swarm:connections');
	const single = nemeses.filter(({ kinds }) => kinds.length === 1);
	return random.chance(1 / 2) || isAlone ? random.shuffle(single).slice(0, random.integer(2, 3)) : [];
}

export function hitsConnections({ kinds }: Nemesis): boolean {
	return kinds.some((kind) => familyOf(kind) === 'connection');
}

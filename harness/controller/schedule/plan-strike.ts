import type { AimedFault, Nemesis } from '../../model/index.ts';
import type { PlaceStatement } from './fault-schedule.ts';

/** A fault at a place, with the name of its nemesis. */
export interface PlannedStrike {
	readonly name: string;
	readonly fault: AimedFault;
	/** The time from the strike to the healing, in milliseconds. Without it, the nemesis process heals the fault. */
	readonly forMs?: number | undefined;
}

/** The default time from a strike to its healing, in milliseconds. */
const defaultForMs = 100;

/** The fault of a statement that waits for a place, and a nemesis that describes it. */
export function planStrike(
	statement: PlaceStatement,
	name: string,
): { readonly strike: PlannedStrike; readonly nemesis: Nemesis } {
	const fault = faultOf(statement);
	const cutsPower = fault.kind === 'crash' && fault.unsynced !== undefined;
	return {
		strike: { name, fault, forMs: statement.forMs ?? defaultForMs },
		nemesis: {
			name,
			description: `the schedule, ${statement.position}`,
			kinds: [fault.kind],
			nodes: fault.nodes,
			...(cutsPower && { cutsPower }),
			choose: () => fault,
		},
	};
}

function faultOf({ node, at, effect }: PlaceStatement): AimedFault {
	const nodes = [node];
	if (effect.kind === 'fail') return { kind: 'syscall-error', nodes, error: effect.error, at };
	if (effect.kind === 'kill') return { kind: 'crash', nodes, at };
	const { outcome } = effect;
	return { kind: 'crash', nodes, unsynced: outcome === 'lost' ? 'lost' : 'torn', ...(outcome && { outcome }), at };
}

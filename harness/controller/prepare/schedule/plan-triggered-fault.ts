import { triggerCalls } from '../../../model/fault/fault-point.ts';
import {
	type AimedFault,
	connectionActions,
	type FaultTraits,
	faultTraits,
	isPowerFailure,
	type Nemesis,
} from '../../../model/index.ts';
import type { FaultPointStatement, ScheduleStatement } from './fault-schedule.ts';

/** A triggered fault, with the name of its nemesis. */
export interface TriggeredFault {
	readonly name: string;
	readonly fault: AimedFault;
	/** The time from the injection to the healing, in milliseconds. Without it, the nemesis process heals the fault. */
	readonly forMs?: FaultTraits['needsMs'] | undefined;
	/** Set for a trigger, which waits from time 0 on. It is injected `once` on any of its nodes, or again after each healing. */
	readonly trigger?: 'once' | 'always';
}

/** The default time from an injection to its healing, in milliseconds. */
const defaultForMs = 100;

/** The fault of a statement that waits for a fault point, and a nemesis that describes it. */
export function planTriggeredFault(
	statement: FaultPointStatement,
	name: string,
): { readonly triggered: TriggeredFault; readonly nemesis: Nemesis } {
	const fault = faultOf(statement);
	const cutsPower = isPowerFailure(fault);
	return {
		triggered: {
			name,
			fault,
			forMs: statement.forMs ?? (faultTraits[fault.kind].needsMs || defaultForMs),
		},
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

/** The fields of the crashes that can stop a program within its call, by the name of the nemesis. */
const exactCrashes: Readonly<Record<string, Pick<Extract<AimedFault, { kind: 'crash' }>, 'unsynced' | 'samePids'>>> = {
	crash: {},
	'crash-lost': { unsynced: 'lost' },
	'crash-torn': { unsynced: 'torn' },
	'crash-same-pids': { samePids: true },
};

/** The faults of a trigger that crashes the node which made the call. Undefined for other statements. */
export function faultsOfTrigger(
	{ timing, action }: ScheduleStatement,
	name: string,
): readonly TriggeredFault[] | undefined {
	if (timing.kind !== 'when' || timing.event.kind !== 'call' || action.kind !== 'nemesis') return undefined;
	const { nodes, verb, pattern, written } = timing.event;
	const { target, forMs } = action;
	const fields = exactCrashes[action.name];
	const isOwnNode = target === 'it' || (nodes.length === 1 && String(target) === nodes[0]);
	if (fields === undefined || !isOwnNode) return undefined;
	const at = {
		phase: 'serving',
		call: triggerCalls[verb],
		target: written,
		occurrence: 1,
		matching: { verb, pattern },
	} as const;
	const trigger = timing.once ? 'once' : 'always';
	return nodes.map((node) => ({ name, fault: { kind: 'crash', nodes: [node], ...fields, at }, forMs, trigger }));
}

function faultOf({ node, at, effect }: FaultPointStatement): AimedFault {
	const nodes = [node];
	if (effect.kind === 'fail') return { kind: 'syscall-error', nodes, error: effect.error, at };
	if (effect.kind === 'connection')
		return { ...connectionActions[effect.name], nodes, probability: effect.name === 'outage' ? 1 : 0, at };
	if (effect.kind === 'kill') return { kind: 'crash', nodes, at };
	if (effect.kind === 'slow') return { kind: 'syscall-slow', nodes, at };
	const { outcome } = effect;
	return { kind: 'crash', nodes, unsynced: outcome === 'lost' ? 'lost' : 'torn', ...(outcome && { outcome }), at };
}

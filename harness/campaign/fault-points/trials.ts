/** From the calls of a program to the faults that can hit them. */
import {
	type EffectKind,
	type FaultAtPoint,
	type FaultPoint,
	type FaultPointCall,
	type FaultPointEffect,
	type FaultPointTrigger,
	faultPointKeyOf,
	type InjectedError,
	isConnectionEffect,
	kindOfEffect,
	type NodeId,
	type PowerOutcome,
} from '../../model/index.ts';
import type { FaultPointVisit } from '../../runtimes/fault-point-observer.ts';

/** One call at a fault point. */
export interface RecordedCall {
	/** Its position among all calls at fault points. */
	readonly index: number;
	readonly node: NodeId;
	readonly at: FaultPointTrigger;
	/** Absent for most calls at a very frequent fault point, because they cost time and memory. */
	readonly details?: CallDetails;
}

interface CallDetails {
	readonly stack: readonly string[];
	readonly outcomes: readonly PowerOutcome[];
	readonly errors: readonly InjectedError[];
	/** See `FaultPointVisit`. Absent before the run began, and outside the phase `serving`. */
	readonly connectionEffects?: FaultPointVisit['connectionEffects'];
}

export type DetailedCall = RecordedCall & { readonly details: CallDetails };

/** One effect at one recorded call. */
export interface Trial<Call extends RecordedCall = DetailedCall> {
	readonly call: Call;
	readonly effect: FaultPointEffect;
}

/** The calls of a recording at which one effect can hit one fault point, in order of time. */
export interface Opportunity {
	/** Identifies the fault point and the effect across recordings. */
	readonly key: string;
	readonly effect: FaultPointEffect;
	readonly calls: readonly DetailedCall[];
}

export function recordCall({ node, faultPoint, occurrence }: FaultPointVisit, index: number): RecordedCall {
	return { index, node, at: { ...faultPoint, occurrence } };
}

export function recordDetails(visit: FaultPointVisit, index: number): DetailedCall {
	const connectionEffects =
		visit.faultPoint.phase === 'serving' && visit.time >= 0 ? visit.connectionEffects : undefined;
	const details = { stack: visit.stack(), outcomes: visit.outcomes(), errors: visit.errors };
	return { ...recordCall(visit, index), details: { ...details, ...(connectionEffects && { connectionEffects }) } };
}

export function faultOf({ call: { node, at }, effect }: Trial<RecordedCall>): FaultAtPoint {
	return { node, at, effect };
}

/** Each effect of the given kinds at each fault point. */
export function opportunitiesOf(calls: readonly RecordedCall[], kinds: readonly EffectKind[]): readonly Opportunity[] {
	const found = new Map<string, Opportunity & { readonly calls: DetailedCall[] }>();
	for (const call of calls.filter(isDetailed)) {
		for (const effect of effectsAt(call).filter((one) => isAmong(kinds, call.at.call, one))) {
			const sender = isConnectionEffect(effect) ? `\n${call.node}` : '';
			const key = `${faultPointKeyOf(call.at, call.details.stack)}\n${effect}${sender}`;
			const opportunity = found.get(key) ?? { key, effect, calls: [] };
			opportunity.calls.push(call);
			found.set(key, opportunity);
		}
	}
	return [...found.values()];
}

/** A crash after such a call leaves the same states as one before it. */
export function isReadOnly({ at: { call } }: { readonly at: FaultPoint }): boolean {
	return call === 'open' || call === 'read';
}

export function isCrash(effect: FaultPointEffect): effect is 'kill' | PowerOutcome {
	return effect === 'kill' || kindOfEffect(effect) === 'power-failure';
}

/** The first item, the last one, and others at equal distances. */
export function spread<Item>(items: readonly Item[], count: number): readonly Item[] {
	if (items.length <= count) return items;
	return Array.from({ length: count }, (_, i) => items[Math.floor(((items.length - 1) * i) / Math.max(1, count - 1))]!);
}

export function isDetailed(call: RecordedCall): call is DetailedCall {
	return call.details !== undefined;
}

function effectsAt(call: DetailedCall): readonly FaultPointEffect[] {
	const { outcomes, errors, connectionEffects } = call.details;
	return ['kill', ...(isReadOnly(call) ? [] : outcomes), ...errors, ...(connectionEffects?.() ?? [])];
}

/** A run with a failed sync ends with a power failure. */
function isAmong(kinds: readonly EffectKind[], call: FaultPointCall, effect: FaultPointEffect): boolean {
	const kind = kindOfEffect(effect);
	return kinds.includes(kind) && (kind !== 'error' || call !== 'sync' || kinds.includes('power-failure'));
}

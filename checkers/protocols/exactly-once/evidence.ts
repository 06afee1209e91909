import { type CheckerInput, type JsonValue, type Operation, truncate } from '../../../harness/model/index.ts';
import type { ExactlyOnceOptions } from './options.ts';

/** The requests of clients with one id, and their outcomes. */
export interface ObservedRequest {
	readonly id: string;
	/** The operation and its argument. */
	readonly asked: string;
	/** Positions in the history: the first request, and the first acknowledgement, if any. */
	readonly invoked: number;
	readonly promisedAt: number | undefined;
	/** False if every request failed, and no read sends it again. */
	readonly mayHappen: boolean;
}

/** The effects that a read has seen. */
export interface EffectsRead {
	readonly isSettled: boolean;
	readonly invoked: number;
	readonly completed: number;
	/** By id: every effect, as often as it was applied. */
	readonly effects: ReadonlyMap<string, readonly string[]>;
	/** The ids that had no effect although they were requested again until the deadline. */
	readonly stuck: readonly string[];
}

/** A read that found the system not yet settled. */
export interface UnsettledRead {
	readonly invoked: number;
	/** Nanoseconds since the start of the run. */
	readonly completedAt: number;
	readonly waitingFor: JsonValue;
}

export interface BalancesRead {
	readonly f: string;
	readonly invoked: number;
	readonly isSettled: boolean;
	readonly balances: Readonly<Record<string, JsonValue>>;
}

export interface ExactlyOnceEvidence {
	readonly requests: ReadonlyMap<string, ObservedRequest>;
	/** All in the order of the history. */
	readonly effects: readonly EffectsRead[];
	readonly settled: readonly EffectsRead[];
	readonly unsettled: readonly UnsettledRead[];
	readonly balances: readonly BalancesRead[];
	/** When the last fault was healed, in nanoseconds since the start of the run. */
	readonly healedAt: number;
}

/** Collects the requests and effects of a history. Throws a `TypeError` if an operation has another shape. */
export function gather(
	{ history, faults }: CheckerInput,
	{ operation, read, isRepeatable }: ExactlyOnceOptions,
): ExactlyOnceEvidence {
	const requests = new Map<string, ObservedRequest>();
	const effects: EffectsRead[] = [];
	const unsettled: UnsettledRead[] = [];
	const balances: BalancesRead[] = [];
	for (const found of history.operations()) {
		if (found.f === operation) {
			const id = idOf(found);
			const request = withOperation(requests.get(id), id, found);
			requests.set(id, isRepeatable ? { ...request, mayHappen: true } : request);
		} else if (found.type === 'ok') {
			const isSettled = found.f === read && isSettledRead(found);
			if (isSettled || (found.f === read && hasEffects(found))) effects.push(effectsRead(found, isSettled));
			if (!isSettled && found.f === read) unsettled.push(unsettledRead(found));
			balances.push(...balancesRead(found, isSettled));
		}
	}
	const healedAt = faults.reduce((latest, { time }) => Math.max(latest, time), 0);
	return { requests, effects, settled: effects.filter(({ isSettled }) => isSettled), unsettled, balances, healedAt };
}

function idOf({ f, input }: Operation): string {
	const id = isRecord(input) ? input['id'] : input;
	if (typeof id === 'string' || typeof id === 'number') return String(id);
	throw new TypeError(
		`Expected the argument of \`${f}\` to be an id, or to have a field \`id\`, got ${JSON.stringify(input)}`,
	);
}

function withOperation(
	before: ObservedRequest | undefined,
	id: string,
	{ f, type, input, invoked, completed }: Operation,
): ObservedRequest {
	const promisedAt = before?.promisedAt ?? Number.POSITIVE_INFINITY;
	const first = type === 'ok' ? Math.min(promisedAt, completed) : promisedAt;
	return {
		id,
		asked: before?.asked ?? `${f} ${JSON.stringify(input)}`,
		invoked: before?.invoked ?? invoked,
		promisedAt: Number.isFinite(first) ? first : undefined,
		mayHappen: type !== 'fail' || before?.mayHappen === true,
	};
}

function isSettledRead({ f, output }: Operation): boolean {
	if (isRecord(output) && typeof output['settled'] === 'boolean') return output['settled'];
	throw wrongResult(f, output);
}

function hasEffects({ output }: Operation): boolean {
	return isRecord(output) && output['effects'] !== undefined;
}

function effectsRead({ f, output, invoked, completed }: Operation, isSettled: boolean): EffectsRead {
	const { effects, stuck = [] } = isRecord(output) ? output : {};
	const isList = (list: JsonValue): boolean =>
		Array.isArray(list) && list.every((effect) => typeof effect === 'string');
	if (!isRecord(effects) || ![...Object.values(effects), stuck].every(isList)) throw wrongResult(f, output);
	const entries = Object.entries(effects) as readonly (readonly [string, readonly string[]])[];
	return { isSettled, invoked, completed, effects: new Map(entries), stuck: stuck as readonly string[] };
}

function unsettledRead({ output, invoked, completedAt }: Operation): UnsettledRead {
	return { invoked, completedAt, waitingFor: (isRecord(output) ? output['waitingFor'] : null) ?? null };
}

function balancesRead({ f, output, invoked }: Operation, isSettled: boolean): readonly BalancesRead[] {
	const balances = isRecord(output) ? output['balances'] : undefined;
	return isRecord(balances) ? [{ f, invoked, isSettled, balances }] : [];
}

function wrongResult(f: string, output: JsonValue): TypeError {
	return new TypeError(
		`Expected \`${f}\` to return { settled: true, effects: { <id>: [<effect>, …] } } or { settled: false }, got ${truncate(JSON.stringify(output), 200)}`,
	);
}

function isRecord(value: JsonValue | undefined): value is Readonly<Record<string, JsonValue>> {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}

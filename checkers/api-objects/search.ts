/** Searches for an order of the requests for one object, with the linearizability checker. */
import { History, isSameJson } from '../../harness/model/index.ts';
import { nowUnlessInterrupted } from '../../harness/model/support/interruption.ts';
import { checkHistory } from '../linearizability/check-history.ts';
import type { Model } from '../linearizability/model.ts';
import { type FieldStep, reset, stepOf } from './field-model.ts';
import type { ObjectLifetime } from './lifetimes.ts';
import type { ObjectRequest } from './object-requests.ts';

/** The timeout for one field of one object. */
const fieldTimeoutMs = 2000;

/**
 * Returns requests that no order explains, or undefined if there is an order. The first attempt is faster: it assumes that refused
 * requests and creations without an id had no effect.
 */
export function search(
	model: Model,
	{ requests }: ObjectLifetime,
	stepsFor: (requests: readonly ObjectRequest[]) => readonly RequestStep[],
	resets: readonly number[],
	deadline: number,
): readonly ObjectRequest[] | 'undecided' | undefined {
	const likely = requests.filter(({ id, outcome }) => id !== undefined && outcome !== 'refused');
	let proof: readonly ObjectRequest[] | 'undecided' = 'undecided';
	for (const attempt of likely.length < requests.length ? [likely, requests] : [requests]) {
		const timeoutMs = Math.min(fieldTimeoutMs, deadline - nowUnlessInterrupted());
		if (timeoutMs <= 0) return 'undecided';
		const { history, origins } = historyOf(stepsFor(attempt), resets);
		const { valid, anomalies } = checkHistory(history, { model, timeoutMs });
		if (valid === true) return undefined;
		proof =
			valid === false ? (anomalies[0]?.operations ?? []).flatMap((index) => origins.get(index) ?? []) : 'undecided';
	}
	return proof;
}

export interface RequestStep {
	readonly request: ObjectRequest;
	readonly step: FieldStep;
}

/** A write with an unknown outcome explains nothing unless a read has returned its value, so it is left out. */
export function stepsOf(requests: readonly ObjectRequest[], field: string | undefined): readonly RequestStep[] {
	const steps = requests.flatMap((request) => {
		const step = stepOf(request, field);
		return step === undefined ? [] : { request, step };
	});
	const hasSums = steps.some(({ step }) => step.f === 'add');
	const seen = steps.filter(({ step }) => step.f === 'read').map(({ step }) => step.output);
	return steps.filter(({ request, step: { f, input } }) => {
		if (request.outcome === 'done' || (f !== 'write' && f !== 'write-or-ignore')) return true;
		return field !== undefined && (hasSums || seen.some((value) => isSameJson(value, input)));
	});
}

/** The history for the model, and the request of each `invoke` in it. */
function historyOf(
	steps: readonly RequestStep[],
	resets: readonly number[],
): { readonly history: History; readonly origins: ReadonlyMap<number, ObjectRequest> } {
	const events = steps.flatMap(({ request, step }, process) => {
		const { invoked, invokedAt, completed, completedAt } = request.operation;
		const invoke = { process, request, step, type: 'invoke' as const, index: invoked, time: invokedAt };
		const ok = { ...invoke, type: 'ok' as const, index: completed, time: completedAt };
		return request.outcome === 'done' ? [invoke, ok] : [invoke];
	});
	const history = new History();
	const origins = new Map<number, ObjectRequest>();
	let before = Number.POSITIVE_INFINITY;
	for (const { process, request, step, type, time } of events.sort((a, b) => a.index - b.index)) {
		if (resets.some((at) => before < at && at <= time))
			history.append({ process: steps.length + history.length, type: 'invoke', f: reset.f, value: null, time });
		const index = history.append({ process, type, f: step.f, value: type === 'ok' ? step.output : step.input, time });
		if (type === 'invoke') origins.set(index, request);
		before = time;
	}
	return { history, origins };
}

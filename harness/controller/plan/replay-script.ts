/** Sends a fresh system the operations of another run, one at a time, so that it gets the same data. */
import type { OperationScript } from '../../generator/scripted.ts';
import {
	ControlRunError,
	hasNoReply,
	type Invocation,
	learn,
	type ObjectResolver,
	type ScenarioObjects,
} from '../../model/index.ts';

export interface ReplayStep {
	readonly invocation: Invocation;
	/** In nanoseconds. */
	readonly notBefore: number;
	/** They send it in turn until it is served. Another node may lead in the replay, and a system may fail requests at random. */
	readonly threads: readonly number[];
	/** When the other run has served it, in nanoseconds. Undefined if it has not. */
	readonly served?: { readonly from: number; readonly to: number } | undefined;
	/** See `ScenarioOperation`. */
	readonly creates?: string | undefined;
}

/** Concurrent operations may have taken effect in another order. So one that fails is sent again after those that it has overlapped. */
export function* replayScript(steps: readonly ReplayStep[], objects: ScenarioObjects | undefined): OperationScript {
	const resolver = objects?.resolver(steps.map(({ invocation }) => invocation).filter(({ f }) => f === learn));
	const postponed = new Set<ReplayStep>();
	function* send(step: ReplayStep): OperationScript {
		if (!(yield* untilServed(step, resolver))) {
			if (step.served !== undefined) postponed.add(step);
			return;
		}
		postponed.delete(step);
		for (const other of postponed) if (overlap(step, other)) yield* send(other);
	}
	for (const step of steps) yield* send(step);
}

function overlap({ served: a }: ReplayStep, { served: b }: ReplayStep): boolean {
	return a !== undefined && b !== undefined && a.from < b.to && b.from < a.to;
}

/** Returns whether it was served. Throws a `ControlRunError` if the system hangs, because each further step would wait for its timeout. */
function* untilServed(step: ReplayStep, resolver: ObjectResolver | undefined): OperationScript<boolean> {
	const invocation = resolver?.resolve(step.invocation) ?? step.invocation;
	let hangs = step.served !== undefined;
	for (const thread of step.threads) {
		const completion = yield { invocation, notBefore: step.notBefore, thread };
		resolver?.completed(invocation, completion, step.creates);
		if (completion.type === 'ok') return true;
		hangs &&= hasNoReply(completion);
	}
	if (hangs) throw new ControlRunError(`\`${invocation.f}\` got no reply in a replay`);
	return false;
}

import { rewrap, updateInner } from '../../../generator/next.ts';
import type { Generator, GeneratorEvent, Invocation } from '../../../model/index.ts';
import { canonicalJson } from '../../../model/support/json.ts';

/**
 * The operations of a workload that a scenario has not used. Each invocation among the events makes it skip one equal operation,
 * which counts as `info`. The result serves one run.
 */
export function unusedOperations(operations: Generator, events: readonly GeneratorEvent[]): Generator {
	const used = new Map<string, number>();
	for (const event of events) {
		if (event.type !== 'invoke' || event.process === 'nemesis') continue;
		used.set(identityOf(event), (used.get(identityOf(event)) ?? 0) + 1);
	}
	return skipping(used, operations);
}

function skipping(used: Map<string, number>, generator: Generator): Generator {
	const wrap = (rest: Generator): Generator => skipping(used, rest);
	let current = generator;
	const self: Generator = {
		next(context) {
			for (;;) {
				const next = current.next(context);
				if (next.type !== 'operation') return rewrap(next, wrap);
				const { invocation, process } = next.operation;
				const count = used.get(identityOf(invocation)) ?? 0;
				if (count === 0) return rewrap(next, wrap);
				used.set(identityOf(invocation), count - 1);
				const event = { ...invocation, process, time: context.time };
				current = next.rest.update(context, { ...event, type: 'invoke' }).update(context, { ...event, type: 'info' });
			}
		},
		update: (context, event) => updateInner(self, current, wrap, context, event),
	};
	return self;
}

function identityOf({ f, key = null, value }: Invocation): string {
	return canonicalJson([f, key, value]);
}

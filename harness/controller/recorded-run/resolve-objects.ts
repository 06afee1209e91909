import type { Generator, Invocation, ObjectResolver, ProcessId, Scenario } from '../../model/index.ts';

/** Gives the operations of a scenario the ids that their objects have in this run. The result serves only one run. */
export function resolvingObjects(generator: Generator, scenario: Scenario, resolver: ObjectResolver): Generator {
	const creations = creationsByClient(scenario);
	const open = new Map<ProcessId, { readonly sent: Invocation; readonly creates: string | undefined }>();
	const wrap = (inner: Generator): Generator => ({
		next(context) {
			const next = inner.next(context);
			if (next.type === 'exhausted') return next;
			if (next.type === 'pending' || next.operation.process === 'nemesis') return { ...next, rest: wrap(next.rest) };
			const operation = { ...next.operation, invocation: resolver.resolve(next.operation.invocation) };
			return { type: 'operation', operation, rest: wrap(next.rest) };
		},
		update(context, event) {
			const { process, type } = event;
			const pending = open.get(process);
			if (process !== 'nemesis' && type === 'invoke')
				open.set(process, { sent: event, creates: creations.get(process % context.concurrency)?.shift() });
			else if (pending !== undefined) resolver.completed(pending.sent, event, pending.creates);
			return wrap(inner.update(context, event));
		},
	});
	return wrap(generator);
}

/** For each operation of each client, in order: the object that it creates. */
function creationsByClient({
	preparation = [],
	operations,
	finalOperations,
}: Scenario): ReadonlyMap<number, (string | undefined)[]> {
	const creations = new Map<number, (string | undefined)[]>([[0, preparation.map(() => undefined)]]);
	const inOrder = [operations, finalOperations].flatMap((phase) => phase.toSorted((a, b) => a.atMs - b.atMs));
	for (const { client, creates } of inOrder)
		if (creations.get(client)?.push(creates) === undefined) creations.set(client, [creates]);
	return creations;
}

import { describe, expect, it } from 'vitest';
import { items } from '../../../checkers/api-objects/testing/api-history.ts';
import { plannedRun } from '../../../harness/campaign/testing/runs.ts';
import { asJson, type Generator, type GeneratorEvent, learn } from '../../../harness/model/index.ts';
import { createRandom } from '../../../harness/model/support/seeded-random.ts';
import { objectsWorkload } from './workload.ts';

const lessons = ['users', 'organizations'].map((name): GeneratorEvent => {
	const { put: _, patch: __, list: ___, ...common } = items;
	const paths = { route: `/${name}`, collection: `/${name}`, item: `/${name}/{}` };
	const fields = { name: { kind: 'text', form: 'word' } };
	const resource = { ...common, ...paths, name, fields, hasNumericIds: true, referenced: '' };
	return { f: learn, value: asJson({ resource }), type: 'ok', process: 0, time: 0 };
});

function bodiesOf(generator: Generator): readonly string[] {
	const context = { time: 0, processes: [0], freeProcesses: [0], concurrency: 1, random: createRandom('1', 'test') };
	const next = generator.next(context);
	if (next.type !== 'operation') return [];
	const { invocation } = next.operation;
	const rest = next.rest.update(context, { ...invocation, type: 'ok', value: { id: 1 }, process: 0, time: 0 });
	return [JSON.stringify(invocation.value), ...bodiesOf(rest)];
}

it('gives no two resources the same name, because they may share a namespace', () => {
	const { options } = plannedRun(1);
	const samples = bodiesOf(objectsWorkload.preparation!.beforeCrashes!(options, lessons));
	const last = bodiesOf(objectsWorkload.finalOperations!(options, lessons)!);
	expect([samples.length, last.length]).toEqual([6, 2]);
	expect(new Set([...samples, ...last]).size).toBe(8);
});

/** The first requests of a generator to a service that creates the objects 1, 2, …, and may fail each PUT. */
function requestsOf(generator: Generator, failsChanges = false): readonly GeneratorEvent[] {
	const context = { time: 0, processes: [0], freeProcesses: [0], concurrency: 1, random: createRandom('1', 'test') };
	const events: GeneratorEvent[] = [];
	let next = generator.next(context);
	while (next.type !== 'exhausted' && events.length < 1000) {
		let { rest } = next;
		if (next.type === 'operation') {
			const invoked = { ...next.operation.invocation, type: 'invoke', process: 0, time: 0 } as const;
			const end =
				failsChanges && invoked.f === 'PUT'
					? ({ type: 'info', outcome: 'error' } as const)
					: ({ type: 'ok', value: { id: events.length + 1 } } as const);
			events.push({ ...invoked, ...end });
			rest = rest.update(context, invoked).update(context, events.at(-1)!);
		}
		next = rest.next(context);
	}
	return events;
}

describe('objects that may show a failure', () => {
	const { options } = plannedRun(1);
	const { resource } = lessons[0]!.value as { resource: object };
	const put = { body: {}, sendsId: false, path: '/users/{}', fields: ['name'], whenAbsent: 'refuses' } as const;
	const learned = [{ ...lessons[0]!, value: asJson({ resource: { ...resource, put, removes: true } }) }];
	const withMethod = (method: string, events: readonly GeneratorEvent[]) => events.filter(({ f }) => f === method);

	it('are all read at the end', () => {
		const earlier = requestsOf(objectsWorkload.operations(options, learned));
		const final = requestsOf(objectsWorkload.finalOperations!(options, [...learned, ...earlier])!);
		expect(withMethod('POST', earlier).length).toBeGreaterThan(80);
		expect(withMethod('GET', final).length).toBe(withMethod('POST', earlier).length);
	});

	it('are not deleted after a failed change', () => {
		const deletions = (fails: boolean) =>
			withMethod('DELETE', requestsOf(objectsWorkload.operations(options, learned), fails));
		expect(deletions(false).length).toBeGreaterThan(10);
		expect(deletions(true).slice(1)).toEqual([]);
	});

	it('include a deleted one from the first rounds on', () => {
		const first = requestsOf(objectsWorkload.operations(options, learned)).slice(0, 6);
		expect(withMethod('DELETE', first)).toHaveLength(1);
	});
});

import { expect, it } from 'vitest';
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

import { expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { raft } from '../../../../systems/reference/raft/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { simulation as runtime } from '../../../runtimes/index.ts';
import { parseSchedule } from './parse-schedule.ts';
import { describeSchedules } from './plan-schedule.contract.ts';
import { planSchedule } from './plan-schedule.ts';

describeSchedules(runtime, raft, registry);

it.each([
	['cut others -> n2', ['n1 -> n2', 'n3 -> n2']],
	['cut n2 -> others', ['n2 -> n1', 'n2 -> n3']],
])('%s: others are on the other side', (action, links) => {
	const nodes = ['n1', 'n2', 'n3'];
	const { nemeses } = planSchedule(parseSchedule(`at 1s ${action}`, nodes), registry.nemeses, 2_000);
	const view = {
		nodes,
		random: createRandom('1', ''),
		now: 1_000,
		traitors: [],
		notes: new Map(),
		inspect: () => undefined,
	};
	const fault = nemeses[0]?.choose(view);
	expect(fault?.kind === 'cut' && fault.links.map(({ from, to }) => `${from} -> ${to}`)).toEqual(links);
});

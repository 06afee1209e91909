import { clients, nemesis, once, phases, sequence, sleepMs } from '../../../generator/index.ts';
import {
	type ClusterView,
	type Fault,
	type Generator,
	type Invocation,
	isAimed,
	leaderOf,
	type Nemesis,
	type NodeId,
	type ObjectResolver,
	type ProcessId,
	type Scenario,
	type ScenarioFault,
	type ScenarioObjects,
	type ScenarioOperation,
	unmask,
} from '../../../model/index.ts';
import type { TriggeredFault } from '../../prepare/schedule/plan-triggered-fault.ts';
import { afterOpenRequests } from '../final-phase.ts';
import { renameNodes } from './rename-nodes.ts';
import { relativeTimetable, type TimedOperation, timetable } from './timetable.ts';

/**
 * The operations and faults of a scenario. The final operations keep their wait: they begin when every operation has
 * ended and every fault is healed, and at least `recoveryMs` after the last healing (or the start).
 *
 * @param beforeFinal runs before them. A system with final checks has one, and keeps that wait also without final operations
 */
export function scenarioGenerator(
	scenario: Scenario,
	recoveryMs: number,
	objects?: ScenarioObjects,
	beforeFinal?: Generator,
): Generator {
	const generator = phasesOf(scenario, recoveryMs, beforeFinal);
	const { preparation } = scenario;
	if (preparation === undefined || objects === undefined) return generator;
	const unmasked = preparation.map((invocation) => ({ ...invocation, value: unmask(invocation.value) }));
	return resolvingObjects(generator, scenario, objects.resolver(unmasked));
}

function phasesOf(scenario: Scenario, recoveryMs: number, beforeFinal: Generator | undefined): Generator {
	const { preparation = [], operations, finalOperations, faults, endMs } = scenario;
	const healedMs = lastHealing(faults);
	const healsInTime = Number.isFinite(healedMs);
	const mustRecover = finalOperations.length > 0 || beforeFinal !== undefined;
	const main = timetable(
		[
			...operations.map(ofClient),
			...ofNemesis(faults),
			...(healsInTime && faults.some(({ beforeStart }) => !beforeStart) ? [healAllAt(healedMs)] : []),
		],
		nanosOf(healsInTime && mustRecover ? Math.max(endMs, healedMs + recoveryMs) : endMs),
	);
	const recovery = mustRecover ? [sleepMs(recoveryMs)] : [];
	const prepared = preparation.map((invocation) => ofClient({ ...invocation, atMs: 0, client: 0 }));
	return phases(
		...(prepared.length === 0 ? [] : [timetable(prepared, 0)]),
		main,
		...(healsInTime ? [] : [nemesis(once({ f: 'heal-all', value: '' })), ...recovery]),
		...(beforeFinal === undefined ? [] : [beforeFinal]),
		afterOpenRequests(() => clients(finalPhase(finalOperations))),
	);
}

/** The wait before the first final operation is part of the scenario: eventually consistent systems need it. */
function finalPhase(operations: readonly ScenarioOperation[]): Generator {
	const waitMs = Math.min(...operations.map(({ atMs }) => atMs));
	if (operations.length === 0 || waitMs === 0) return relativeTimetable(operations.map(ofClient));
	const afterWait = operations.map((operation) => ofClient({ ...operation, atMs: operation.atMs - waitMs }));
	return sequence([sleepMs(waitMs), relativeTimetable(afterWait)]);
}

/** In milliseconds; `Infinity` if a fault is healed only at the end. */
function lastHealing(faults: readonly ScenarioFault[]): number {
	return Math.max(
		0,
		...faults.map(({ untilMs, beforeStart }) => (beforeStart ? 0 : (untilMs ?? Number.POSITIVE_INFINITY))),
	);
}

/** Creates a nemesis for each fault of a scenario. It injects only this fault. */
export function scenarioNemeses({ faults }: Scenario): readonly Nemesis[] {
	return faults.map((fault, index) => nemesisOf(nameOf(index), fault));
}

/** The faults of a scenario that are armed before the first start. */
export function triggeredFaultsOfScenario({ faults }: Scenario): readonly TriggeredFault[] {
	return faults.flatMap(({ fault, beforeStart }, index) =>
		beforeStart && isAimed(fault) ? { name: nameOf(index), fault, ...beforeStart } : [],
	);
}

function nemesisOf(name: string, { fault, leader }: ScenarioFault): Nemesis {
	return {
		name,
		description: `injects ${JSON.stringify(fault)}`,
		kinds: [fault.kind],
		choose: (view) => (leader === undefined ? fault : aimedAgain(fault, leader, view)),
	};
}

/** Replaces the leader of the recorded run by the current leader in a fault. */
function aimedAgain(fault: Fault, leader: NodeId, view: ClusterView): Fault {
	const present = leaderOf(view);
	if (present === undefined || present === leader) return fault;
	const names = new Map(view.nodes.map((node) => [node, node]));
	return renameNodes(fault, names.set(leader, present).set(present, leader));
}

const nameOf = (index: number): string => `fault-${index + 1}`;

function ofClient({ atMs, client, f, key, value }: ScenarioOperation): TimedOperation {
	const invocation = { f, ...(key !== undefined && { key: unmask(key) }), value: unmask(value) };
	return { thread: client, at: nanosOf(atMs), invocation };
}

function ofNemesis(faults: readonly ScenarioFault[]): TimedOperation[] {
	return faults.flatMap(({ atMs, untilMs, beforeStart }, index) =>
		beforeStart
			? []
			: [
					order(atMs, 'inject', nameOf(index)),
					...(untilMs === undefined ? [] : [order(Math.max(atMs, untilMs), 'heal', nameOf(index))]),
				],
	);
}

function healAllAt(ms: number): TimedOperation {
	return order(ms, 'heal-all', '');
}

function order(ms: number, f: string, value: string): TimedOperation {
	return { thread: 'nemesis', at: nanosOf(ms), invocation: { f, value } };
}

function nanosOf(ms: number): number {
	return Math.round(ms * 1e6);
}

/** Gives the operations of a scenario the ids that their objects have in this run. The result serves only one run. */
function resolvingObjects(generator: Generator, scenario: Scenario, resolver: ObjectResolver): Generator {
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

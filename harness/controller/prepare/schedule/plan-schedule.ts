import { timeLimitMs } from '../../../generator/index.ts';
import {
	type ClusterView,
	chosenNodes,
	didYouMean,
	type Fault,
	findNemesis,
	type Generator,
	type Nemesis,
	type NodeChoice,
	type NodeId,
	UsageError,
} from '../../../model/index.ts';
import type { FaultSchedule, ScheduledAction, ScheduleStatement, ScheduleTarget } from './fault-schedule.ts';
import { type Order, scheduleOrders } from './orders.ts';
import { faultsOfTrigger, planTriggeredFault, type TriggeredFault } from './plan-triggered-fault.ts';

const nanosPerMs = 1e6;

/** The participants of the event that a statement waits for. */
export type Participants = { readonly [Word in 'it' | 'sender' | 'receiver']?: string };

/** One statement that waits for an event. */
export interface FaultTrigger {
	readonly statement: ScheduleStatement;
	/** The name of the nemesis to use. */
	readonly nemesis: string;
	/**
	 * Sets the participants of the event before the order is executed. Returns a key for the fault, one for each set
	 * of targets; undefined if there is no node to hit.
	 */
	aim(participants: Participants, nodes: readonly NodeId[]): string | undefined;
}

/** A schedule that is ready to run: a nemesis for each statement, a generator for the timed ones, and the triggers of the others. */
export interface PlannedSchedule {
	readonly nemeses: readonly Nemesis[];
	/** Undefined if every statement waits for an event. */
	readonly schedule: Generator | undefined;
	readonly triggers: readonly FaultTrigger[];
	/** The faults that wait for a fault point. */
	readonly triggeredFaults: readonly TriggeredFault[];
}

/**
 * Throws a `UsageError` if a statement names something that does not exist.
 *
 * @param seesSyscalls whether the runtime can crash a program within the call that a trigger waits for
 */
export function planSchedule(
	schedule: FaultSchedule,
	registered: readonly Nemesis[],
	timeMs: number,
	seesSyscalls = true,
): PlannedSchedule {
	const parts = schedule.map(
		(statement): Part =>
			'at' in statement
				? planTriggeredFault(statement, nameOf(statement, schedule))
				: partOf(statement, schedule, registered, timeMs, seesSyscalls),
	);
	const orders = parts.flatMap((part) => part.orders ?? []);
	return {
		nemeses: parts.flatMap(({ nemesis }) => nemesis ?? []),
		schedule: orders.length === 0 ? undefined : timeLimitMs(timeMs, scheduleOrders(orders)),
		triggers: parts.flatMap(({ trigger }) => trigger ?? []),
		triggeredFaults: parts.flatMap(({ triggered }) => triggered ?? []),
	};
}

interface Part {
	readonly nemesis?: Nemesis;
	readonly orders?: readonly Order[];
	readonly trigger?: FaultTrigger;
	readonly triggered?: TriggeredFault | readonly TriggeredFault[];
}

function partOf(
	statement: ScheduleStatement,
	schedule: FaultSchedule,
	registered: readonly Nemesis[],
	timeMs: number,
	seesSyscalls: boolean,
): Part {
	const { timing, action } = statement;
	if (timing.kind === 'at' && timing.ms >= timeMs) {
		throw wrong(statement, `expected a time before the faults end at ${timeMs} ms (--time), got ${timing.ms} ms`);
	}
	if (action.kind === 'heal') return { orders: ordersOf(statement, namesHealedBy(statement, schedule), timeMs) };
	const name = nameOf(statement, schedule);
	const aimed: { participants: Participants } = { participants: {} };
	const nemesis = nemesisOf(statement, name, registered, () => aimed.participants);
	if (timing.kind !== 'when') return { nemesis, orders: ordersOf(statement, name, timeMs) };
	const watched = timing.event.kind === 'call' ? timing.event.nodes : [];
	const triggered = seesSyscalls ? faultsOfTrigger(statement, name) : undefined;
	if (triggered !== undefined) return { nemesis: { ...nemesis, nodes: watched }, triggered };
	const trigger: FaultTrigger = {
		statement,
		nemesis: name,
		aim(participants, nodes) {
			aimed.participants = participants;
			const victims = wordsOf(action).map((word) => participants[word] ?? '');
			return victims.every((node) => nodes.includes(node)) ? [name, ...victims].join(' @') : undefined;
		},
	};
	return { nemesis, trigger };
}

/** The text of the statement, with its position if the text is not unique. */
function nameOf({ text, position }: FaultSchedule[number], schedule: FaultSchedule): string {
	return schedule.filter((other) => other.text === text).length > 1 ? `${text} (${position})` : text;
}

function ordersOf({ timing, action }: ScheduleStatement, value: string, timeMs: number): readonly Order[] {
	if (timing.kind === 'when') return [];
	const order = ((): Omit<Order, 'at'> => {
		if (action.kind === 'heal') return { f: 'heal', value };
		const lasts = action.forMs === undefined ? undefined : Math.round(action.forMs * nanosPerMs);
		return { f: 'inject', value, lasts, insists: timing.kind === 'at' };
	})();
	if (timing.kind === 'at') return [{ ...order, at: Math.round(timing.ms * nanosPerMs) }];
	const inRound = (round: number): Order | undefined => {
		const ms = round * timing.ms;
		return ms < timeMs ? { ...order, at: Math.round(ms * nanosPerMs), next: () => inRound(round + 1) } : undefined;
	};
	const first = inRound(1);
	return first === undefined ? [] : [first];
}

/** The names of all healed nemeses, one per line. */
function namesHealedBy(statement: ScheduleStatement, schedule: FaultSchedule): string {
	const { what } = statement.action as Extract<ScheduledAction, { kind: 'heal' }>;
	const breaking = schedule.filter((other) => 'action' in other).filter(({ action }) => action.kind !== 'heal');
	const words = [...new Set(breaking.map(({ action }) => wordOf(action)))];
	if (what !== undefined && !words.includes(what)) {
		throw wrong(statement, `no statement of the schedule does \`${what}\`.${didYouMean(what, words)}`);
	}
	return breaking
		.filter(({ action }) => what === undefined || wordOf(action) === what)
		.map((other) => nameOf(other, schedule))
		.join('\n');
}

function wordOf(action: ScheduledAction): string {
	return action.kind === 'nemesis' ? action.name : action.kind;
}

function nemesisOf(
	statement: ScheduleStatement,
	name: string,
	registered: readonly Nemesis[],
	participants: () => Participants,
): Nemesis {
	const { action } = statement;
	const description = `the schedule, ${statement.position}`;
	if (action.kind === 'cut') {
		return {
			name,
			description,
			kinds: ['cut'],
			nodes: namedNodes(action.from, action.to),
			choose: (view) => cut(action, view, participants()),
		};
	}
	const { name: base, target } = action as Extract<ScheduledAction, { kind: 'nemesis' }>;
	const nemesis = findBase(statement, base, registered);
	if (target === undefined) return { ...nemesis, name, description };
	const aimedAt = nemesis.aimedAt?.bind(nemesis);
	if (aimedAt === undefined) throw wrong(statement, `the nemesis \`${base}\` does not accept nodes`);
	if (!isParticipant(target)) return { ...aimedAt(target), name, description, nodes: namedNodes(target) };
	return {
		name,
		description,
		kinds: aimedAt('all').kinds,
		...(nemesis.cutsPower && { cutsPower: true }),
		...(nemesis.deployment && { deployment: nemesis.deployment }),
		choose(view): Fault | undefined {
			const node = participants()[target];
			return node === undefined ? undefined : aimedAt([node]).choose(view);
		},
	};
}

function findBase(statement: ScheduleStatement, name: string, registered: readonly Nemesis[]): Nemesis {
	try {
		return findNemesis(registered, name);
	} catch (error) {
		throw wrong(statement, (error as Error).message);
	}
}

function cut(
	{ from, to, both }: Extract<ScheduledAction, { kind: 'cut' }>,
	view: ClusterView,
	participants: Participants,
): Fault | undefined {
	// `others` are all nodes but those on the other side.
	const excluded = from === 'all' ? nodesOf(to, view, participants) : [];
	const sources = nodesOf(from, view, participants).filter((node) => !excluded.includes(node));
	const destinations = nodesOf(to, view, participants).filter((node) => !sources.includes(node));
	const links = sources.flatMap((a) =>
		destinations.flatMap((b) => [{ from: a, to: b }, ...(both ? [{ from: b, to: a }] : [])]),
	);
	return links.length === 0 ? undefined : { kind: 'cut', links };
}

function nodesOf(target: ScheduleTarget, view: ClusterView, participants: Participants): readonly NodeId[] {
	if (!isParticipant(target)) return chosenNodes(target, view);
	const node = participants[target];
	return node === undefined ? [] : [node];
}

function isParticipant(target: ScheduleTarget): target is keyof Participants {
	return target === 'it' || target === 'sender' || target === 'receiver';
}

function wordsOf(action: ScheduledAction): readonly (keyof Participants)[] {
	if (action.kind === 'cut') return [action.from, action.to].filter(isParticipant);
	return action.kind === 'nemesis' && action.target !== undefined ? [action.target].filter(isParticipant) : [];
}

function namedNodes(...targets: readonly (ScheduleTarget | NodeChoice)[]): readonly NodeId[] {
	return targets.flatMap((target) => (typeof target === 'string' ? [] : target));
}

function wrong({ position }: ScheduleStatement, message: string): UsageError {
	return new UsageError(`Invalid schedule at ${position}: ${message}`);
}

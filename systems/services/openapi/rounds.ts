import {
	type Fields,
	fieldsIn,
	type Generator,
	type GeneratorContext,
	type GeneratorEvent,
	type Invocation,
	isAnswer,
	isFields,
	outcomeOf,
	type ProcessId,
	type Random,
} from '../../../harness/model/index.ts';
import { idCreatedBy } from './created-objects.ts';
import { changeOf, changesOf, creation, effectOn, read } from './invocations.ts';
import { type CreatedObject, type LearnedResource, type LearnedRules, pathOf, pick } from './learned.ts';
import { makeValues } from './recipe.ts';
import { isUnavailable } from './script.ts';

/** The number of rounds before an object is replaced by a new one. */
const ageMax = 5;
/** The longest pause between two rounds, in milliseconds. */
const pauseMs = 20;
/** The pause after a round in which the service was unavailable. */
const outageMs = 200;
/** The first number for values; lower ones belong to learning and to the samples. */
const firstNumber = 1_000_000;

/** An object that is tested now. */
interface Target {
	readonly object: CreatedObject;
	readonly age: number;
	/** Whether its last change has ended in an error. It is then not deleted, so that probes can show whether it works again. */
	readonly hasFailed?: boolean;
}

interface State {
	readonly rules: readonly LearnedRules[];
	/** The current object of each resource, by route. */
	readonly targets: ReadonlyMap<string, Target>;
	/** The routes of the resources that have answered a deletion. */
	readonly deleted: ReadonlySet<string>;
	/** Requests of this round that have not started. */
	readonly waiting: readonly Invocation[];
	/** The number of requests in flight. */
	readonly open: number;
	/** The bodies of creations in flight, by process. */
	readonly sent: ReadonlyMap<ProcessId, Fields>;
	/**
	 * The resource whose objects this round creates. An order that only takes from a stock is not a target: deleting it may refill
	 * the stock.
	 */
	readonly creating: LearnedResource | undefined;
	readonly wasAnswered: boolean;
	/** Whether the next round is a single read, which shows the result. */
	readonly readNext: string | undefined;
	readonly number: number;
	readonly notBefore: number;
}

/**
 * Requests in rounds. Those of one round start together, on one object, and the next round waits for all of them. After changes, one read
 * shows the result.
 */
export function rounds(rules: readonly LearnedRules[]): Generator {
	if (rules.length === 0) return { next: () => ({ type: 'exhausted' }), update: () => rounds(rules) };
	return from({
		rules,
		targets: new Map(),
		deleted: new Set(),
		waiting: [],
		open: 0,
		sent: new Map(),
		creating: undefined,
		wasAnswered: true,
		readNext: undefined,
		number: firstNumber,
		notBefore: 0,
	});
}

function from(state: State): Generator {
	const self: Generator = {
		next(context) {
			const [invocation, ...waiting] = state.waiting;
			if (invocation === undefined) {
				if (state.open > 0) return { type: 'pending', rest: self };
				const next = nextRound(state, context);
				return { type: 'pending', rest: from(next), until: next.notBefore };
			}
			const { freeProcesses, random } = context;
			if (freeProcesses.length === 0) return { type: 'pending', rest: self };
			const time = Math.max(context.time, state.notBefore);
			const operation = { process: random.pick(freeProcesses), time, invocation };
			return { type: 'operation', operation, rest: from({ ...state, waiting }) };
		},
		update: (_, event) => from(afterEvent(state, event)),
	};
	return self;
}

function afterEvent(state: State, event: GeneratorEvent): State {
	const { type, process, value } = event;
	if (type === 'invoke') {
		const sent = state.creating !== undefined && isFields(value) ? new Map(state.sent).set(process, value) : state.sent;
		return { ...state, open: state.open + 1, sent };
	}
	const wasAnswered = state.wasAnswered || !isUnavailable(event);
	const isDeletion = event.f === 'DELETE' && isAnswer(outcomeOf(event, {}));
	const deleted = isDeletion ? new Set(state.deleted).add(state.readNext!) : state.deleted;
	return { ...state, open: state.open - 1, wasAnswered, deleted, targets: targetsAfter(state, event) };
}

/** A new object becomes the target of its resource. */
function targetsAfter({ targets, creating, sent, readNext: route }: State, event: GeneratorEvent): State['targets'] {
	if (creating === undefined) {
		if (route === undefined || event.f === 'GET') return targets;
		return new Map(targets).set(route, { ...targets.get(route)!, hasFailed: !isAnswer(outcomeOf(event, {})) });
	}
	const fields = fieldsIn(sent.get(event.process) ?? {}, creating.envelope);
	const id = idCreatedBy(event, fields, creating);
	// After a restart, a service without durability may assign the id that other resources refer to.
	if (id === undefined || id === creating.referenced) return targets;
	return new Map(targets).set(creating.route, { object: { id, sent: fields }, age: 0 });
}

function nextRound(state: State, context: GeneratorContext): State {
	const { random, time } = context;
	const pause = state.wasAnswered ? random.integer(0, pauseMs) : outageMs;
	const base = { ...state, creating: undefined, wasAnswered: false, notBefore: time + pause * 1e6 };
	const target = state.readNext === undefined ? undefined : state.targets.get(state.readNext);
	const reread = state.rules.find(({ resource }) => resource.route === state.readNext);
	if (target !== undefined && reread !== undefined) {
		return { ...base, readNext: undefined, waiting: [read(reread.resource, target.object)] };
	}
	const known = random.pick(state.rules);
	const { route } = known.resource;
	const targets = new Map(state.targets);
	const old = targets.get(route);
	const isDue = old === undefined || old.age >= ageMax;
	const size = random.integer(2, Math.max(2, Math.min(context.concurrency, 8)));
	const numbers = Array.from({ length: size }, (_, index) => state.number + index);
	// Even the smallest run must have a deletion before its faults, so the first object has only one round.
	const isFirst = known.resource.removes && !state.deleted.has(route);
	const round = isDue ? creations(known, numbers, random) : requestsFor(known, old, numbers, random, isFirst);
	const creating = isDue ? known.resource : undefined;
	if (old !== undefined) targets.set(route, { ...old, age: isFirst ? ageMax : old.age + 1 });
	return { ...base, targets, creating, waiting: round, number: state.number + round.length, readNext: route };
}

/** One creation or several. Some rounds compete for one value of a unique field. */
function creations(
	{ resource, effects }: LearnedRules,
	numbers: readonly number[],
	random: Random,
): readonly Invocation[] {
	const [first = 0] = numbers;
	// A small stock sells out quickly.
	const stock = (): Fields =>
		Object.fromEntries(effects.filter(({ bounded }) => bounded).map(({ field }) => [field, random.integer(1, 12)]));
	if (random.chance(0.4)) return [creation(resource, first, stock())];
	const contested = resource.unique.length > 0 && random.chance(0.6) ? [random.pick(resource.unique)] : [];
	const chosen = pick(makeValues(resource.fields, first), contested);
	return numbers.map((n) => creation(resource, n, { ...chosen, ...stock() }));
}

function requestsFor(
	{ resource, effects }: LearnedRules,
	target: Target,
	numbers: readonly number[],
	random: Random,
	isFirst: boolean,
): readonly Invocation[] {
	const each = (make: (n: number) => Invocation): readonly Invocation[] => numbers.map(make);
	const { object } = target;
	if (effects.length > 0 && !isFirst && random.chance(0.5)) {
		const effect = random.pick(effects);
		return each((n) => effectOn(effect, object, n, random));
	}
	const changes = changesOf(resource);
	const change = (n: number): Invocation => {
		if (changes.length === 0 || random.chance(0.3)) return read(resource, object);
		return changeOf(random.pick(changes), resource, object, n, random);
	};
	const isLast = isFirst || target.age === ageMax - 1;
	if (!resource.removes || !isLast || target.hasFailed) return each(change);
	return random.shuffle([{ f: 'DELETE', key: pathOf(resource.item, object), value: null }, ...each(change).slice(1)]);
}

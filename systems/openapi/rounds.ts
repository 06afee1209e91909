import {
	type ApiResource,
	createdId,
	type Fields,
	type Generator,
	type GeneratorContext,
	type GeneratorEvent,
	type Invocation,
	idInPath,
	isFields,
	type JsonValue,
	learnedResources,
	lessonsIn,
	type ProcessId,
	type Random,
} from '../../harness/model/index.ts';
import { type LearnedChange, type LearnedEffect, type LearnedResource, pathOf, pick, type Thing } from './learned.ts';
import { changeOf, creation, effectOn, read } from './moves.ts';
import { makeValues } from './recipe.ts';

/** A resource with the requests that change its numbers. */
export interface Knowledge {
	readonly resource: LearnedResource;
	readonly effects: readonly LearnedEffect[];
}

export function knowledgeOf(events: readonly GeneratorEvent[]): readonly Knowledge[] {
	const lessons = lessonsIn(events);
	const effects = lessons.flatMap((lesson) => ('effect' in lesson ? (lesson.effect as LearnedEffect) : []));
	return learnedResources(lessons).map((resource) => ({
		resource: resource as LearnedResource,
		effects: effects.filter((effect) => effect.resource === resource.name),
	}));
}

/** Rounds for one object before a new one takes its place. */
const ageMax = 5;
/** The longest pause between two rounds, in milliseconds. */
const pauseMs = 20;
/** The pause after a round that nobody answered. */
const outageMs = 200;
/** The first number for values; lower ones belong to learning. */
const firstNumber = 1_000_000;

/** An object that is tested now. */
interface Target {
	readonly thing: Thing;
	readonly age: number;
}

interface State {
	readonly knowledge: readonly Knowledge[];
	/** The current object of each resource. */
	readonly targets: ReadonlyMap<string, Target>;
	/** Requests of this round that have not started. */
	readonly waiting: readonly Invocation[];
	/** Requests that are under way. */
	readonly open: number;
	/** The bodies of creations that are under way, by process. */
	readonly sent: ReadonlyMap<ProcessId, Fields>;
	/** The resource whose objects this round creates. An order that only takes from a stock is no target: deleting it may refill the stock. */
	readonly creating: LearnedResource | undefined;
	readonly wasAnswered: boolean;
	/** Whether the next round is a single read, which sees what stays. */
	readonly readNext: string | undefined;
	readonly number: number;
	readonly notBefore: number;
}

/**
 * Requests in rounds. Those of one round start together, on one object, and the next round waits for all of them. After changes, one read
 * sees what has stayed.
 */
export function rounds(knowledge: readonly Knowledge[]): Generator {
	if (knowledge.length === 0) return { next: () => ({ type: 'exhausted' }), update: () => rounds(knowledge) };
	return from({
		knowledge,
		targets: new Map(),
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
	const { type, process, value, error } = event;
	if (type === 'invoke') {
		const sent = state.creating !== undefined && isFields(value) ? new Map(state.sent).set(process, value) : state.sent;
		return { ...state, open: state.open + 1, sent };
	}
	const wasAnswered = state.wasAnswered || type === 'ok' || (error?.startsWith('status') ?? false);
	return { ...state, open: state.open - 1, wasAnswered, targets: targetsAfter(state, event) };
}

/** A new object becomes the target of its resource. */
function targetsAfter({ targets, creating, sent }: State, event: GeneratorEvent): State['targets'] {
	if (creating === undefined) return targets;
	const fields = bodyOf(sent.get(event.process) ?? {}, creating);
	const id = idCreatedBy(event, fields, creating);
	return id === undefined ? targets : new Map(targets).set(creating.name, { thing: { id, sent: fields }, age: 0 });
}

/** The id of the object, if the event acknowledges a request that may have created it. */
function idCreatedBy({ f, type, key, value }: GeneratorEvent, sent: Fields, resource: ApiResource): string | undefined {
	if (type !== 'ok') return undefined;
	if (resource.createdByPut) return f === 'PUT' ? idInPath(String(key), resource.item) : undefined;
	return f === 'POST' && key === resource.collection ? createdId(resource, value, sent) : undefined;
}

function nextRound(state: State, context: GeneratorContext): State {
	const { random, time } = context;
	const pause = state.wasAnswered ? random.integer(0, pauseMs) : outageMs;
	const base = { ...state, creating: undefined, wasAnswered: false, notBefore: time + pause * 1e6 };
	const target = state.readNext === undefined ? undefined : state.targets.get(state.readNext);
	const reread = state.knowledge.find(({ resource }) => resource.name === state.readNext);
	if (target !== undefined && reread !== undefined) {
		return { ...base, readNext: undefined, waiting: [read(reread.resource, target.thing)] };
	}
	const known = random.pick(state.knowledge);
	const { name } = known.resource;
	const targets = new Map(state.targets);
	const old = targets.get(name);
	const isDue = old === undefined || old.age >= ageMax;
	const size = random.integer(2, Math.max(2, Math.min(context.concurrency, 8)));
	const numbers = Array.from({ length: size }, (_, index) => state.number + index);
	const round = isDue ? creations(known, numbers, random) : requestsFor(known, old, numbers, random);
	const creating = isDue ? known.resource : undefined;
	if (old !== undefined) targets.set(name, { ...old, age: old.age + 1 });
	return { ...base, targets, creating, waiting: round, number: state.number + round.length, readNext: name };
}

/** One creation or several. Some rounds compete for one value of a unique field. */
function creations(
	{ resource, effects }: Knowledge,
	numbers: readonly number[],
	random: Random,
): readonly Invocation[] {
	const [first = 0] = numbers;
	if (random.chance(0.4)) return [creation(resource, effects, first, random)];
	const contested = resource.unique.length > 0 && random.chance(0.6) ? [random.pick(resource.unique)] : [];
	const chosen = pick(makeValues(resource.fields, first), contested);
	return numbers.map((n) => creation(resource, effects, n, random, chosen));
}

function requestsFor(
	{ resource, effects }: Knowledge,
	target: Target,
	numbers: readonly number[],
	random: Random,
): readonly Invocation[] {
	const each = (make: (n: number) => Invocation): readonly Invocation[] => numbers.map(make);
	const { thing } = target;
	if (effects.length > 0 && random.chance(0.5)) {
		const effect = random.pick(effects);
		return each((n) => effectOn(effect, thing, n, random));
	}
	const changes = (['put', 'patch'] as const).flatMap((kind) => (resource[kind] === undefined ? [] : kind));
	const change = (n: number): Invocation => {
		if (changes.length === 0 || random.chance(0.3)) return read(resource, thing);
		const kind = random.pick(changes);
		return changeOf(kind, resource[kind] as LearnedChange, resource, thing, n, random);
	};
	if (!resource.removes || target.age < ageMax - 1) return each(change);
	return random.shuffle([{ f: 'DELETE', key: pathOf(resource.item, thing), value: null }, ...each(change).slice(1)]);
}

/** The ids of the acknowledged creations of a resource. */
export function createdIn(events: readonly GeneratorEvent[], resource: ApiResource): readonly string[] {
	const sent = new Map<ProcessId, Fields>();
	const ids = events.flatMap((event) => {
		if (event.type === 'invoke') sent.set(event.process, bodyOf(event.value, resource));
		return idCreatedBy(event, sent.get(event.process) ?? {}, resource) ?? [];
	});
	return [...new Set(ids)];
}

function bodyOf(value: JsonValue, { envelope }: ApiResource): Fields {
	const body = envelope !== undefined && isFields(value) ? value[envelope] : value;
	return isFields(body) ? body : {};
}

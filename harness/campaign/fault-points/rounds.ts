/** The search of campaigns and of `exec --check`: which trials a round has, and in which order. */
import {
	type EffectKind,
	type FaultPointPhase,
	isConnectionEffect,
	kindOfEffect,
	type NodeId,
} from '../../model/index.ts';
import { groupBy } from '../../runtimes/simulation/nodes/unsynced/change.ts';
import {
	type DetailedCall,
	isCrash,
	isReadOnly,
	type Opportunity,
	opportunitiesOf,
	type RecordedCall,
	spread,
	type Trial,
} from './trials.ts';

export interface Round {
	/** From 0. */
	readonly recording: number;
	readonly faults: 'untried' | 'basic' | 'not-at-reads' | 'crashes' | 'errors' | 'whole-kills';
	/** The calls that get a fault at each fault point. A number spreads that many over the recording. */
	readonly calls: 'best' | 'first' | number;
}

/** Chooses the trials of one round after the other. No round repeats a trial of an earlier one. */
export class TrialRounds {
	readonly #kinds: readonly EffectKind[];
	/** The opportunities and the trials of the rounds so far. */
	readonly #planned = new Set<string>();

	constructor(kinds: readonly EffectKind[]) {
		this.#kinds = kinds;
	}

	/** @param infrastructure the nodes whose trials come last: see `infrastructureOf` */
	trialsOf(round: Round, calls: readonly RecordedCall[], infrastructure: readonly NodeId[] = []): readonly Trial[] {
		const all = opportunitiesOf(calls, this.#kinds);
		const keys = new Set(all.map(({ key }) => key));
		// A recovery ends with the first successful operation, which runs the same code as later ones.
		const repeatsServing = ({ key }: Opportunity): boolean =>
			key.startsWith('recovery ') && keys.has(key.replace('recovery ', 'serving '));
		const basic = new Set(all.filter((one) => isBasic(one) && !repeatsServing(one)));
		const isChosen = {
			untried: ({ key }: Opportunity) => this.#isNew(key),
			basic: (one: Opportunity) => basic.has(one),
			'not-at-reads': (one: Opportunity) =>
				!isReadOnly(one.calls[0]!) && !isConnectionEffect(one.effect) && !repeatsServing(one),
			crashes: ({ effect }: Opportunity) => isCrash(effect),
			errors: ({ effect }: Opportunity) => kindOfEffect(effect) === 'error',
			'whole-kills': ({ key, effect }: Opportunity) => effect === 'kill' && this.#isNew(`whole ${key}`),
		}[round.faults];
		const trials = all
			.filter(isChosen)
			.flatMap((one) => callsOf(one, round).map((call) => ({ call, effect: one.effect, isBasic: basic.has(one) })))
			.filter(
				({ call, effect }) =>
					round.faults === 'whole-kills' || this.#isNew(`${round.recording} ${call.index} ${effect}`),
			);
		const isOwn = ({ call }: Trial): boolean => !infrastructure.includes(call.node);
		return [trials.filter(isOwn), trials.filter((trial) => !isOwn(trial))].flatMap(inSearchOrder);
	}

	#isNew(key: string): boolean {
		return this.#planned.size < this.#planned.add(key).size;
	}
}

/** By the last call at a fault point, the program has promised the most. After the first request, the most can go wrong. */
function callsOf(opportunity: Opportunity, round: Round): readonly DetailedCall[] {
	const calls = round.faults === 'errors' ? opportunity.calls : promisingCalls(opportunity);
	if (typeof round.calls === 'number') return spread(calls, round.calls);
	return round.calls === 'first' || isConnectionEffect(opportunity.effect) ? calls.slice(0, 1) : calls.slice(-1);
}

/** The next append dirties the last page of a log again. So a failed sync leaves a hole only if it has several pages. */
function promisingCalls({ calls, effect }: Opportunity): readonly DetailedCall[] {
	if (calls[0]?.at.call !== 'sync' || kindOfEffect(effect) !== 'error') return calls;
	const large = calls.filter(({ details }) => details.outcomes.includes('last-page'));
	return large.length > 0 ? large : calls;
}

/** A crash with a common outcome after a call that changes something, or a failed sync. */
export function isBasic({ effect, calls: [call] }: Opportunity): boolean {
	if (!isCrash(effect)) return call!.at.call === 'sync';
	return !isReadOnly(call!) && effect !== 'middle-page' && effect !== 'zeros' && effect !== 'one-file';
}

/** Most promises are made while a program serves. */
const phaseOrder: readonly FaultPointPhase[] = ['serving', 'first-start', 'shutdown', 'recovery'];

/** The kinds of faults take turns. Each begins with its basic faults, and with the phase in which the program serves. */
function inSearchOrder(trials: readonly (Trial & { readonly isBasic: boolean })[]): readonly Trial[] {
	const basicFirst = [true, false].flatMap((wanted) =>
		inOrderOfTime(trials.filter(({ isBasic }) => isBasic === wanted)),
	);
	const plain = basicFirst.map(({ call, effect }) => ({ call, effect }));
	return inTurns([...groupBy(plain, ({ effect }) => kindOfEffect(effect)).values()]);
}

/** Neighbors often leave equal states. The few power failures after answers come first: they show the most common mistake. */
function inOrderOfTime(trials: readonly Trial[]): readonly Trial[] {
	const phaseOf = ({ call }: Trial): number => phaseOrder.indexOf(call.at.phase);
	const isLater = ({ call, effect }: Trial): number => (call.at.call === 'answer' && effect === 'lost' ? 0 : 1);
	return trials.toSorted((a, b) => phaseOf(a) - phaseOf(b) || isLater(a) - isLater(b) || a.call.index - b.call.index);
}

function inTurns(queues: readonly (readonly Trial[])[]): readonly Trial[] {
	const turns = queues.flatMap((queue) => queue.map((trial, turn) => ({ trial, turn })));
	return turns.sort((a, b) => a.turn - b.turn).map(({ trial }) => trial);
}

import { type ConnectionFaultKind, connectionActions, isConnectionEffect } from '../fault/connection-fault.ts';
import { describePlace, type FaultPlace, isInjectedError, type PlaceEffect, type PlaceFault } from '../fault/place.ts';
import { countOf } from '../support/words.ts';
import type { TestOptions } from './run.ts';
import { describeSystem } from './system-choice.ts';

/** The mix of a campaign's runs that show a failure at a place. */
export const placesMix = 'places';

/** The kinds of faults that a system must survive at its places. */
export type EffectKind = 'kill' | 'power-failure' | 'error' | ConnectionFaultKind;

export function kindOfEffect(effect: PlaceEffect): EffectKind {
	if (effect === 'kill') return 'kill';
	if (isConnectionEffect(effect)) return connectionActions[effect].kind;
	return isInjectedError(effect) ? 'error' : 'power-failure';
}

/** `default`: as far as the budget allows. `on`: the same, but a test without trials is a shortfall. `all`: to the last trial. */
export type PlacesMode = 'default' | 'on' | 'all';

/** A recording or a trial of a test. It depends only on the test and the index, so any worker can run any slice. */
export interface PlaceSlice {
	/** From 0. */
	readonly index: number;
	readonly kinds: readonly EffectKind[];
	readonly mode: PlacesMode;
	/** A further trial: one of the `secondCrashes` in the report of the slice with the index `after`. */
	readonly second?: { readonly after: number; readonly id: string };
	/** The types of anomalies that the campaign has announced. With it, the slice ends at a `suspect` of any other type. */
	readonly announced?: readonly string[];
	/** Set until the shards are merged. A shard has only some of the slices. */
	readonly isInShard?: true;
}

/** The kinds of faults that get trials. A trial in a cluster is slow, so by default the random runs inject its crashes and errors. */
export function kindsOfTrials({ nodeCount }: TestOptions, { kinds, mode }: PlaceSlice): readonly EffectKind[] {
	if (mode !== 'default' || nodeCount === 1) return kinds;
	return kinds.filter((kind) => kind !== 'kill' && kind !== 'power-failure' && kind !== 'error');
}

/** The result of a slice. It is plain JSON data, because workers send it and journals store it. */
export interface PlaceReport extends Omit<PlaceSlice, 'announced'> {
	/** The first recorded run of the test. */
	readonly options: TestOptions;
	readonly project: string | null;
	/** Neither this slice nor a later one has a trial, except for second crashes. */
	readonly isLast: boolean;
	readonly places: readonly CoveredPlace[];
	/** The hashes of the disk states that were recovered. */
	readonly states: readonly string[];
	/** The number of trials that had a whole run. */
	readonly runs: number;
	/** The ids of the crashes at places that only this slice's recovery reaches, and not the recording. */
	readonly secondCrashes?: readonly string[];
	readonly failures: readonly PlaceFailure[];
	/** A trial that has failed, before the search for its earliest place. The rest of such a report is incomplete. */
	readonly suspect?: Pick<PlaceFailure, 'options' | 'fault' | 'type'>;
	/** Trials without a verdict. */
	readonly undecided: readonly UndecidedTrial[];
	/** Why the test has no trials, as a sentence. */
	readonly obstacle?: string;
}

/** A place, and what was injected there. */
export interface CoveredPlace extends FaultPlace {
	readonly stack: readonly string[];
	/** Set for the faults of connections, which are tried for the requests of each node. */
	readonly sender?: string;
	/** The effects that can happen here. */
	readonly effects: readonly PlaceEffect[];
	/** Those that have a verdict. */
	readonly tried: readonly PlaceEffect[];
}

/** A run that fails, with its fault at the earliest place that shows the anomaly. */
export interface PlaceFailure {
	readonly options: TestOptions;
	/** Its last fault at a place. Absent if the recorded run fails, which only restarts the node. */
	readonly fault?: PlaceFault;
	/** The type of its first anomaly. */
	readonly type: string;
	/** Set if the run has no anomaly: the behaviors to review that the recorded run lacks. */
	readonly toReview?: readonly string[];
	readonly traceHash?: string;
	/** Other faults with the same anomaly, as in `describeFaultAtPlace`. */
	readonly others: readonly string[];
}

export interface UndecidedTrial {
	readonly reason: string;
	/** The command that runs it. */
	readonly replay: string;
}

/** What a campaign has tried at the places of one test. */
export interface PlaceCoverage
	extends Pick<PlaceReport, 'mode' | 'isInShard' | 'places' | 'runs' | 'failures' | 'undecided' | 'obstacle'> {
	/** `redis/set` */
	readonly test: string;
	/** The number of places at which every effect has a verdict. */
	readonly tried: number;
	/** The number of different disk states. */
	readonly states: number;
	/** Whether every trial of `--places all` has run. */
	readonly isComplete: boolean;
	/** Set if only the faults of connections get trials: see `kindsOfTrials`. */
	readonly hasOnlyConnections?: true;
}

/** Merges the reports of a campaign by test. Failures with the same `groupOf` become one. */
export function placeCoverageOf(reports: readonly PlaceReport[]): readonly PlaceCoverage[] {
	return new PlaceTally().update(reports.toSorted((a, b) => a.index - b.index));
}

/** The coverage of a running campaign. It reads each report once. */
export class PlaceTally {
	readonly #tests = new Map<string, TestTally>();
	#count = 0;

	/** @param reports those of the last call, followed by new ones */
	update(reports: readonly PlaceReport[]): readonly PlaceCoverage[] {
		for (const report of reports.slice(this.#count)) {
			const test = placeTestOf(report);
			if (!this.#tests.has(test)) this.#tests.set(test, new TestTally(report));
			this.#tests.get(test)!.add(report);
		}
		this.#count = reports.length;
		return [...this.#tests.keys()].sort().map((test) => this.#tests.get(test)!.coverage());
	}
}

/** The name of a test: `redis/set, 3 nodes, mutant appendfsync-everysec`. */
export function placeTestOf({ options, project }: Pick<PlaceReport, 'options' | 'project'>): string {
	const mutant = options.mutant === null ? [] : [`mutant ${options.mutant}`];
	const nodes = options.nodeCount === 1 || options.nodeNames ? [] : [`${options.nodeCount} nodes`];
	const test = `${describeSystem(options)}/${options.workload}`;
	return [...(project === null ? [] : [project]), test, ...nodes, ...mutant].join(', ');
}

/**
 * Failures of one test in the same group are taken for one bug. The kind of an answer does not count, and neither does the phase
 * after the first start. If the first start has the same bug, the search for the earliest cause has moved the failure there.
 */
export function groupOf({ fault, type, toReview }: Pick<PlaceFailure, 'fault' | 'type' | 'toReview'>): string {
	if (toReview !== undefined) return `to review: ${toReview.toSorted().join()}`;
	if (fault === undefined) return type;
	const { phase, call, target } = fault.at;
	if (isConnectionEffect(fault.effect)) return ['connection', type, target].join(' ');
	const kind = isInjectedError(fault.effect) ? 'error' : 'crash';
	return [kind, phase === 'first-start' ? phase : 'later', call, call === 'answer' ? '' : target].join(' ');
}

/** `63 places, 63 tried with every fault, 412 states, 80 runs` */
export function describeCoverage({ places, tried, states, runs, hasOnlyConnections }: PlaceCoverage): string {
	const work = [...(states > 0 ? [countOf(states, 'state')] : []), ...(runs > 0 ? [countOf(runs, 'run')] : [])];
	const faults = hasOnlyConnections ? 'every fault of connections' : 'every fault';
	return [countOf(places.length, 'place'), `${tried} tried with ${faults}`, ...work].join(', ');
}

/** `kill at serving rename state.json`, `power failure (names) at …`, `ENOSPC at …` */
export function describeFaultAtPlace({ at, effect }: PlaceFault): string {
	return `${kindOfEffect(effect) === 'power-failure' ? `power failure (${effect})` : effect} at ${describePlace(at)}`;
}

/** Tells places apart. */
export function placeKeyOf(place: FaultPlace, stack: readonly string[]): string {
	return [describePlace(place), ...stack].join('\n');
}

/** Merges the entries of the same place. */
export function mergePlaces(places: readonly CoveredPlace[]): readonly CoveredPlace[] {
	const merged = new Map<string, CoveredPlace>();
	for (const place of places) mergePlace(merged, place);
	return [...merged.values()];
}

function mergePlace(merged: Map<string, CoveredPlace>, place: CoveredPlace): void {
	const key = `${placeKeyOf(place, place.stack)}\n${place.sender ?? ''}`;
	const { effects, tried } = merged.get(key) ?? place;
	merged.set(key, { ...place, effects: union(effects, place.effects), tried: union(tried, place.tried) });
}

class TestTally {
	readonly #first: PlaceReport;
	readonly #places = new Map<string, CoveredPlace>();
	readonly #states = new Set<string>();
	/** By `groupOf`: the first failure, and the faults of all. */
	readonly #failures = new Map<string, { readonly first: PlaceFailure; readonly faults: Set<string> }>();
	readonly #undecided = new Map<string, UndecidedTrial>();
	/** By index: whether the slice `isLast`. */
	readonly #slices = new Map<number, boolean>();
	readonly #seconds = { known: new Set<string>(), done: new Set<string>() };
	/** The first slice that is missing or has no trial. */
	#end = 0;
	#runs = 0;
	#obstacle: string | undefined;

	constructor(first: PlaceReport) {
		this.#first = first;
	}

	add({ index, isLast, second, secondCrashes = [], ...report }: PlaceReport): void {
		for (const place of report.places) mergePlace(this.#places, place);
		for (const state of report.states) this.#states.add(state);
		for (const trial of report.undecided) this.#undecided.set(trial.replay, trial);
		for (const failure of report.failures) {
			const group = this.#failures.get(groupOf(failure)) ?? { first: failure, faults: new Set<string>() };
			this.#failures.set(groupOf(failure), group);
			if (failure.fault !== undefined) group.faults.add(describeFaultAtPlace(failure.fault));
			for (const other of failure.others) group.faults.add(other);
		}
		for (const id of secondCrashes) this.#seconds.known.add(id);
		if (second !== undefined) this.#seconds.done.add(second.id);
		this.#slices.set(index, isLast);
		while (this.#slices.get(this.#end) === false) this.#end++;
		this.#runs += report.runs;
		this.#obstacle ??= report.obstacle;
	}

	coverage(): PlaceCoverage {
		const { mode, isInShard, options, kinds } = this.#first;
		const places = [...this.#places.values()];
		const hasOnlyConnections = kindsOfTrials(options, this.#first).length < kinds.length;
		const { known, done } = this.#seconds;
		const hasRunAll = this.#slices.has(this.#end) && [...known].every((id) => done.has(id));
		return {
			test: placeTestOf(this.#first),
			mode,
			...(isInShard && { isInShard }),
			places,
			tried: places.filter(({ effects, tried }) => effects.every((effect) => tried.includes(effect))).length,
			states: this.#states.size,
			runs: this.#runs,
			isComplete: hasRunAll && !hasOnlyConnections && this.#obstacle === undefined,
			...(hasOnlyConnections && { hasOnlyConnections }),
			failures: [...this.#failures.values()].map(({ first, faults }) => {
				const reported = first.fault && describeFaultAtPlace(first.fault);
				return { ...first, others: [...faults].filter((fault) => fault !== reported) };
			}),
			undecided: [...this.#undecided.values()],
			...(this.#obstacle !== undefined && { obstacle: this.#obstacle }),
		};
	}
}

function union<T>(a: readonly T[], b: readonly T[]): readonly T[] {
	return [...new Set([...a, ...b])];
}

import { type InjectedError, powerOutcomes } from '../../../../model/index.ts';
import type { PlaceVisit } from '../../../place-observer.ts';
import { type CallAt, type Crash, placeOf, type Trial } from './trial.ts';

/** The calls at one place with one stack. */
export interface Site {
	readonly place: string;
	calls: number;
	isTried: boolean;
}

export interface PlannedTrial extends Trial {
	/** The position of its call among all calls of the command. */
	readonly order: number;
	readonly site?: Site;
}

/** Beyond this many calls at a place, only the last one counts, so that the others cost no stack and no memory. */
const examinedMin = 1000;
/** For each occurrence that a place may get, this many crashes are tried in total. */
const crashesPerOccurrence = 64;
/** An error needs a whole run of the command, so it gets fewer calls than a crash. */
const crashesPerError = 8;

/** Lists the places that a command reaches, and chooses the calls at which to try each fault. */
export class PlaceSurvey {
	readonly #occurrences: number;
	readonly #sites = new Map<string, Site>();
	/** The candidates for each site and fault. */
	readonly #candidates = new Map<string, PlannedTrial[]>();
	/** For each place, the site of its last examined call, and the trials at its last call beyond those. */
	readonly #latest = new Map<string, { readonly site: Site; trials: readonly PlannedTrial[] }>();
	#order = 0;

	/** @param occurrences how many calls at one place get each kind of crash */
	constructor(occurrences: number) {
		this.#occurrences = occurrences;
	}

	get sites(): readonly Site[] {
		return [...this.#sites.values()];
	}

	visit(visit: PlaceVisit): void {
		const place = placeOf(visit.place);
		const at = { call: visit.place.call, target: visit.place.target, occurrence: visit.occurrence };
		this.#order++;
		const latest = this.#latest.get(place);
		if (latest !== undefined && visit.occurrence > Math.max(examinedMin, this.#occurrences)) {
			latest.site.calls++;
			latest.trials = this.#trialsAt(at, latest.site, changesFiles(at) ? everyCrash : [], visit.errors);
			return;
		}
		if (!changesFiles(at) && visit.errors.length === 0) return;
		const key = [place, ...visit.stack()].join('\n');
		const site = this.#sites.get(key) ?? { place, calls: 0, isTried: false };
		this.#sites.set(key, site);
		site.calls++;
		this.#latest.set(place, { site, trials: [] });
		for (const trial of this.#trialsAt(at, site, changesFiles(at) ? ['kill', ...visit.outcomes()] : [], visit.errors)) {
			const name = `${trial.crash ?? trial.error} ${key}`;
			if (!this.#candidates.has(name)) this.#candidates.set(name, []);
			this.#candidates.get(name)!.push(trial);
		}
	}

	/** The trials, in the order of their calls. */
	plan(): { readonly trials: readonly PlannedTrial[]; readonly isSampled: boolean } {
		const late = [...this.#latest.values()].flatMap(({ trials }) => trials.map((trial) => [trial]));
		const lists = [...this.#candidates.values(), ...late];
		const [crashes, errors] = [true, false].map((isCrash) =>
			lists.filter(([first]) => (first!.crash !== undefined) === isCrash),
		);
		const total = this.#occurrences * crashesPerOccurrence;
		const trials = [
			...choose(crashes!, this.#occurrences, total),
			...choose(errors!, Math.ceil(this.#occurrences / crashesPerError), total / 4),
		];
		const isSampled = late.length > 0 || trials.length < lists.reduce((sum, list) => sum + list.length, 0);
		return { trials: trials.sort((a, b) => a.order - b.order), isSampled };
	}

	#trialsAt(
		at: CallAt,
		site: Site,
		crashes: readonly Crash[],
		errors: readonly InjectedError[],
	): readonly PlannedTrial[] {
		const order = this.#order;
		return [
			...crashes.map((crash) => ({ at, site, order, crash })),
			...errors.map((error) => ({ at, site, order, error })),
		];
	}
}

const everyCrash: readonly Crash[] = ['kill', ...powerOutcomes];

function changesFiles({ call }: CallAt): boolean {
	return call !== 'read' && call !== 'open';
}

/** Takes equally many from each list, as far as the total allows. */
function choose<Item>(lists: readonly (readonly Item[])[], eachMax: number, totalMax: number): readonly Item[] {
	const totalWith = (each: number): number => lists.reduce((sum, list) => sum + Math.min(list.length, each), 0);
	let each = 1;
	while (each < eachMax && totalWith(each + 1) <= totalMax && totalWith(each + 1) > totalWith(each)) each++;
	return spread(
		lists.flatMap((list) => spread(list, each)),
		totalMax,
	);
}

/** The first item, the last one, and others at equal distances. */
function spread<Item>(items: readonly Item[], count: number): readonly Item[] {
	if (items.length <= count) return items;
	const step = (items.length - 1) / Math.max(1, count - 1);
	return Array.from({ length: count }, (_, i) => items[Math.round(i * step)]!);
}

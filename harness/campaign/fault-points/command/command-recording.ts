import { faultPointKeyOf, isInjectedError, powerOutcomes } from '../../../model/index.ts';
import type { FaultPointVisit } from '../../../runtimes/fault-point-observer.ts';
import { type CommandFault, faultPointOf } from '../../../runtimes/simulation/exec/check/command-fault.ts';
import {
	type DetailedCall,
	inSearchOrder,
	isBasic,
	isCrash,
	isReadOnly,
	opportunitiesOf,
	recordCall,
	recordDetails,
	spread,
	type Trial,
} from '../trials.ts';

/** The calls at one fault point with one stack. */
export interface FaultPointSite {
	readonly faultPoint: string;
	calls: number;
	isTried: boolean;
}

export interface PlannedFault extends CommandFault {
	/** The position of its call among all calls of the command. */
	readonly order: number;
	readonly site?: FaultPointSite;
}

/** Beyond this many calls at a fault point, only the last one counts, so that the others cost no stack and no memory. */
const examinedMin = 1000;
/** For each occurrence that a fault point may get, this many crashes are tried in total. */
const crashesPerOccurrence = 64;
/** An error needs a whole run of the command, so it gets fewer calls than a crash. */
const crashesPerError = 8;

/** Lists the fault points that a command reaches, and chooses the calls at which to try each fault. */
export class FaultPointSurvey {
	readonly #occurrences: number;
	readonly #sites = new Map<string, FaultPointSite>();
	readonly #examined: DetailedCall[] = [];
	/** By fault point: the stack of its last examined call, and its last call beyond those. */
	readonly #latest = new Map<string, { readonly stack: readonly string[]; readonly late?: DetailedCall }>();
	#count = 0;

	/** @param occurrences how many calls at one fault point get each kind of crash */
	constructor(occurrences: number) {
		this.#occurrences = occurrences;
	}

	get sites(): readonly FaultPointSite[] {
		return [...this.#sites.values()];
	}

	visit(visit: FaultPointVisit): void {
		const { errors, occurrence } = visit;
		const faultPoint = faultPointOf(visit.faultPoint);
		const plain = recordCall(visit, this.#count++);
		if (isReadOnly(plain) && errors.length === 0) return;
		const stack =
			occurrence > Math.max(examinedMin, this.#occurrences) ? this.#latest.get(faultPoint)?.stack : undefined;
		const late = stack && { ...plain, details: { stack, outcomes: powerOutcomes, errors } };
		const call = late ?? recordDetails(visit, plain.index);
		if (late === undefined) this.#examined.push(call);
		this.#latest.set(faultPoint, { stack: call.details.stack, ...(late && { late }) });
		const key = faultPointKeyOf(call.at, call.details.stack);
		if (!this.#sites.has(key)) this.#sites.set(key, { faultPoint, calls: 0, isTried: false });
		this.#sites.get(key)!.calls++;
	}

	/** The trials in the order of a campaign: first each fault once at each fault point, and then at the other calls. */
	plan(): { readonly trials: readonly PlannedFault[]; readonly isSampled: boolean } {
		const late = [...this.#latest.values()].flatMap((one) => one.late ?? []);
		const lists = [this.#examined, late]
			.flatMap((calls) => opportunitiesOf(calls, ['kill', 'power-failure', 'error']))
			.map((one) => one.calls.map((call) => ({ call, effect: one.effect, isBasic: isBasic(one), key: one.key })));
		const crashes = lists.filter(([first]) => isCrash(first!.effect) && !isReadOnly(first!.call));
		const errors = lists.filter(([first]) => !isCrash(first!.effect));
		const total = this.#occurrences * crashesPerOccurrence;
		const chosen = [
			...choose(crashes, this.#occurrences, total),
			...choose(errors, Math.ceil(this.#occurrences / crashesPerError), total / 4),
		];
		const untried = new Set(new Map(chosen.map((trial) => [trial.key, trial])).values());
		const trials = [[...untried], chosen.filter((trial) => !untried.has(trial))].flatMap(inSearchOrder);
		const isSampled = late.length > 0 || trials.length < [...crashes, ...errors].flat().length;
		return { trials: trials.map((trial) => this.#faultOf(trial)), isSampled };
	}

	#faultOf({ call: { at, index, details }, effect }: Trial): PlannedFault {
		const fault = { at, order: index, site: this.#sites.get(faultPointKeyOf(at, details.stack))! };
		return { ...fault, ...(isCrash(effect) && { crash: effect }), ...(isInjectedError(effect) && { error: effect }) };
	}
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

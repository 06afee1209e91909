import { faultPointKeyOf, isInjectedError } from '../../../model/index.ts';
import type { FaultPointVisit } from '../../../runtimes/fault-point-observer.ts';
import { type CommandFault, faultPointOf } from '../../../runtimes/simulation/exec/check/command-fault.ts';
import { sampleCall } from '../recording.ts';
import { type Round, TrialRounds } from '../rounds.ts';
import { type DetailedCall, isCrash, isDetailed, isReadOnly, opportunitiesOf, spread, type Trial } from '../trials.ts';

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

const kinds = ['kill', 'power-failure', 'error'] as const;
/** See `sampleCall`. */
const detailedMin = 1000;
/** For each occurrence that a fault point may get, a test has at most this many trials. */
const trialsPerOccurrence = 80;
/** An error needs a whole run of the command, so it gets fewer calls than a crash. */
const crashesPerError = 8;

/** The calls of a command at its fault points. */
export class CommandRecording {
	readonly #occurrences: number;
	readonly #sites = new Map<string, FaultPointSite>();
	readonly #sampled: DetailedCall[] = [];
	/** The last call at each fault point. If it was not sampled, it has the details of the last sample. */
	readonly #lastCalls = new Map<string, DetailedCall>();
	#count = 0;

	/** @param occurrences how many calls at one fault point get each kind of crash */
	constructor(occurrences: number) {
		this.#occurrences = occurrences;
	}

	get sites(): readonly FaultPointSite[] {
		return [...this.#sites.values()];
	}

	visit(visit: FaultPointVisit): void {
		const { errors } = visit;
		if (isReadOnly({ at: visit.faultPoint }) && errors.length === 0) return;
		const faultPoint = faultPointOf(visit.faultPoint);
		const call = sampleCall(visit, this.#count++, Math.max(detailedMin, this.#occurrences + 1));
		if (isDetailed(call)) this.#sampled.push(call);
		const details = call.details ?? this.#lastCalls.get(faultPoint)?.details;
		if (details === undefined) return;
		this.#lastCalls.set(faultPoint, isDetailed(call) ? call : { ...call, details: { ...details, errors } });
		const key = faultPointKeyOf(call.at, details.stack);
		if (!this.#sites.has(key)) this.#sites.set(key, { faultPoint, calls: 0, isTried: false });
		this.#sites.get(key)!.calls++;
	}

	/** As in a campaign, each fault comes once at each fault point, and then at other calls. */
	plan(): { readonly trials: readonly PlannedFault[]; readonly isSampled: boolean } {
		const calls = [...new Set([...this.#sampled, ...this.#lastCalls.values()])];
		const rounds: readonly Round[] = [
			{ recording: 0, faults: 'untried', calls: 'best' },
			{ recording: 0, faults: 'errors', calls: Math.ceil(this.#occurrences / crashesPerError) },
			{ recording: 0, faults: 'crashes', calls: this.#occurrences },
		];
		const search = new TrialRounds(kinds);
		let trials: readonly Trial[] = [];
		for (const round of rounds) {
			const left = this.#occurrences * trialsPerOccurrence - trials.length;
			trials = [...trials, ...spread(search.trialsOf(round, calls).filter(hasOwnState), left)];
		}
		const possible = opportunitiesOf(calls, kinds).flatMap((one) => one.calls.map((call) => ({ ...one, call })));
		const isSampled = calls.length < this.#count || trials.length < possible.filter(hasOwnState).length;
		return { trials: trials.map((trial) => this.#faultOf(trial)), isSampled };
	}

	#faultOf({ call: { at, index, details }, effect }: Trial): PlannedFault {
		const fault = { at, order: index, site: this.#sites.get(faultPointKeyOf(at, details.stack))! };
		return { ...fault, ...(isCrash(effect) && { crash: effect }), ...(isInjectedError(effect) && { error: effect }) };
	}
}

function hasOwnState({ call, effect }: Trial): boolean {
	return !isCrash(effect) || !isReadOnly(call);
}

import { type FaultEvent, familyOf, type Operation } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import type { CrashState, Launch } from '../../runtimes/fault-point-observer.ts';
import { CannotTry } from './cannot-try.ts';
import { stepsOf } from './incarnation-steps.ts';
import type { Incarnation } from './incarnations.ts';
import { isInjection, type ReproStep, type StraceInjection } from './step.ts';
import type { Symptom } from './symptom.ts';

/** What a control leaves out: see `Program` in `program.py`. */
export type Control = 'calls' | 'faults' | 'files' | 'overlap';

/** An experiment on Linux. */
export interface Plan {
	readonly launch: Launch;
	/** The files on which the program starts. */
	readonly files: CrashState;
	/** Set if `files` are what a simulated fault has left. */
	readonly damage?: Damage;
	readonly steps: readonly ReproStep[];
	/** The wrong behavior: `the program gives the same wrong answer to get a after a kill`. */
	readonly bug: string;
	/** The conditions under which the bug must not show, in the order in which they are tried: `without the fault`. */
	readonly controls: Readonly<Partial<Record<Control, string>>>;
	/** The faults of the simulated run that the steps lack. */
	readonly omitted: readonly string[];
}

const stepsMax = 5_000;
/** With more, Linux orders the other requests differently, and the answers cannot be the same. */
const raceRequestsMax = 50;

/**
 * Returns the experiments that may show the symptom on Linux, the most likely one first. Throws `CannotTry` if there is none.
 *
 * @param needed the faults without which the anomaly goes away
 */
export function plansFor(
	symptom: Symptom,
	incarnations: readonly Incarnation[],
	needed: readonly FaultEvent[],
): readonly Plan[] {
	const plans = [false, true].flatMap((isAlternative) =>
		beginningsFor(symptom, incarnations, needed).map(({ first, damage }): Plan => {
			const repeated = incarnations.slice(first, symptom.lastIncarnation + 1);
			const steps = repeated.map((incarnation, index) => stepsOf(incarnation, first + index, symptom, isAlternative));
			assertRepeatable(repeated, steps.flat());
			const { launch, files, events } = incarnations[first]!;
			const omitted = omittedFaults(needed, first === 0 ? Number.NEGATIVE_INFINITY : events[0]!.time);
			const hasFault = damage !== undefined || (needed.length > 0 && steps.flat().some(isFault));
			const trial = hasFault ? withFaults(symptom, steps.flat(), damage) : asRace(symptom, steps, omitted);
			return { launch, files, ...(damage && { damage }), omitted, ...trial };
		}),
	);
	return [...new Map(plans.map((plan) => [JSON.stringify([plan.files.hash, plan.steps]), plan])).values()];
}

type Trial = Pick<Plan, 'steps' | 'bug' | 'controls'>;

function isFault(step: ReproStep): boolean {
	return isInjection(step) || step.do === 'kill' || step.do === 'terminate';
}

/** A program that fails to start must also start again in the control, so its first control keeps the restarts. */
function withFaults(symptom: Symptom, steps: readonly ReproStep[], damage: Damage | undefined): Trial {
	const injection = steps.findLast(isInjection);
	const cause = injection
		? describeFault(injection)
		: steps.some((step) => step.do === 'terminate')
			? 'a restart'
			: 'a kill';
	const circumstances = damage
		? `when it starts on the files that the simulated ${damage.fault} left`
		: `after ${cause}`;
	const controls = {
		...(damage && { files: `on the files before the ${damage.fault}` }),
		...(injection && symptom.kind !== 'answer' && { calls: 'without the fault at that call' }),
		...(steps.some(isFault) && { faults: damage ? 'without the later faults' : 'without faults' }),
	};
	return { steps, controls, bug: `the program ${describeSymptom(symptom)} ${circumstances}` };
}

/** @param incarnations the steps of each incarnation */
function asRace(symptom: Symptom, incarnations: readonly (readonly ReproStep[])[], omitted: readonly string[]): Trial {
	const steps = incarnations.flatMap(withOverlap);
	if (omitted.length > 0) throw new CannotTry(`the script cannot inject ${listOf(omitted)}`);
	if (!steps.some((step) => step.do === 'overlap'))
		throw new CannotTry('the anomaly needs no kill, failed call or overlap of requests, so there is no control');
	const requests = steps.filter((step) => step.do === 'send').length;
	if (requests > raceRequestsMax)
		throw new CannotTry(
			`a race among ${requests} requests cannot be repeated. \`faultline shrink\` tries a shorter run`,
		);
	const bug = `the program ${describeSymptom(symptom)} when the requests overlap`;
	return { steps, bug, controls: { overlap: 'with one request at a time' } };
}

function assertRepeatable(incarnations: readonly Incarnation[], steps: readonly ReproStep[]): void {
	if (new Set(incarnations.map(({ launch }) => JSON.stringify([launch.args, launch.env]))).size > 1)
		throw new CannotTry('the run starts more than one build of the program');
	if (steps.length > stepsMax) throw new CannotTry('the run has too many requests. Shrink it first');
	const sends = (start: string): boolean => steps.some((step) => step.do === 'send' && step.text.startsWith(start));
	if (sends('\x16\x03') || sends('PRI * HTTP/2'))
		throw new CannotTry('the clients use TLS or HTTP/2, whose bytes cannot be sent a second time');
}

/** Marks the first request that another one overlaps. */
function withOverlap(steps: readonly ReproStep[]): readonly ReproStep[] {
	let pending: { readonly index: number; readonly connection: number } | undefined;
	for (const [index, step] of steps.entries()) {
		if (step.do === 'send' && pending !== undefined && pending.connection !== step.connection)
			return steps.toSpliced(pending.index, 0, { do: 'overlap' });
		if (step.do === 'send') pending ??= { index, connection: step.connection };
		else if ('connection' in step && step.connection === pending?.connection) pending = undefined;
	}
	return steps;
}

function describeFault({ error, description }: StraceInjection): string {
	return error === undefined ? `a kill at its ${description}` : `${error.name} from its ${description}`;
}

function describeSymptom(symptom: Symptom): string {
	if (symptom.kind === 'answer') return `gives the same wrong answer to \`${describeOperation(symptom.operation)}\``;
	return symptom.kind === 'crash' ? 'exits with the same error' : 'fails to start with the same error';
}

function describeOperation({ f, key }: Operation): string {
	return typeof key === 'string' || typeof key === 'number' ? `${f} ${key}` : f;
}

/** Links between nodes do not matter for one node, and pauses and slow disks only change the timing. */
function omittedFaults(faults: readonly FaultEvent[], from: number): readonly string[] {
	const healedBefore = new Set(faults.filter(({ type, time }) => type === 'heal' && time <= from).map(({ id }) => id));
	const active = faults.filter(({ type, id }) => type === 'inject' && !healedBefore.has(id));
	const names = active.flatMap(({ fault }) => {
		if (fault.kind === 'syscall-error') return fault.error === 'short-write' ? [fault.error] : [];
		const isOmitted =
			['clock', 'connection'].includes(familyOf(fault.kind)) || ['new-address', 'syscall-slow'].includes(fault.kind);
		return isOmitted ? [fault.kind] : [];
	});
	return [...new Set(names)];
}

/** A simulated fault that has changed the files between two incarnations. */
interface Damage {
	readonly fault: 'power failure' | 'disk fault';
	/** The files before it. */
	readonly before: CrashState;
}

/** Where an experiment begins. */
interface Beginning {
	/** The index of an incarnation. The real program starts on its files. */
	readonly first: number;
	/** Set if those files are damaged by a fault that the anomaly needs. */
	readonly damage?: Damage;
}

/**
 * The incarnations with which an experiment can begin, the most promising one first. No script can cut the power, so the experiment begins
 * after a power failure.
 *
 * @param needed the faults without which the anomaly goes away
 */
function beginningsFor(
	symptom: Symptom,
	incarnations: readonly Incarnation[],
	needed: readonly FaultEvent[],
): readonly Beginning[] {
	const injections = needed.filter(({ type }) => type === 'inject');
	if (injections.length === 0) return [{ first: symptom.firstIncarnation }];
	const last = symptom.kind === 'answer' ? symptom.lastIncarnation : symptom.firstIncarnation;
	const changed = incarnations.flatMap((incarnation, first) => {
		const end = incarnations[first - 1]?.end;
		if (first > last || end === undefined || end.files.hash === incarnation.files.hash) return [];
		const fault = damageBetween(end.time, incarnation.events[0]!.time, injections);
		return [{ first, ...(fault && { damage: { fault, before: end.files } }) }];
	});
	const suspects = changed.filter(({ damage }) => damage !== undefined);
	if (suspects.length > 0)
		return [suspects.at(-1)!, ...suspects.filter(({ first }) => first > symptom.firstIncarnation).slice(0, 1)];
	return [changed.findLast(({ first }) => incarnations[first]!.events[0]!.time <= injections[0]!.time) ?? { first: 0 }];
}

/** Crash loops and lost syncs cut the power long after their injection. */
function damageBetween(from: number, until: number, injections: readonly FaultEvent[]): Damage['fault'] | undefined {
	const earlier = injections.filter(({ time }) => time <= until);
	const recent = earlier.filter(({ time }) => time >= from).map(({ fault }) => fault.kind);
	if (recent.includes('crash') || earlier.some(({ fault }) => fault.kind === 'crash-loop')) return 'power failure';
	const isOfDisk = recent.some((kind) => familyOf(kind) === 'disk');
	return isOfDisk || earlier.some(({ fault }) => fault.kind === 'disk-lost-sync') ? 'disk fault' : undefined;
}

import { type FaultEvent, familyOf, type Operation } from '../../model/index.ts';
import type { CrashState, Launch } from '../../runtimes/place-observer.ts';
import { CannotTry } from './cannot-try.ts';
import { stepsOf } from './life-steps.ts';
import type { Life } from './lives.ts';
import { isInjection, type Step } from './step.ts';
import type { Symptom } from './symptom.ts';

/** What a control leaves out: see `Program` in `program.py`. */
export type Control = 'calls' | 'faults' | 'files' | 'overlap';

/** An experiment on Linux. */
export interface Plan {
	readonly launch: Launch;
	/** The files on which the program starts. */
	readonly files: CrashState;
	/** Set if `files` are what a simulated fault has left: the name of that fault, and the files before it. */
	readonly damage?: { readonly fault: 'power failure' | 'disk fault'; readonly before: CrashState };
	readonly steps: readonly Step[];
	/** The wrong behavior: `the program gives the same wrong answer to get a after a kill`. */
	readonly bug: string;
	/** The conditions under which the bug must not show, in the order in which they are tried: `without the fault`. */
	readonly controls: Readonly<Partial<Record<Control, string>>>;
	/** The faults of the simulated run that the steps lack. */
	readonly omitted: readonly string[];
}

const stepsMax = 5_000;

/**
 * Returns the experiments that may show the symptom on Linux, the most likely one first. Throws `CannotTry` if there is none.
 *
 * No script can cut the power. So the experiment begins after a power failure, on the files that it has left in the simulation.
 */
export function plansFor(symptom: Symptom, lives: readonly Life[], faults: readonly FaultEvent[]): readonly Plan[] {
	const last = symptom.kind === 'answer' ? symptom.lastLife : symptom.firstLife;
	const damaged = lives.flatMap((life, index) => {
		const before = lives[index - 1]?.end?.files;
		return index <= last && before !== undefined && before.hash !== life.files.hash ? [index] : [];
	});
	const firstSuspect = damaged.find((index) => index > symptom.firstLife);
	const beginnings = new Set([damaged.at(-1) ?? 0, ...(firstSuspect === undefined ? [] : [firstSuspect])]);
	const plans = [false, true].flatMap((isAlternative) =>
		[...beginnings].map((first) => planFrom({ first, isAlternative }, symptom, lives, faults)),
	);
	return [...new Map(plans.map((plan) => [JSON.stringify([plan.files.hash, plan.steps]), plan])).values()];
}

/** @param first the index of the life with which the plan begins */
function planFrom(
	{ first, isAlternative }: { readonly first: number; readonly isAlternative: boolean },
	symptom: Symptom,
	lives: readonly Life[],
	faults: readonly FaultEvent[],
): Plan {
	const repeated = lives.slice(first, symptom.lastLife + 1);
	const { files, events } = lives[first]!;
	const given = repeated.flatMap((life, index) => stepsOf(life, first + index, symptom, isAlternative));
	assertRepeatable(repeated, given);
	const before = lives[first - 1]?.end;
	const damage = before && { fault: damageAt(before.time, faults), before: before.files };
	const injections = given.filter(isInjection).map(describeFault);
	const hasRestart = given.some((step) => step.do === 'kill' || step.do === 'terminate');
	const isRace = damage === undefined && injections.length === 0 && !hasRestart;
	const steps = isRace ? withOverlap(given) : given;
	const cause = injections.at(-1) ?? (given.some((step) => step.do === 'kill') ? 'a kill' : 'a restart');
	const circumstances = damage
		? `when it starts on the files that the simulated ${damage.fault} left`
		: isRace
			? 'when the requests overlap'
			: `after ${cause}`;
	const controls = {
		...(damage && { files: `on the files before the ${damage.fault}` }),
		...(injections.length > 0 && symptom.kind !== 'answer' && { calls: 'without the fault at that call' }),
		...((injections.length > 0 || hasRestart) && { faults: damage ? 'without the later faults' : 'without faults' }),
		...(isRace && { overlap: 'with one request at a time' }),
	};
	const omitted = omittedFaults(faults, first === 0 ? Number.NEGATIVE_INFINITY : events[0]!.time, repeated.at(-1)!);
	const bug = `the program ${describeSymptom(symptom)} ${circumstances}`;
	return { launch: repeated.at(-1)!.launch, files, ...(damage && { damage }), steps, bug, controls, omitted };
}

function assertRepeatable(lives: readonly Life[], steps: readonly Step[]): void {
	if (new Set(lives.map(({ launch }) => JSON.stringify([launch.args, launch.env]))).size > 1)
		throw new CannotTry('the run starts more than one build of the program');
	if (steps.length > stepsMax) throw new CannotTry('the run has too many requests. Shrink it first');
	const sends = (start: string): boolean => steps.some((step) => step.do === 'send' && step.text.startsWith(start));
	if (sends('\x16\x03') || sends('PRI * HTTP/2'))
		throw new CannotTry('the clients use TLS or HTTP/2, whose bytes cannot be sent a second time');
}

function damageAt(time: number, faults: readonly FaultEvent[]): 'power failure' | 'disk fault' {
	const cutsPower = ({ type, fault, time: at }: FaultEvent): boolean =>
		type === 'inject' && fault.kind === 'crash' && at === time;
	return faults.some(cutsPower) ? 'power failure' : 'disk fault';
}

/** Marks the first request that another one overlaps. */
function withOverlap(steps: readonly Step[]): readonly Step[] {
	let pending: { readonly index: number; readonly connection: number } | undefined;
	for (const [index, step] of steps.entries()) {
		if (step.do === 'send' && pending !== undefined && pending.connection !== step.connection)
			return steps.toSpliced(pending.index, 0, { do: 'overlap' });
		if (step.do === 'send') pending ??= { index, connection: step.connection };
		else if ('connection' in step && step.connection === pending?.connection) pending = undefined;
	}
	throw new CannotTry('the anomaly needs no kill, failed call or overlap of requests, so there is no control');
}

function describeFault({ error, description }: Extract<Step, { readonly syscall: string }>): string {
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
function omittedFaults(faults: readonly FaultEvent[], from: number, last: Life): readonly string[] {
	const healedBefore = new Set(faults.filter(({ type, time }) => type === 'heal' && time <= from).map(({ id }) => id));
	const until = last.end?.time ?? Number.POSITIVE_INFINITY;
	const active = faults.filter(({ type, id, time }) => type === 'inject' && time <= until && !healedBefore.has(id));
	const names = active.flatMap(({ fault }) => {
		if (fault.kind === 'syscall-error') return fault.error === 'short-write' ? [fault.error] : [];
		const isOmitted = ['clock', 'connection'].includes(familyOf(fault.kind)) || fault.kind === 'new-address';
		return isOmitted ? [fault.kind] : [];
	});
	return [...new Set(names)];
}

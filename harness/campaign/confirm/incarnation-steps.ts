import { truncate, unmask } from '../../model/index.ts';
import { type Aim, type AimOptions, aimAt } from './aim.ts';
import { type Incarnation, type IncarnationEvent, isFailedCall } from './incarnations.ts';
import type { ExitStep, ReproStep } from './step.ts';
import type { Symptom } from './symptom.ts';

/** A kill this soon after a change of a file has interrupted some work. In nanoseconds. */
const interruptionNanos = 20e6;
/** Shorter pauses are left out, unless the program works or is killed in them. */
const pauseNanosMin = 500e6;
const pauseSecondsMax = 3;
const errorWords = /error|exception|panic|fatal|fail|unable|cannot|can't|corrupt|invalid|bad /i;

/**
 * The steps that repeat an incarnation on Linux. They end with the symptom, if it shows in this incarnation.
 *
 * @param index the position of the incarnation in its run
 * @param isAlternative see `AimOptions`
 */
export function stepsOf(
	incarnation: Incarnation,
	index: number,
	symptom: Symptom,
	isAlternative: boolean,
): readonly ReproStep[] {
	const proof = symptom.kind === 'answer' ? symptom.proof : new Set<IncarnationEvent>();
	const isLast = symptom.kind === 'answer' && index === symptom.lastIncarnation;
	const lastCall = isLast ? undefined : interruptedCall(incarnation);
	const lastEvent = isLast ? incarnation.events.findLastIndex((event) => proof.has(event)) : lastCall;
	const events = incarnation.events.slice(0, lastEvent === undefined ? undefined : lastEvent + 1);
	const aims = aimsIn(events, lastCall, { workingFolder: incarnation.launch.workingFolder, isAlternative });
	const steps = withPauses(events, (event, at) => {
		const injections = aims.filter(({ anchor }) => anchor === at).map(({ injection }) => injection);
		const own = stepsFor(event, proof.has(event));
		if (aims.some(({ target, injection }) => target === at && injection.do === 'fail')) return [{ do: 'await_fault' }];
		return event.kind === 'start' ? [...own, ...injections] : [...injections, ...own];
	});
	if (isLast) return steps;
	const isProof = symptom.kind !== 'answer' && index >= symptom.firstIncarnation;
	return [...steps, ...endOf(incarnation, events, isProof)];
}

/** The index of the last call that has left a trace, if the program was killed in the middle of its work. */
function interruptedCall({ events, end }: Incarnation): number | undefined {
	if (end === undefined || end.exitCode !== undefined) return undefined;
	const index = events.findLastIndex(
		(event) => event.kind === 'call' && !['read', 'open'].includes(event.call) && !isFailedCall(event),
	);
	const call = events[index];
	if (call?.kind !== 'call') return undefined;
	const isUnfinished = call.syncs === true && call.result().nanos === undefined;
	return isUnfinished || end.time - call.time <= (call.call === 'answer' ? 0 : interruptionNanos) ? index : undefined;
}

/** One strace runs at a time, so each fault needs an idle moment after the previous one. */
function aimsIn(
	events: readonly IncarnationEvent[],
	kill: number | undefined,
	options: Pick<AimOptions, 'workingFolder' | 'isAlternative'>,
): readonly Aim[] {
	const aims: Aim[] = [];
	for (const [target, event] of events.entries()) {
		const effect = target === kill ? 'kill_after' : isFailedCall(event) ? 'fail' : undefined;
		const from = (aims.at(-1)?.target ?? -1) + 1;
		const aim = effect && aimAt(events, { ...options, effect, from, target });
		if (aim !== undefined) aims.push(aim);
	}
	return aims;
}

function stepsFor(event: IncarnationEvent, isProof: boolean): readonly ReproStep[] {
	switch (event.kind) {
		case 'start':
			return [{ do: 'start' }];
		case 'stop':
			return [{ do: 'terminate' }];
		case 'request': {
			const { connection, text } = event;
			const silence: ReproStep = { do: 'expect', connection, text: '', isProof };
			return [{ do: 'send', connection, text }, ...(isProof ? [silence] : [])];
		}
		case 'answer':
			return [{ do: 'expect', connection: event.connection, text: event.text, isProof }];
		case 'close':
			return [{ do: 'close', connection: event.connection }];
		case 'call':
			return [];
	}
}

/** Keeps the pauses in which timers may fire. */
function withPauses(
	events: readonly IncarnationEvent[],
	stepsAt: (event: IncarnationEvent, index: number) => readonly ReproStep[],
): ReproStep[] {
	let since = events[0]!.time;
	let hasWorked = false;
	return events.flatMap((event, index) => {
		if (event.kind === 'call') hasWorked ||= event.call !== 'answer' && event.time > since;
		if (event.kind === 'call' || event.kind === 'close') return stepsAt(event, index);
		// The times of the first start are not comparable with later ones.
		const nanos = since < 0 && event.time >= 0 ? 0 : event.time - since;
		const pause = event.kind !== 'answer' && (hasWorked || nanos >= pauseNanosMin) ? sleep(nanos) : [];
		since = event.time;
		hasWorked = false;
		return [...pause, ...stepsAt(event, index)];
	});
}

function endOf({ end, log }: Incarnation, events: readonly IncarnationEvent[], isProof: boolean): readonly ReproStep[] {
	const last = events.findLast(({ kind }) => kind !== 'close')!;
	const nanos = (end?.time ?? last.time) - last.time;
	if (end?.exitCode === undefined) return [...(last.time < 0 ? [] : sleep(nanos)), { do: 'kill' }];
	const isAsked = events.some(({ kind }) => kind === 'stop');
	const seconds = Math.min(10, Math.ceil(nanos / 1e9) + (isAsked ? 10 : 1));
	const exit: ExitStep = {
		do: 'expect_exit',
		code: end.exitCode,
		message: isProof ? messageIn(log) : '',
		seconds,
		isProof,
	};
	return [exit];
}

function messageIn(log: readonly string[]): string {
	const lines = log.map((line) => line.trim()).filter((line) => line !== '');
	const line = lines.findLast((one) => errorWords.test(one)) ?? lines.at(-1) ?? '';
	// Logs begin with the date, and the names of days and months are no numbers.
	const message = line.replace(/^.{0,40}\d\d:\d\d:\d\d\S*\s*/, '');
	// The script looks for this text in the real log. So it ends before a secret that is cut or encoded, and has no mask.
	const shown = String(unmask(truncate(message, 200)));
	let length = 0;
	while (length < message.length && message[length] === shown[length]) length++;
	return message.slice(0, length);
}

function sleep(nanos: number): readonly ReproStep[] {
	const seconds = Math.min(pauseSecondsMax, Math.round(nanos / 1e7) / 100);
	return seconds > 0 ? [{ do: 'sleep', seconds }] : [];
}

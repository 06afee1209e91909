import type { FaultEvent, GeneratorEvent, NodeId, PowerOutcome } from '../../model/index.ts';
import type { CrashState } from '../../runtimes/fault-point-observer.ts';
import type { WorkState } from './steps/work.ts';

/**
 * A crash of the only node of a recorded run with `steps`. A run from it differs from the whole run in two ways: all files of the state
 * are durable, even after a kill, and `/tmp`, `/run` and `/dev/shm` are empty.
 */
export interface RecordedCrash {
	readonly moment: VisitMoment;
	readonly effect: 'kill' | PowerOutcome;
	/** The disk that the crash leaves. */
	readonly state: CrashState;
}

/** The moment of a visit in a recording run. It is small, and can be used once the recording run has ended. */
export interface VisitMoment {
	/** Nanoseconds since the start of the run; negative before it. */
	readonly time: number;
	readonly recording: CrashRecording;
	/** The number of visits so far, including this one. */
	readonly visits: number;
	/** The number of events so far. */
	readonly events: number;
	readonly work: WorkState;
}

/** What all moments of a recording run share. */
export interface CrashRecording {
	readonly nodes: readonly NodeId[];
	readonly events: readonly GeneratorEvent[];
	/** For each invocation, by its index in `events`: the number of the visit that sent the last part of its answer. */
	readonly answers: Map<number, number>;
	faults: readonly FaultEvent[];
	/** The duration of the first start. */
	startNanos: number;
}

/** What a run would have recorded if its node had crashed at a moment. */
export interface HistoryUntil {
	/** The events before the crash, including those of the nemesis. */
	readonly events: readonly GeneratorEvent[];
	/** The completions of the operations that were pending. */
	readonly completions: readonly GeneratorEvent[];
	readonly faults: readonly FaultEvent[];
	/** When the node starts again, in nanoseconds since the start of the run. */
	readonly restartedAt: number;
}

const downNanos = 50e6;

/** An operation whose whole answer had been sent keeps its result. Other pending operations end in `info`. */
export function historyUntil(moment: VisitMoment, effect: 'kill' | PowerOutcome): HistoryUntil {
	const { recording, visits } = moment;
	const time = Math.max(0, moment.time);
	const events = recording.events.slice(0, moment.events);
	const pending = new Map<GeneratorEvent['process'], number>();
	for (const [index, { process, type }] of events.entries()) {
		if (type === 'invoke' && process !== 'nemesis') pending.set(process, index);
		else pending.delete(process);
	}
	const completions = [...pending].map(([process, index]): GeneratorEvent => {
		const isAnswered = (recording.answers.get(index) ?? Number.POSITIVE_INFINITY) <= visits;
		const completion = recording.events.find((event, later) => later > index && event.process === process);
		if (isAnswered && completion !== undefined) return { ...completion, time };
		return { ...events[index]!, time, type: 'info', outcome: 'unavailable', error: 'no answer before the restart' };
	});
	const restartedAt = time + downNanos;
	return { events, completions, faults: faultsUntil(moment, effect, restartedAt), restartedAt };
}

/** The crash also ends a stop that was under way. */
function faultsUntil(
	{ recording, time }: VisitMoment,
	effect: 'kill' | PowerOutcome,
	restartedAt: number,
): FaultEvent[] {
	const before = recording.faults.filter((event) => event.time <= time);
	const power = effect !== 'kill' && { unsynced: 'lost' as const, outcome: effect };
	const fault = { kind: 'crash' as const, nodes: recording.nodes, ...power };
	const crash: FaultEvent = { time: Math.max(0, time), type: 'inject', id: before.length, nemesis: 'crash', fault };
	const active = [...before, crash].filter(
		({ id }) => !before.some((event) => event.type === 'heal' && event.id === id),
	);
	return [...before, crash, ...active.map((event) => ({ ...event, type: 'heal' as const, time: restartedAt }))];
}

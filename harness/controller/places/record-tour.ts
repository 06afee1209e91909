import type { FaultEvent, GeneratorEvent, RunRecord } from '../../model/index.ts';
import type { PlaceVisit } from '../../runtimes/place-observer.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { type RunEnvironment, runPrepared } from '../run-test.ts';
import type { Work, WorkState } from '../steps/work.ts';

/** The moment of a visit in a recorded tour. It is small, and `recoverFrom` can use it once the tour has ended. */
export interface Moment {
	/** Nanoseconds since the start of the run; negative before it. */
	readonly time: number;
	readonly recording: TourRecording;
	/** The number of visits so far, including this one. */
	readonly visits: number;
	/** The number of events so far. */
	readonly events: number;
	readonly work: WorkState;
}

/** What all moments of a tour share. */
export interface TourRecording {
	readonly test: PreparedTest;
	readonly events: readonly GeneratorEvent[];
	/** For each invocation, by its index in `events`: the number of the visit that sent the last part of its answer. */
	readonly answers: Map<number, number>;
	faults: readonly FaultEvent[];
	/** The duration of the first start. */
	startNanos: number;
}

/**
 * Runs a test with `steps`, and shows each visit of a place with its moment. `visit` may use the functions of the
 * visit only while it is called.
 */
export function recordTour(
	test: PreparedTest,
	environment: RunEnvironment,
	visit: (visit: PlaceVisit, moment: Moment) => void,
): Promise<RunRecord> {
	let work: Work;
	let recording: TourRecording;
	let visits = 0;
	let hasEnded = (): boolean => false;
	return runPrepared(test, {
		...environment,
		onPlanned({ tour }) {
			if (tour === undefined) throw new Error('Expected a test with `steps` and without a scenario');
			work = tour.work;
			hasEnded = () => tour.isComplete;
			recording = { test, events: work.events, answers: new Map(), faults: [], startNanos: 0 };
		},
		onDeployed(cluster, recorded) {
			recording.faults = recorded.faults;
			recording.startNanos = cluster.startNanos;
			environment.onDeployed?.(cluster, recorded);
		},
		placeObserver: {
			visit(seen) {
				// No fault can strike during the checks that follow the tour.
				if (hasEnded()) return;
				const { events } = work;
				visits++;
				if (seen.client !== undefined) {
					const process = Number(seen.client.slice(1));
					const last = events.findLastIndex((event) => event.process === process);
					if (events[last]?.type === 'invoke') recording.answers.set(last, visits);
				}
				visit(seen, { time: seen.time, recording, visits, events: events.length, work: work.state });
			},
		},
	});
}

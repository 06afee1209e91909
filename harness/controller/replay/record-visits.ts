import { nodesOf, type RunRecord, type TestOptions } from '../../model/index.ts';
import type { FaultPointVisit } from '../../runtimes/fault-point-observer.ts';
import type { CrashRecording, VisitMoment } from '../plan/recorded-crash.ts';
import type { Work } from '../plan/steps/work.ts';
import { type RunEnvironment, runTest } from '../run-test.ts';

/**
 * Runs a test with `steps`, and shows each visit of a fault point with its moment. `visit` may use the functions of the
 * visit only while it is called.
 */
export function recordVisits(
	options: TestOptions,
	environment: RunEnvironment,
	visit: (visit: FaultPointVisit, moment: VisitMoment) => void,
): Promise<RunRecord> {
	let work: Work;
	let recording: CrashRecording;
	let visits = 0;
	let hasEnded = (): boolean => false;
	return runTest(options, {
		...environment,
		onPlanned({ recordingRun }) {
			if (recordingRun === undefined) throw new Error('Expected a test with `steps` and without a scenario');
			work = recordingRun.work;
			hasEnded = () => recordingRun.hasEnded;
			recording = { nodes: nodesOf(options), events: work.events, answers: new Map(), faults: [], startNanos: 0 };
		},
		onDeployed(cluster, recorded) {
			recording.faults = recorded.faults;
			recording.startNanos = cluster.startNanos;
			environment.onDeployed?.(cluster, recorded);
		},
		faultPointObserver: {
			visit(seen) {
				// No fault can be injected during the checks that follow the recording run.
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

import { AssertionLog } from '../../model/assertions/assertion-log.ts';
import { type FaultEvent, type GeneratorEvent, History, mapServers, type PowerOutcome } from '../../model/index.ts';
import type { CrashState } from '../../runtimes/place-observer.ts';
import { driveTest } from '../drive/drive-test.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { TestPlan } from '../prepare/test-plan.ts';
import { deploy, type RunEnvironment } from '../run-test.ts';
import { Tour } from '../steps/tour.ts';
import { Work } from '../steps/work.ts';
import { type HistoryUntil, historyUntil } from './history-until.ts';
import type { Moment } from './record-tour.ts';
import { quickBusyMsMax, quickStartLimit, type Sign, type Suspicion, signOfEnd, suspicionOf } from './suspicion.ts';

/** A crash of the only node of a recorded tour. */
export interface RecordedCrash {
	readonly moment: Moment;
	readonly effect: 'kill' | PowerOutcome;
	/** The disk that the crash leaves. */
	readonly state: CrashState;
}

/**
 * Starts one node on the disk that a crash leaves, checks its recovery as a run with `--steps` does, and judges the
 * history up to the crash together with the new operations. Returns undefined if nothing is wrong. A failure of the
 * program is a suspicion, not an error.
 *
 * It differs from a whole run in two ways: all files of the state are durable, even after a kill, and `/tmp`, `/run`
 * and `/dev/shm` are empty. `environment.placeObserver` counts occurrences from the start on this disk.
 */
export async function recoverFrom(crash: RecordedCrash, environment: RunEnvironment): Promise<Suspicion | undefined> {
	const { test } = crash.moment.recording;
	if (test.nodes.length !== 1) throw new Error(`Expected a tour of one node, got ${test.nodes.length}`);
	const past = historyUntil(crash.moment, crash.effect);
	const recorded = { history: historyOf([...past.events, ...past.completions]), faults: [...past.faults] };
	return suspicionOf(test, recorded, () => runRecovery(crash, past, recorded, environment));
}

function historyOf(events: readonly GeneratorEvent[]): History {
	const history = new History();
	for (const event of events) {
		const { process } = event;
		if (process !== 'nemesis') history.append({ ...event, process });
	}
	return history;
}

/** Appends its operations and faults to `recorded`. See `signOfEnd`. */
async function runRecovery(
	{ moment, state }: RecordedCrash,
	past: HistoryUntil,
	recorded: { readonly history: History; readonly faults: FaultEvent[] },
	environment: RunEnvironment,
): Promise<Sign | undefined> {
	const { startNanos } = moment.recording;
	const test = withoutInspection(moment.recording.test);
	const { options } = test;
	const tour = new Tour(
		test,
		{
			work: new Work(moment.work, [...past.events]),
			completions: past.completions,
		},
		quickStartLimit(startNanos),
	);
	const firstProcess = firstUnusedProcess(recorded.history, options.concurrency);
	const plan: TestPlan = { nemeses: tour.nemeses, generator: tour, tour, firstProcess, triggers: [], waiting: [] };
	const cluster = await deploy(test, plan, environment, undefined, {
		assertions: new AssertionLog([], () => 0),
		crashState: state,
		recoveryBusyMsMax: quickBusyMsMax,
		resumesAt: { startNanos, time: past.restartedAt },
	});
	try {
		const driven = await driveTest(test, plan, cluster, {
			recordEvent: (event) => void recorded.history.append(event),
			recordFault(event) {
				if (event.type !== 'refused') recorded.faults.push({ ...event, id: event.id + past.faults.length });
			},
			signal: environment.signal,
			onDeployed: undefined,
		});
		return signOfEnd(tour, cluster, driven);
	} finally {
		await cluster.shutdown();
	}
}

/** Polls for a node's role cost CPU time, and no checker reads them. */
function withoutInspection(test: PreparedTest): PreparedTest {
	return { ...test, program: mapServers(test.program, ({ inspect: _, ...server }) => server) };
}

function firstUnusedProcess(history: History, concurrency: number): number {
	const highest = Array.from(history.columns.processes).reduce((a, b) => Math.max(a, b), -1);
	return (Math.floor(highest / concurrency) + 1) * concurrency;
}

import { nothing } from '../../generator/index.ts';
import { contactsOf, type Generator, type History, type Nemesis, programTraitsOf } from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { FaultTrigger } from '../prepare/schedule/plan-schedule.ts';
import { minority, QuorumWait } from './heal-quorum.ts';
import { idleCrashesOf } from './idle-crashes.ts';
import { LongPace } from './pace/long-pace.ts';
import type { Pace } from './pace/pace.ts';
import { ProgressPace } from './pace/progress-pace.ts';
import { RemainingOperations } from './remaining-operations.ts';
import { scenarioGenerator, scenarioNemeses, triggeredFaultsOfScenario } from './scenario/scenario-generator.ts';
import { unusedOperations } from './scenario/unused-operations.ts';
import type { Silence } from './silence.ts';
import { RecordingRun } from './steps/recording-run.ts';
import type { Patience } from './steps/step.ts';
import { testGenerator } from './test-generator.ts';
import { TriggeredFaults } from './triggered-faults.ts';

export interface TestPlan {
	readonly nemeses: readonly Nemesis[];
	readonly generator: Generator;
	/** Faults that start at an event instead of a time. */
	readonly triggers: readonly FaultTrigger[];
	/** Faults that wait for a fault point. */
	readonly triggeredFaults?: TriggeredFaults;
	/**
	 * The nemeses whose faults wait for the system: kills wait until it has recovered, and pauses and partitions last
	 * until a failover.
	 */
	readonly waiting: readonly Nemesis[];
	/** Set in a run with `--pace progress`. It must hear all events. */
	readonly pace?: Pace | undefined;
	/** Set in a run with `--heal quorum`. It must hear all events. */
	readonly quorum?: QuorumWait | undefined;
	/** The generator, in a run with `--steps`. */
	readonly recordingRun?: RecordingRun;
	/** The operations of the workload that the run has not reached. Call it after the run, with its history. */
	remainingOperations?(history: History): Generator;
	/** Part of the generator, in a quiet run with final checks. */
	readonly silence?: Silence | undefined;
	/** The number of the first client process, a multiple of the concurrency. Default: 0. */
	readonly firstProcess?: number;
	/** Whether the clients stop as soon as the last fault is healed. There are no final operations and checks then. */
	readonly endsWhenHealed?: boolean;
}

function planRecordingRun(test: PreparedTest, patience: Patience | undefined): TestPlan {
	const { nemeses, schedule: planned } = test;
	const recordingRun = new RecordingRun(test, undefined, patience);
	const all = [...nemeses, ...(planned?.nemeses ?? []), ...recordingRun.nemeses];
	return {
		nemeses: all,
		generator: recordingRun,
		recordingRun,
		remainingOperations: () => recordingRun.work.state.generator ?? nothing,
		triggers: [],
		triggeredFaults: new TriggeredFaults(planned?.triggeredFaults),
		waiting: [],
	};
}

interface PlanOptions {
	/** The operations of the nemesis; by default drawn from the seed. */
	readonly schedule: Generator | undefined;
	readonly patience: Patience | undefined;
	/** Runs after the recovery time, before the final operations. */
	readonly beforeFinal: Generator | undefined;
	/** See `RunSpec`. */
	readonly furtherLoadMs?: number | undefined;
}

/** Creates the operations and faults of a run, from its scenario or from its workload and nemeses. */
export function planTest(
	test: PreparedTest,
	{ schedule, patience, beforeFinal, furtherLoadMs = 0 }: PlanOptions,
): TestPlan {
	const { options, workload, nemeses, program, schedule: planned } = test;
	const { scenario, recoveryMs } = options;
	if (scenario !== undefined) {
		return {
			nemeses: scenarioNemeses(scenario),
			generator: scenarioGenerator(scenario, recoveryMs, workload.objects, beforeFinal),
			remainingOperations(history) {
				const events = [...history.events()];
				return unusedOperations(workload.operations(options, events), events);
			},
			triggers: [],
			triggeredFaults: new TriggeredFaults(triggeredFaultsOfScenario(scenario)),
			waiting: [],
		};
	}
	if (options.steps !== undefined) return planRecordingRun(test, patience);
	const chosen = [...nemeses, ...(planned?.nemeses ?? [])];
	// A program written against `NodeContext` starts at once. A given schedule has its own times. Only clients see a recovery.
	const areWaiting = !programTraitsOf(program).startsAtOnce && schedule === undefined && !workload.hasNoClients;
	const ChosenPace = options.pace === 'long' ? LongPace : ProgressPace;
	const pace = options.pace && new ChosenPace(options, test.system, workload, contactsOf(program, test.nodes));
	pace?.prolong(furtherLoadMs);
	const prolonged = { ...options, recoveryMs: recoveryMs + furtherLoadMs };
	const quorum = options.heal && new QuorumWait(options.recoveryMs);
	const remaining = new RemainingOperations();
	const parts = { nemeses, planned, given: schedule, beforeFinal, pace, quorum, remaining };
	return {
		nemeses: [...chosen, ...(quorum ? [minority(test)] : []), ...idleCrashesOf(workload, chosen)],
		generator: testGenerator(prolonged, workload, parts),
		remainingOperations: () => remaining.generator,
		pace,
		quorum,
		triggers: planned?.triggers ?? [],
		triggeredFaults: new TriggeredFaults(planned?.triggeredFaults),
		waiting: areWaiting && options.pace !== 'long' ? nemeses : [],
	};
}

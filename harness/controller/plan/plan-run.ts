/** Turns the plain data of a spec into the generators, nemeses and settings of one run. */

import { clients, nothing, phases, timetable } from '../../generator/index.ts';
import { scripted } from '../../generator/scripted.ts';
import {
	changeOf,
	type Fault,
	type FaultEvent,
	type FaultName,
	faultTraits,
	finalChecksOf,
	type Generator,
	type HistoryEvent,
	isAimed,
	mapServers,
	type Nemesis,
	namesOfFault,
	traitsOf,
} from '../../model/index.ts';
import type { SimulationSettings } from '../../runtimes/deployment.ts';
import type { DiskObserver, ObservedCrash } from '../../runtimes/disk-observer.ts';
import type { DiskChange, LaterCrash } from '../../runtimes/run-change.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { isQuiet } from '../prepare/recovery-limit.ts';
import { FinalPhaseMark } from './final-phase.ts';
import { idleKill, idlePowerFailure } from './idle-crashes.ts';
import { historyUntil, type RecordedCrash } from './recorded-crash.ts';
import { replayScript } from './replay-script.ts';
import type { RunSpec } from './run-spec.ts';
import { Silence } from './silence.ts';
import { RecordingRun } from './steps/recording-run.ts';
import type { Patience } from './steps/step.ts';
import { Work } from './steps/work.ts';
import { preparationPhase } from './test-generator.ts';
import { planTest, type TestPlan } from './test-plan.ts';
import { TriggeredFaults } from './triggered-faults.ts';

/** A plan is mutable, and serves one run. */
export interface RunPlan extends TestPlan {
	readonly test: PreparedTest;
	/** What the spec changes in the simulation. */
	readonly settings?: SimulationSettings;
	/** The events of the run that this one continues. */
	readonly past?: { readonly history: readonly Omit<HistoryEvent, 'index'>[]; readonly faults: readonly FaultEvent[] };
	/** Part of the generator, in a system with final checks. */
	readonly finalPhase?: FinalPhaseMark | undefined;
	/** See `RecordedRun`. */
	postponedCrashAt?(): number | undefined;
}

export function planRun(spec: RunSpec, test: PreparedTest, patience: Patience | undefined): RunPlan {
	const whole = planOperations(spec, test, patience);
	if (spec.faultsEndAt !== undefined) whole.pace?.endFaultsAt(spec.faultsEndAt);
	if (spec.keepsRate) whole.pace?.keepRate();
	const milder = spec.without === undefined ? whole : withoutFaults(whole, spec.without);
	const plan = withChange(spec.restartsOnly ? withRestartsOnly(milder) : milder, spec.change);
	return spec.openLoop === undefined ? plan : { ...plan, endsWhenHealed: true };
}

function planOperations(spec: RunSpec, test: PreparedTest, patience: Patience | undefined): RunPlan {
	if (spec.from !== undefined) return planRecovery(spec.from, test, patience);
	if (spec.controlOf !== undefined) return planOnly(test.workload.controlRun?.(spec.controlOf) ?? nothing, test);
	if (spec.replay !== undefined) return planOnly(scripted(replayScript(spec.replay, test.workload.objects)), test);
	if (spec.learnsWith !== undefined) return planLearning(spec, test);
	const schedule = spec.timetable && timetable(spec.timetable);
	// Stalls would distort the figures of a benchmark.
	const settings = schedule && { settings: { withoutStalls: true } };
	const silence = silenceOf(spec, test);
	const finalPhase = test.system.finalChecks && new FinalPhaseMark();
	const beforeFinal = finalPhase && phases(silence?.generator ?? nothing, finalPhase);
	return {
		test,
		...planTest(test, { schedule, patience, beforeFinal, furtherLoadMs: spec.furtherLoadMs }),
		silence,
		finalPhase,
		...settings,
	};
}

function planOnly(operations: Generator, test: PreparedTest): RunPlan {
	return { test, nemeses: [], generator: clients(operations), triggers: [], waiting: [] };
}

function planLearning({ learnsWith: crashes = [], learningTask }: RunSpec, test: PreparedTest): RunPlan {
	const { preparation } = test.workload;
	if (preparation?.separate === undefined) throw new Error(`Expected \`${test.workload.name}\` to learn separately`);
	const nemeses = [idleKill, idlePowerFailure].filter(({ name }) => crashes.includes(name));
	const operations = () => preparation.separate!.operations(learningTask);
	const generator = preparationPhase(test.options, { ...preparation, operations }, nemeses);
	return { test, nemeses, generator, triggers: [], waiting: [] };
}

/** Only a repeated run can tell whether unfinished work needed more time, or a request. */
function silenceOf({ furtherSilenceMs = 0 }: RunSpec, { options, system }: PreparedTest): Silence | undefined {
	const checksProgress = finalChecksOf(system).some(({ kind }) => kind !== 'always');
	const isWatched = isQuiet(options) && checksProgress && traitsOf(options.runtime).deterministic;
	return isWatched ? new Silence(furtherSilenceMs) : undefined;
}

/** Starts the only node on the disk that a crash has left, and continues as a run with `steps` does after that crash. */
function planRecovery(crash: RecordedCrash, given: PreparedTest, patience: Patience | undefined): RunPlan {
	if (given.nodes.length !== 1) throw new Error(`Expected a crash of the only node, got ${given.nodes.length} nodes`);
	// Polls for a node's role cost CPU time, and no checker reads them.
	const test = { ...given, program: mapServers(given.program, ({ inspect: _, ...server }) => server) };
	const { moment, state } = crash;
	const { events, completions, faults, restartedAt } = historyUntil(moment, crash.effect);
	const recordingRun = new RecordingRun(test, { work: new Work(moment.work, [...events]), completions }, patience);
	const history = [...events, ...completions].flatMap(({ process, ...event }) =>
		process === 'nemesis' ? [] : { ...event, process },
	);
	const { concurrency } = test.options;
	const lastProcess = history.reduce((highest, { process }) => Math.max(highest, process), -1);
	return {
		test,
		nemeses: recordingRun.nemeses,
		generator: recordingRun,
		recordingRun,
		triggers: [],
		waiting: [],
		past: { history, faults },
		firstProcess: (Math.floor(lastProcess / concurrency) + 1) * concurrency,
		settings: { crashState: state, resumesAt: { startNanos: moment.recording.startNanos, time: restartedAt } },
	};
}

/** A fault that changes nothing. It takes the turn of one that is left out, so that the later faults keep their times. */
const noFault: Fault = { kind: 'burst', factor: 1 };

function withoutFaults(plan: RunPlan, names: readonly FaultName[]): RunPlan {
	const { test, triggeredFaults } = plan;
	const mayKill = test.promise.has('crash') && !names.includes('crash');
	const milder = (fault: Fault): Fault => {
		if (!namesOfFault(fault).some((name) => names.includes(name))) return fault;
		const restarts = ['at-once', 'at-healing'].includes(faultTraits[fault.kind].restart);
		if (!mayKill || !restarts || !('nodes' in fault)) return noFault;
		return { kind: 'crash', nodes: fault.nodes, ...(isAimed(fault) && { at: fault.at }) };
	};
	const milderTriggeredFault = (given: Fault | undefined) => {
		const fault = given && milder(given);
		return fault !== undefined && isAimed(fault) ? fault : undefined;
	};
	const milderNemesis = (nemesis: Nemesis): Nemesis => ({
		...nemesis,
		choose(view) {
			const fault = nemesis.choose(view);
			return fault && milder(fault);
		},
		...(nemesis.waitForCall && {
			waitForCall(view, noveltyOf) {
				const choose = nemesis.waitForCall!(view, noveltyOf);
				return (call) => milderTriggeredFault(choose(call));
			},
		}),
	});
	const planned = (triggeredFaults?.planned ?? []).flatMap((triggered) => {
		const fault = milderTriggeredFault(triggered.fault);
		return fault === undefined ? [] : { ...triggered, fault };
	});
	return {
		...plan,
		test: { ...test, options: { ...test.options, idleNemeses: 'allowed' } },
		nemeses: plan.nemeses.map(milderNemesis),
		triggeredFaults: new TriggeredFaults(planned),
	};
}

function withRestartsOnly(plan: RunPlan): RunPlan {
	const nemeses = plan.nemeses.map(
		(nemesis): Nemesis => ({
			...nemesis,
			kinds: nemesis.kinds.map((kind) => (kind === 'action' ? 'stop' : kind)),
			choose(view) {
				const fault = nemesis.choose(view);
				return fault !== undefined && changeOf(fault) !== undefined && 'nodes' in fault
					? { kind: 'stop', nodes: fault.nodes }
					: fault;
			},
		}),
	);
	return { ...plan, nemeses, test: { ...plan.test, options: { ...plan.test.options, idleNemeses: 'allowed' } } };
}

function withChange(plan: RunPlan, change: RunSpec['change']): RunPlan {
	const changed = (settings: SimulationSettings): RunPlan => ({ ...plan, settings: { ...plan.settings, ...settings } });
	switch (change?.kind) {
		case undefined:
			return plan;
		case 'stalls': {
			const { count, extraNanos } = change;
			return changed({
				changeStall: (index, nanos) => (index >= count ? 0 : nanos + (index === count - 1 ? extraNanos : 0)),
			});
		}
		case 'disks':
			return changed({ diskObserver: replacingDisks(change) });
		case 'later-crash': {
			const { diskObserver, postponedCrashAt } = postponingCrash(change);
			return { ...changed({ diskObserver }), postponedCrashAt };
		}
	}
}

function replacingDisks({ disks }: DiskChange): DiskObserver {
	const last = Math.max(...disks.map(({ crash }) => crash));
	let count = 0;
	return {
		crashed(observed) {
			const index = count++;
			return disks.find(({ crash }) => crash === index)?.records ?? (index > last ? withoutLoss(observed) : undefined);
		},
	};
}

function postponingCrash({ crash }: LaterCrash): {
	diskObserver: DiskObserver;
	postponedCrashAt(): number | undefined;
} {
	const times: number[] = [];
	let isPostponed = false;
	return {
		diskObserver: {
			postponesCrash() {
				isPostponed ||= times.length === crash;
				return times.length === crash;
			},
			crashed: (observed) => (times.push(observed.time) > crash ? withoutLoss(observed) : undefined),
		},
		postponedCrashAt: () => (isPostponed ? times[crash] : undefined),
	};
}

function withoutLoss({ before, after }: ObservedCrash): ObservedCrash['before'] | undefined {
	return before === after ? undefined : before;
}

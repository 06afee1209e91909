import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { type FaultPeriod, periodsOf } from '../../explain/proof.ts';
import {
	type Confirmation,
	type Fault,
	isAimed,
	isPowerFailure,
	type Program,
	type Registry,
	type RunRecord,
	type RuntimeName,
	type ScenarioFault,
	type Signature,
	usualRecoveryMs,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import { createRuntime, processRuntime, simulation } from '../../runtimes/index.ts';
import { type Runtime, supportOf } from '../../runtimes/runtime.ts';
import { measureTime } from '../../runtimes/shared/host/cpu-time.ts';
import type { Candidate } from '../shrink/trials/candidate.ts';
import { candidateOf, repeat, reproductionRateOf } from '../shrink/trials/repeat.ts';
import { CannotTry } from './cannot-try.ts';

/** A confirmation has this many runs, unless it has already taken this long. */
const runsMax = 5;
const budgetMs = 60_000;

/**
 * Repeats the operations and faults of a simulated run with real processes, and counts the runs that have the same failure.
 *
 * @throws CannotTry if the host cannot run the program or inject one of the faults
 */
export async function confirmInProcesses(
	run: RunRecord,
	signature: Signature,
	{ registry, versions, signal }: Pick<RunEnvironment, 'registry' | 'versions'> & { readonly signal: AbortSignal },
): Promise<Confirmation> {
	const candidate = inRealTime(run, 'process', registry);
	const usedMs = measureTime();
	// The simulation has already waited until the deadline. Only a behavior to review may be the length of a wait.
	const patience = signature.behavior === undefined ? { workWaitMs: usualRecoveryMs } : undefined;
	const repetitions = await repeat(
		candidate,
		{ registry, versions, runtime: processRuntime, signal, patience },
		{ times: runsMax, signature, isEnough: () => usedMs() > budgetMs },
	);
	const { shown, runs } = reproductionRateOf(repetitions);
	const share = `${shown} of ${countOf(runs, 'run')} with real processes had this failure.`;
	const unknown = repetitions.filter(({ run, shows }) => !shows && run.verdict.valid === 'unknown').length;
	const undecided = unknown === 0 ? [] : [`The verdict of ${countOf(unknown, 'run')} was unknown.`];
	const text = [share, ...undecided, ...differencesOf(run)].join(' ');
	return { result: shown > 0 ? 'confirmed' : 'not-confirmed', text };
}

/**
 * Converts a simulated run to a scenario for another runtime. Its faults and operations keep their times, but the final operations may
 * come later. A fault that hit the leader hits the node that leads then.
 *
 * @throws CannotTry if that runtime cannot run the program or inject one of the faults
 */
export function inRealTime(run: RunRecord, name: RuntimeName, registry: Registry): Candidate {
	const { scenario, delays, branches, fileSystem, sectorSize, initialSync, steps, choosesSimulation, ...options } =
		candidateOf(run);
	const { program } = prepareTest(run.options, registry, simulation);
	const runtime = createRuntime({ ...options, runtime: name });
	const support = runtime.runs(program);
	if (!support.supported) throw new CannotTry(`the runtime \`${name}\` cannot run the program: ${support.reason}`);
	const periods = periodsOf(run.faults);
	for (const period of periods) {
		const obstacle = obstacleTo(period, runtime, program);
		if (obstacle !== undefined)
			throw new CannotTry(
				`the runtime \`${name}\` cannot inject the fault \`${period.inject.fault.kind}\`: ${obstacle}`,
			);
	}
	// A restart costs no virtual time, so a simulated run may leave none for it.
	const recoveryMs = Math.max(options.recoveryMs, periods.length === 0 ? 0 : usualRecoveryMs);
	return { ...options, runtime: name, recoveryMs, scenario: { ...scenario, faults: periods.map(timedFaultOf) } };
}

/** Sentences about the faults that `inRealTime` cannot repeat exactly. */
export function differencesOf({ faults }: RunRecord): readonly string[] {
	return faults.some(({ fault }) => isAimed(fault))
		? ['In real time, a crash at a fault point comes at the same time, but not at the same syscall.']
		: [];
}

function obstacleTo({ inject: { fault, time } }: FaultPeriod, runtime: Runtime, program: Program): string | undefined {
	if (time < 0) return 'it came during the first start';
	if (isOnlySimulated(fault))
		return 'only the simulation can freeze a kernel, reject packets, or choose the build and the process ids of a start';
	const cutsPower = isPowerFailure(fault);
	const support = cutsPower ? runtime.supportsPowerFailure(program) : supportOf(runtime, fault.kind, program);
	return support.supported ? undefined : support.reason;
}

function isOnlySimulated(fault: Fault): boolean {
	return 'freezesMachine' in fault || 'rejects' in fault || 'samePids' in fault || 'build' in fault;
}

function timedFaultOf({ inject: { fault, leader }, heal, from }: FaultPeriod): ScenarioFault {
	return {
		atMs: from / 1e6,
		...(heal && { untilMs: heal.time / 1e6 }),
		fault:
			fault.kind === 'crash'
				? { kind: 'crash', nodes: fault.nodes, ...(fault.unsynced && { unsynced: fault.unsynced }) }
				: fault,
		...(leader !== undefined && { leader }),
	};
}

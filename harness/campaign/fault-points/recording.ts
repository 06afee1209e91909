import { cached } from '../../controller/execute/environment.ts';
import type { VisitMoment } from '../../controller/plan/recorded-crash.ts';
import type { RunSpec } from '../../controller/plan/run-spec.ts';
import type { Patience } from '../../controller/plan/steps/step.ts';
import { prepareTest } from '../../controller/prepare/prepare-test.ts';
import { recordVisits } from '../../controller/replay/record-visits.ts';
import type { RunEnvironment } from '../../controller/run-test.ts';
import { externalNodesOf, infrastructureOf, type NodeId, type TestOptions } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { FaultPointVisit } from '../../runtimes/fault-point-observer.ts';
import { type Invalid, resultOfError, resultOfRun, type TrialResult } from './trial-result.ts';
import { type RecordedCall, recordCall, recordDetails } from './trials.ts';

/** A run without triggered faults, and the fault points that it reached. */
export interface Recording {
	readonly options: TestOptions;
	readonly result: TrialResult;
	/** The duration of the first start. */
	readonly startNanos: number;
	/** The number of calls at fault points. */
	readonly visits: number;
	/** Those that a fault may hit, in order of time. */
	readonly calls: readonly RecordedCall[];
	/** See `infrastructureOf`. */
	readonly infrastructure: readonly NodeId[];
}

/** After this number of calls at a fault point, ever fewer calls get details. */
const detailedCallsMax = 256;

/** Runs a test and records its calls. A run that cannot finish has the result `undecided`. */
export function record(options: TestOptions, environment: RunEnvironment): Promise<Recording> {
	// A call needs far less memory than an event of a history.
	return cached(recordOnce, { options }, environment, ({ calls }) => calls.length / 10);
}

async function recordOnce({ options }: RunSpec, environment: RunEnvironment): Promise<Recording> {
	const test = prepareTest(options, environment.registry, environment.runtime);
	const calls: RecordedCall[] = [];
	let visits = 0;
	const external = externalNodesOf(test.program);
	const visit = (one: FaultPointVisit, { work, time }: VisitMoment): void => {
		const index = visits++;
		if (external.includes(one.node)) return;
		// A bootstrap need not survive a fault.
		if (test.system.bootstrap !== undefined && time < 0 && one.faultPoint.phase !== 'first-start') return;
		// A fault during the preparation would distort the rules that it learns.
		const isPreparing = test.workload.preparation !== undefined && work.generator === undefined;
		if (!isPreparing || one.faultPoint.phase === 'first-start') calls.push(sampleCall(one, index));
	};
	let startNanos = 0;
	const onDeployed = (cluster: Cluster): void => {
		startNanos = cluster.startNanos;
	};
	const result = await recordVisits(options, { ...environment, onDeployed }, visit).then(resultOfRun, (error) =>
		resultOfError(error, environment),
	);
	// An observer copies stores to mapped files to the disk earlier, so an ordinary run may have another trace hash.
	return {
		options,
		result: result.kind === 'invalid' ? withoutHash(result) : result,
		startNanos,
		visits,
		calls,
		infrastructure: infrastructureOf(test.program),
	};
}

function withoutHash({ traceHash: _, ...result }: Invalid): Invalid {
	return result;
}

/** How long a trial waits for its node: ten times as long as the first start took, and at least 5 s. An ordinary run confirms a failure. */
export function patienceFor({ startNanos }: Recording): Patience {
	return { startWaitMs: Math.max(5_000, (10 * startNanos) / 1e6), failedStarts: 3, busyMsMax: 100 };
}

/** Each doubling of the calls adds at most `detailedMax` with details. Odd strides also meet calls that alternate between two stacks. */
export function sampleCall(
	visit: FaultPointVisit,
	index: number,
	detailedMax: number = detailedCallsMax,
): RecordedCall {
	const stride = 2 ** (32 - Math.clz32(Math.floor(visit.occurrence / detailedMax)) + 1) - 1;
	return visit.occurrence % stride === 0 ? recordDetails(visit, index) : recordCall(visit, index);
}

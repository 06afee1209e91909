import { type History, maskData, type RunRecord, traitsOf, UsageError } from '../../model/index.ts';
import { type RunEnvironment, runTest } from '../run-test.ts';
import { changesSince, describeChanges } from '../store/identity/changes.ts';
import { loadRun } from '../store/load-run.ts';

type Environment = Omit<RunEnvironment, 'out'>;

export interface Replay {
	readonly recorded: RunRecord;
	readonly replayed: RunRecord;
	/** Whether the trace hash and all events of the history are the same. */
	readonly identical: boolean;
	/** A description of the first difference. */
	readonly difference: string | null;
	/** Whether it differs although Faultline and the programs are the same builds. */
	readonly isUnexplained: boolean;
}

/** Replays the run in a folder. */
export function replay(directory: string, environment: Environment): Promise<Replay> {
	return replayRun(loadRun(directory), environment);
}

/** Replays a simulation and compares it with the recording. Throws a `UsageError` for a run of another runtime. */
export async function replayRun(recorded: RunRecord, environment: Environment): Promise<Replay> {
	const { runtime } = recorded.options;
	if (!traitsOf(runtime).deterministic) {
		const what = recorded.directory ?? 'this';
		throw new UsageError(`Only a simulation can be replayed exactly; ${what} is a run in \`${runtime}\``);
	}
	const replayed = await runTest(recorded.options, environment);
	const difference = compare(recorded, replayed);
	const reason = difference === null ? '' : await reasonOf(recorded, replayed, environment);
	const identical = difference === null;
	const isUnexplained = !identical && reason === '';
	return { recorded, replayed, identical, difference: difference && difference + reason, isUnexplained };
}

/** Describes the first difference between a recorded run and its finished replay. */
export function compare(recorded: RunRecord, replayed: RunRecord): string | null {
	const length = Math.max(recorded.history.length, replayed.history.length);
	const difference = compareHistories(recorded.history, replayed.history, length);
	if (difference !== null) return difference;
	const before = recorded.verdict.traceHash;
	const after = replayed.verdict.traceHash;
	return before === after ? null : `The trace hash was ${before}, but now is ${after}.`;
}

/** Describes the first difference among the first `length` events of two histories. */
export function compareHistories(recorded: History, replayed: History, length: number): string | null {
	for (let index = 0; index < length; index++) {
		const [before, after] = [recorded, replayed].map((history) =>
			index < history.length ? JSON.stringify(maskData(history.event(index))) : 'nothing',
		);
		if (before !== after) return `Event ${index} of the history was ${before}, but now is ${after}.`;
	}
	return null;
}

/** Why a run may differ from its recording: a different version of Faultline, a different build of the program, or another host. */
async function reasonOf(
	{ options, versions, build }: RunRecord,
	replayed: RunRecord,
	environment: Environment,
): Promise<string> {
	const version = environment.versions.faultline;
	const changes = describeChanges(await changesSince(build, options, environment.registry));
	return [
		versions.faultline !== version && ` It was recorded with Faultline ${versions.faultline}, and this is ${version}.`,
		changes && ` Since the run, ${changes}.`,
		build?.processor &&
			!replayed.processor &&
			' Its threads stalled at hardware breakpoints, which do not work on this host.',
	]
		.filter(Boolean)
		.join('');
}

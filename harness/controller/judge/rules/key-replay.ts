/** The control run for stuck keys: do the clients' own requests cause their failures, as when they buy the last item? */
import type { NodeId } from '../../../model/index.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import type { RunSpec } from '../../plan/run-spec.ts';
import { codeOf, invocationOf, isServed, keyOf, type RecoveryAttempt } from '../../recover/attempts.ts';
import { keyRetries } from '../../recover/key-outages.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';
import { onlyStartWithObjects } from '../control-runs.ts';
import type { RunFinding } from '../finding.ts';
import { startAndProbes } from './fresh-start.ts';

/**
 * Reports the outages that a fresh start with the same data does not have. An operation that ended in `info` may not have taken
 * effect, so a second replay leaves those out.
 *
 * @param node serves their requests after a start
 */
export function unlessReplayFails(
	all: readonly ProbedOutage[],
	node: NodeId,
	findingOf: (outage: ProbedOutage) => RunFinding,
	run: RecordedRun,
): readonly RunFinding[] {
	// A fresh start repeats the run until its first success.
	if (!run.attempts.some(isServed)) return all.map(findingOf);
	const byReplay = (outages: readonly ProbedOutage[], effective: readonly RecoveryAttempt[]): readonly RunFinding[] => {
		const replay = new KeyReplay(outages, node, effective, run);
		const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
			const left = outages.filter((outage) => control instanceof Error || !replay.failsAlike(outage, control));
			const certain = replay.changes.filter(({ type }) => type === 'ok');
			return left.length > 0 && certain.length < replay.changes.length ? byReplay(left, certain) : left.map(findingOf);
		};
		return [{ checker: 'recovery', level: 'open', control: replay.spec, conclude }];
	};
	const effective = run.attempts.filter(({ type }) => type !== 'fail');
	return byReplay(all, effective);
}

/** Sends a fresh start what may have changed some keys, and then their failed requests. */
class KeyReplay {
	readonly spec: RunSpec;
	readonly changes: readonly RecoveryAttempt[];
	readonly #probes: readonly RecoveryAttempt[];
	/** The thread that sends both. */
	readonly #thread: number;

	/**
	 * @param node serves these keys after a start
	 * @param effective the attempts that are assumed to have taken effect
	 */
	constructor(outages: readonly ProbedOutage[], node: NodeId, effective: readonly RecoveryAttempt[], run: RecordedRun) {
		const requests = outages.map(({ failed }) => failed.at(-1)!);
		const failed = new Set(outages.flatMap((outage) => outage.failed));
		const served = run.attempts.filter((one) => isServed(one) && one.node === node);
		const first = served.find(({ kind }) => kind === requests[0]!.kind) ?? served[0] ?? run.attempts.find(isServed)!;
		const later = effective.filter((one) => one.invoked > first.invoked && !failed.has(one));
		this.changes = later.filter(sharesDataWith(requests, run));
		this.#probes = Array.from({ length: keyRetries }, () => requests).flat();
		this.#thread = first.process % run.test.options.concurrency;
		this.spec = onlyStartWithObjects(run, startAndProbes([...this.changes, ...this.#probes], first, run));
	}

	/** Whether the fresh start has the data of the key, and fails its request in the same way. The key may have another id there. */
	failsAlike({ failed }: ProbedOutage, { attempts, test }: RecordedRun): boolean {
		const request = failed.at(-1)!;
		const answers = attempts
			.filter(({ process }) => process % test.options.concurrency === this.#thread)
			.slice(-this.#probes.length)
			.filter(({ f }, i) => this.#probes[i] === request && f === request.f);
		const alike = answers.find((one) => codeOf(one) === codeOf(request));
		if (alike === undefined || answers.some(isServed)) return false;
		return servesKeyOf(alike, attempts) || !servesKeyOf(request, this.changes);
	}
}

function servesKeyOf(request: RecoveryAttempt, attempts: readonly RecoveryAttempt[]): boolean {
	return attempts.some((one) => isServed(one) && keyOf(one) === keyOf(request));
}

/** Whether an attempt has the key of one of the requests, or creates or uses an object that an attempt on such a key uses. */
function sharesDataWith(
	requests: readonly RecoveryAttempt[],
	{ test, history, attempts }: RecordedRun,
): (attempt: RecoveryAttempt) => boolean {
	const keys = new Set(requests.map(keyOf));
	const hasKey = (one: RecoveryAttempt): boolean => keys.has(keyOf(one));
	const { objects } = test.workload;
	if (objects === undefined) return hasKey;
	const recorded = objects.record(history, {});
	const known = objects.read(recorded.recalled);
	const usedBy = (one: RecoveryAttempt): readonly string[] => known.usedBy(invocationOf(one, history));
	const used = new Set<string | undefined>(attempts.filter(hasKey).flatMap(usedBy));
	return (one) =>
		hasKey(one) || [recorded.createdBy(history.operation(one.invoked)), ...usedBy(one)].some((name) => used.has(name));
}

import {
	type Anomaly,
	behaviorName,
	type CheckerResult,
	contactsOf,
	finalChecksOf,
	type NamedFinalCheck,
	type NodeId,
	type ReviewItem,
	type ScriptContext,
	truncate,
	UsageError,
} from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { type ClientScriptResult, driveCall } from '../drive/clients/call-once.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';

/** The name of the result in a verdict. */
export const finalChecksName = 'final-checks';

/** The pauses between attempts, 60 s in total. Background work, such as a job that waits for its retry, may still be in progress. */
const backoffsMs = [250, 750, 1000, 2000, 4000, 8000, 14_000, 15_000, 15_000] as const;
/** How long a check is retried, in milliseconds. */
export const retriesMs: number = backoffsMs.reduce((sum, ms) => sum + ms, 0);
const attemptTimeoutMs = 10_000;
const shownMax = 3;
/** Each attempt is a client of its own, with an address below that of the bootstrap. */
const firstProcess = 65_000;

/** What to do about a check that is a plain function. */
export const declareKind =
	'Declare the check as `{ always: … }` if a violation is never right, or as `{ eventually: … }` if it waits for work';

type Attempt = ClientScriptResult<readonly unknown[]>;

interface Outcome {
	readonly check: NamedFinalCheck;
	readonly attempts: readonly Attempt[];
	/** A node that had not come up at the last attempt. */
	readonly starting: NodeId | undefined;
}

/** Runs the `finalChecks` of a system. A check that never returns a list is `unknown`. */
export class FinalChecks {
	readonly #checks: readonly NamedFinalCheck[];
	readonly #cluster: Cluster;
	readonly #home: NodeId;
	#process = firstProcess;
	#afterSilence: { readonly time: number; readonly unfinished: readonly string[] } | undefined;

	constructor({ system, program, nodes }: PreparedTest, cluster: Cluster) {
		this.#checks = finalChecksOf(system).toSorted((a, b) => Number(b.kind === 'always') - Number(a.kind === 'always'));
		this.#cluster = cluster;
		this.#home = contactsOf(program, nodes)[0]!;
	}

	/** Notes which work a quiet run has left unfinished, before a final operation or a retry can wake a worker. */
	async lookAfterSilence(): Promise<void> {
		const time = this.#cluster.clock.now();
		const unfinished: string[] = [];
		for (const check of this.#checks.filter(({ kind }) => kind !== 'always'))
			if (violationsOf(await this.#attempt(check, 0)).length > 0) unfinished.push(check.name);
		this.#afterSilence = { time, unfinished };
	}

	/** Undefined if the system has no checks. A duplicate may come late, so safety is checked again after a check has waited. */
	async run(): Promise<CheckerResult | undefined> {
		if (this.#checks.length === 0) return undefined;
		const outcomes: Outcome[] = [];
		for (const check of this.#checks) outcomes.push(await this.#decide(check));
		const lastWait = outcomes.findLastIndex(({ attempts }) => attempts.length > 1);
		for (const [index, { check, attempts }] of outcomes.entries()) {
			if (index < lastWait && check.kind !== 'eventually' && hasPassed(attempts.at(-1)!))
				outcomes[index] = await this.#decide(check, attempts);
		}
		return { ...resultOf(outcomes), ...this.#statistics() };
	}

	/** A safety check is retried only until it has an answer. */
	async #decide(check: NamedFinalCheck, earlier: readonly Attempt[] = []): Promise<Outcome> {
		const attempts = [...earlier];
		for (const afterMs of [0, ...backoffsMs]) {
			const attempt = await this.#attempt(check, afterMs);
			attempts.push(attempt);
			if (check.kind === 'always' ? attempt.type === 'returned' : hasPassed(attempt)) break;
		}
		const [starting] = this.#cluster.startingNodes().keys();
		return { check, attempts, starting };
	}

	#attempt(check: NamedFinalCheck, afterMs: number): Promise<Attempt> {
		return driveCall((context) => context.sleep(afterMs).then(() => listOf(check, context)), {
			cluster: this.#cluster,
			process: this.#process++,
			home: this.#home,
			subject: `The final check \`${check.name}\``,
			timeoutMs: afterMs + attemptTimeoutMs,
		});
	}

	#statistics(): Pick<CheckerResult, 'statistics'> {
		const { time = 0, unfinished = [] } = this.#afterSilence ?? {};
		const waitedMs = Math.ceil((this.#cluster.clock.now() - time) / 1e6);
		return unfinished.length === 0 ? {} : { statistics: { unfinishedAfterSilence: unfinished, waitedMs } };
	}
}

/** The checks that failed at the end of a quiet run's silence, and how many milliseconds the run went on after that. */
export function unfinishedAfterSilence(result: CheckerResult | undefined): {
	readonly names: readonly string[];
	readonly waitedMs: number;
} {
	const { unfinishedAfterSilence: names, waitedMs = 0 } = result?.statistics ?? {};
	return { names: Array.isArray(names) ? names.map(String) : [], waitedMs: Number(waitedMs) };
}

/** Whether an anomaly is from a check that does not say whether time may resolve it. */
export function isUndeclared({ details }: Anomaly): boolean {
	return details?.['checkKind'] === 'undeclared';
}

/** The item for a check that is a plain function, and that passed only after a wait. */
export function passedLate(anomaly: Anomaly): ReviewItem {
	return {
		behavior: behaviorName(`late final check: ${anomaly.details?.['check']}`),
		anomaly,
		reason: `The check passed after a wait. ${declareKind}`,
		count: 1,
	};
}

function resultOf(outcomes: readonly Outcome[]): CheckerResult {
	const anomalies: Anomaly[] = [];
	const toReview: ReviewItem[] = [];
	const remarks: string[] = [];
	let reason: string | undefined;
	for (const { check, attempts, starting } of outcomes) {
		const last = attempts.at(-1)!;
		const subject = `the final check \`${check.name}\``;
		if (last.type === 'threw') reason ??= `${subject} threw: ${last.error}`;
		else if (last.type === 'timed-out') reason ??= `${subject} timed out`;
		else if (last.value.length === 0) {
			const thrown = attempts.find((attempt) => attempt.type === 'threw');
			if (thrown !== undefined) remarks.push(`Before ${subject} passed, it threw: ${thrown.error}`);
			const earlier = attempts.map(violationsOf).find((violations) => violations.length > 0);
			if (earlier !== undefined && check.kind === 'undeclared')
				toReview.push(passedLate(anomalyOf(check, earlier, 'failed at first')));
		} else if (check.kind === 'always') anomalies.push(anomalyOf(check, last.value, 'failed'));
		else if (starting !== undefined) reason ??= `${subject} failed while ${starting} was still starting`;
		else anomalies.push(anomalyOf(check, last.value, 'still failed after 60 s of retries'));
	}
	const found = {
		anomalies,
		...(toReview.length > 0 && { toReview }),
		...(remarks.length > 0 && { remark: remarks.join('\n') }),
		millis: 0,
	};
	if (anomalies.length > 0) return { valid: false, ...found };
	return reason === undefined ? { valid: true, ...found } : { valid: 'unknown', reason, ...found };
}

async function listOf({ name, find }: NamedFinalCheck, context: ScriptContext): Promise<readonly unknown[]> {
	const violations = await find(context);
	if (Array.isArray(violations)) return violations;
	throw new UsageError(
		`Expected the final check \`${name}\` to return a list of violations, such as the rows of a query, got ${typeof violations}`,
	);
}

function hasPassed(attempt: Attempt): boolean {
	return attempt.type === 'returned' && attempt.value.length === 0;
}

function violationsOf(attempt: Attempt): readonly unknown[] {
	return attempt.type === 'returned' ? attempt.value : [];
}

function anomalyOf({ name, kind }: NamedFinalCheck, violations: readonly unknown[], failed: string): Anomaly {
	const shown = violations.slice(0, shownMax).map((one) => truncate(textOf(one), 200));
	const more = violations.length > shownMax ? `, and ${violations.length - shownMax} more` : '';
	return {
		type: kind === 'always' ? 'safety-check-failed' : 'final-check-failed',
		message: `The final check \`${name}\` ${failed}. It returned ${shown.join(', ')}${more}.`,
		meaning: "The final state violates a check of the system's definition.",
		operations: [],
		details: { check: name, checkKind: kind, violations: violations.length },
	};
}

/** Database drivers return large integers as `bigint`, which JSON does not have. */
function textOf(value: unknown): string {
	return JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? String(part) : part)) ?? String(value);
}

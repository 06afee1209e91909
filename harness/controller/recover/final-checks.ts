import {
	contactsOf,
	type FinalCheckContext,
	finalChecksOf,
	type NamedFinalCheck,
	type NodeId,
	UsageError,
} from '../../model/index.ts';
import { type ClientScriptResult, driveCall } from '../drive/clients/call-once.ts';
import { workDeadlineMsOf } from '../drive/deadline.ts';
import type { Waited } from '../drive/eventually.ts';
import { eventually, type RecoveringRun } from './recovering-run.ts';

const attemptTimeoutMs = 10_000;
/** Each attempt is a client of its own, with an address below that of the bootstrap. */
const processes = { first: 65_000, count: 500 } as const;

type Attempt = ClientScriptResult<readonly unknown[]>;

/** What one final check has returned. */
export interface CheckAttempts extends Pick<NamedFinalCheck, 'name' | 'kind'> {
	readonly attempts: readonly Attempt[];
	readonly waited: Waited;
	/** Why the violations of the last attempt may still go away: the wait has reached the `WorkLimit`, or none of them has lasted. */
	readonly unsettled: 'abandoned' | 'changing' | undefined;
	/** A node that had not come up at the last attempt. */
	readonly starting: NodeId | undefined;
}

export interface FinalCheckFacts {
	readonly checks: readonly CheckAttempts[];
	/** The checks that failed at the end of a quiet run's silence. */
	readonly unfinishedAfterSilence: readonly string[];
	/** How long the run went on after that, in milliseconds. */
	readonly sinceSilenceMs: number;
	/** When the last check has ended, in nanoseconds. */
	readonly endedAt: number;
}

/** Runs the `finalChecks` of a system. */
export class FinalChecks {
	readonly #run: RecoveringRun;
	readonly #checks: readonly NamedFinalCheck[];
	readonly #unfinished: string[] = [];
	#silentUntil = 0;
	#calls = 0;

	constructor(run: RecoveringRun) {
		this.#run = run;
		this.#checks = finalChecksOf(run.test.system).toSorted(
			(a, b) => Number(b.kind === 'always') - Number(a.kind === 'always'),
		);
	}

	/** Notes which work a quiet run has left unfinished, before a final operation or a retry can wake a worker. */
	async lookAfterSilence(): Promise<void> {
		this.#silentUntil = this.#run.cluster.clock.now();
		for (const check of this.#checks.filter(({ kind }) => kind !== 'always'))
			if (violationsOf(await this.#attempt(check)).length > 0) this.#unfinished.push(check.name);
	}

	/** Undefined if the system has no checks. A duplicate may come late, so safety is checked again after a check has waited. */
	async run(): Promise<FinalCheckFacts | undefined> {
		if (this.#checks.length === 0) return undefined;
		const checks: CheckAttempts[] = [];
		for (const check of this.#checks) checks.push(await this.#await(check));
		const lastWait = checks.findLastIndex(({ attempts }) => attempts.length > 1);
		for (const [index, { kind, attempts }] of checks.entries()) {
			if (index < lastWait && kind !== 'eventually' && hasPassed(attempts.at(-1)!))
				checks[index] = await this.#await(this.#checks[index]!, attempts);
		}
		const endedAt = this.#run.cluster.clock.now();
		const sinceSilenceMs = Math.ceil((endedAt - this.#silentUntil) / 1e6);
		return { checks, unfinishedAfterSilence: this.#unfinished, sinceSilenceMs, endedAt };
	}

	/** A safety check is retried only until it has an answer. */
	async #await(check: NamedFinalCheck, earlier: readonly Attempt[] = []): Promise<CheckAttempts> {
		const { name, kind } = check;
		const attempts = [...earlier];
		const look = async (): Promise<number> => {
			const attempt = await this.#attempt(check);
			attempts.push(attempt);
			if (attempt.type !== 'returned') return Number.POSITIVE_INFINITY;
			return kind === 'always' ? 0 : attempt.value.length;
		};
		const { test, cluster, workLimit } = this.#run;
		const condition = { what: `the final check \`${name}\` to pass`, look };
		let waited = await eventually(this.#run, condition);
		let unsettled: CheckAttempts['unsettled'];
		// A violation that has appeared during the wait gets the whole deadline too, unless the user has set it.
		if (!waited.isMet && areAllNew(attempts.slice(earlier.length)) && test.options.recoveryLimitMs === undefined) {
			const first = attempts.length;
			const since = cluster.clock.now() - waited.unmetMs * 1e6;
			const deadlineMs = waited.unmetMs + workDeadlineMsOf(this.#run);
			waited = await eventually(this.#run, { ...condition, since, deadlineMs });
			if (areAllNew(attempts.slice(first))) unsettled = 'changing';
		}
		if (!waited.isMet && workLimit.error !== undefined) unsettled = 'abandoned';
		const [starting] = cluster.startingNodes().keys();
		return { name, kind, attempts, waited, unsettled, starting };
	}

	#attempt(check: NamedFinalCheck): Promise<Attempt> {
		const { test, cluster, history } = this.#run;
		return driveCall((context) => context.sleep(0).then(() => listOf(check, { ...context, history })), {
			cluster,
			process: processes.first + (this.#calls++ % processes.count),
			home: contactsOf(test.program, test.nodes)[0]!,
			subject: `The final check \`${check.name}\``,
			timeoutMs: attemptTimeoutMs,
		});
	}
}

async function listOf({ name, find }: NamedFinalCheck, context: FinalCheckContext): Promise<readonly unknown[]> {
	const violations = await find(context);
	if (Array.isArray(violations)) return violations;
	throw new UsageError(
		`Expected the final check \`${name}\` to return a list of violations, such as the rows of a query, got ${typeof violations}`,
	);
}

/** Whether the last attempt of a wait has violations, but none of those from the attempt with which its deadline began. */
function areAllNew(attempts: readonly Attempt[]): boolean {
	const lists = attempts.filter(({ type }) => type === 'returned').map(violationsOf);
	const fewest = Math.min(...lists.map(({ length }) => length));
	const old = new Set(lists.find(({ length }) => length === fewest)?.map(textOfViolation));
	const last = violationsOf(attempts.at(-1)!);
	return last.length > 0 && !last.some((violation) => old.has(textOfViolation(violation)));
}

export function hasPassedAfterWait({ attempts, waited }: CheckAttempts): boolean {
	return attempts.length > 1 && waited.isMet;
}

function hasPassed(attempt: Attempt): boolean {
	return attempt.type === 'returned' && attempt.value.length === 0;
}

export function violationsOf(attempt: Attempt): readonly unknown[] {
	return attempt.type === 'returned' ? attempt.value : [];
}

/** Database drivers return large integers as `bigint`, which JSON does not have. */
export function textOfViolation(violation: unknown): string {
	return JSON.stringify(violation, (_, part) => (typeof part === 'bigint' ? String(part) : part)) ?? String(violation);
}

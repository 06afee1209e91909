import {
	confirmations,
	contactsOf,
	type FinalCheckContext,
	finalChecksOf,
	type NamedFinalCheck,
	type NodeId,
	UsageError,
} from '../../model/index.ts';
import { type ClientScriptResult, driveCall } from '../drive/clients/call-once.ts';
import { workDeadlineMsOf } from '../drive/deadline.ts';
import { Eventually, notYetWaited, type Waited } from '../drive/eventually.ts';
import { eventually, type RecoveringRun } from './recovering-run.ts';

const attemptTimeoutMs = 10_000;
/** Each attempt is a client of its own, with an address below that of the bootstrap. */
const processes = { first: 65_000, count: 500 } as const;

type Attempt = ClientScriptResult<readonly unknown[]>;

/** What one final check has returned. */
export interface CheckAttempts extends Pick<NamedFinalCheck, 'name' | 'kind'> {
	readonly attempts: readonly Attempt[];
	readonly waited: Waited;
	/** Whether it has passed, and failed again before that was confirmed. Such a pass is not among the attempts. */
	readonly hasFlapped: boolean;
	/** Why the violations of the last attempt may still go away: the wait has reached the `WorkLimit`, or those of a check keep changing. */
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

	/** Undefined if the system has no checks. */
	async run(): Promise<FinalCheckFacts | undefined> {
		if (this.#checks.length === 0) return undefined;
		const { cluster } = this.#run;
		const watches = this.#checks.map((check) => new CheckWatch(check, () => this.#attempt(check)));
		const unsettled = await this.#awaitAll(watches);
		// A duplicate may come late, also while the run waits in vain.
		if (watches.some(({ isDone }) => !isDone))
			for (const watch of watches.filter(({ check, passes }) => check.kind === 'always' && passes)) await watch.look();
		const [starting] = cluster.startingNodes().keys();
		const checks = watches.map(({ check: { name, kind }, attempts, waited, hasFlapped, isDone }) => ({
			name,
			kind,
			attempts,
			waited,
			hasFlapped,
			unsettled: isDone ? undefined : unsettled,
			starting,
		}));
		const endedAt = cluster.clock.now();
		const sinceSilenceMs = Math.ceil((endedAt - this.#silentUntil) / 1e6);
		return { checks, unfinishedAfterSilence: this.#unfinished, sinceSilenceMs, endedAt };
	}

	/** The checks share one wait, because the work of one may wait for that of another. */
	async #awaitAll(watches: readonly CheckWatch[]): Promise<CheckAttempts['unsettled']> {
		const { test, cluster, workLimit } = this.#run;
		const condition = { what: 'the final checks to pass', look: () => this.#look(watches) };
		const waited = await eventually(this.#run, condition);
		let isChanging = false;
		// A violation that has appeared during the wait gets the whole deadline too, unless the user has set it.
		if (test.options.recoveryLimitMs === undefined && watches.some((watch) => watch.hasOnlyNewViolations(0))) {
			const firsts = watches.map(({ attempts }) => attempts.length);
			const since = cluster.clock.now() - waited.unmetMs * 1e6;
			await eventually(this.#run, { ...condition, since, deadlineMs: waited.unmetMs + workDeadlineMsOf(this.#run) });
			isChanging = watches.some((watch, index) => watch.hasOnlyNewViolations(firsts[index]!));
		}
		if (workLimit.error !== undefined) return 'abandoned';
		return isChanging ? 'changing' : undefined;
	}

	/** The work for which one check has waited may have broken another one, so that one runs again. */
	async #look(watches: readonly CheckWatch[]): Promise<number> {
		const open = watches.filter(({ isDone }) => !isDone);
		const hasWaited = open.some(({ attempts }) => attempts.length > 0);
		await this.#attemptEach(open, watches);
		if (hasWaited && open.every(({ isDone }) => isDone)) {
			const earlier = watches.filter((watch) => watch.passes && watch !== open.at(-1));
			await this.#attemptEach(earlier, watches);
		}
		return watches.every(({ isDone }) => isDone) ? 0 : missingIn(watches);
	}

	async #attemptEach(chosen: readonly CheckWatch[], all: readonly CheckWatch[]): Promise<void> {
		const { clock } = this.#run.cluster;
		const beganAt = clock.now();
		for (const watch of chosen) await watch.look();
		for (const watch of chosen) watch.time(missingIn(all), beganAt, clock.now());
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

/** The attempts of one check. */
class CheckWatch {
	readonly check: NamedFinalCheck;
	readonly attempts: Attempt[] = [];
	/** The fewest violations that it has returned. Before its first answer, it may have as many as a list can hold. */
	fewest = 2 ** 32;
	waited: Waited = notYetWaited;
	hasFlapped = false;
	/** The number of passes since its last violation. */
	#passes = Number.POSITIVE_INFINITY;
	#wait: Eventually | undefined;
	readonly #attempt: () => Promise<Attempt>;

	constructor(check: NamedFinalCheck, attempt: () => Promise<Attempt>) {
		this.check = check;
		this.#attempt = attempt;
	}

	/** A safety check is retried only until it has an answer. */
	get isDone(): boolean {
		const last = this.attempts.at(-1);
		return last?.type === 'returned' && (this.check.kind === 'always' || last.value.length === 0);
	}

	get passes(): boolean {
		return this.isDone && hasPassed(this.attempts.at(-1)!);
	}

	/** Whether it has passed after a violation, but not yet often enough. */
	get #isUnconfirmed(): boolean {
		return this.#passes > 0 && this.#passes <= confirmations;
	}

	/** Attempts the check. A pass that follows a violation counts only when it is confirmed. */
	async look(): Promise<void> {
		let attempt: Attempt;
		do {
			attempt = await this.#attempt();
			if (hasPassed(attempt)) this.#passes++;
		} while (hasPassed(attempt) && this.#isUnconfirmed);
		this.attempts.push(attempt);
		if (attempt.type !== 'returned') return;
		this.fewest = Math.min(this.fewest, attempt.value.length);
		if (hasPassed(attempt)) return;
		this.hasFlapped ||= this.#isUnconfirmed;
		this.#passes = 0;
	}

	/** Measures how long it has failed while no check came closer. Times are in nanoseconds. */
	time(missing: number, beganAt: number, now: number): void {
		if (this.isDone && this.waited.isMet) return;
		if (this.#wait === undefined || this.waited.isMet) this.#wait = new Eventually(0, beganAt);
		this.#wait.afterLook(this.isDone ? 0 : missing, beganAt, now);
		const { waited } = this.#wait;
		this.waited = waited.unmetMs >= this.waited.unmetMs ? waited : { ...this.waited, isMet: waited.isMet };
	}

	/** Whether it still fails, but with none of the violations with which the deadline of its attempts from `first` on began. */
	hasOnlyNewViolations(first: number): boolean {
		const attempts = this.attempts.slice(first).filter(({ type }) => type === 'returned');
		const lists = attempts.map(violationsOf);
		const fewest = Math.min(...lists.map(({ length }) => length));
		const old = new Set(lists.find(({ length }) => length === fewest)?.map(textOfViolation));
		const last = this.isDone ? [] : violationsOf(this.attempts.at(-1)!);
		return last.length > 0 && !last.some((violation) => old.has(textOfViolation(violation)));
	}
}

/** A positive number that falls whenever a check returns fewer violations than ever before. */
function missingIn(watches: readonly CheckWatch[]): number {
	return watches.reduce((sum, { fewest }) => sum + fewest, 1);
}

async function listOf({ name, find }: NamedFinalCheck, context: FinalCheckContext): Promise<readonly unknown[]> {
	const violations = await find(context);
	if (Array.isArray(violations)) return violations;
	throw new UsageError(
		`Expected the final check \`${name}\` to return a list of violations, such as the rows of a query, got ${typeof violations}`,
	);
}

export function hasPassedAfterWait({ attempts, waited, hasFlapped }: CheckAttempts): boolean {
	return hasFlapped || (waited.isMet && !attempts.slice(0, -1).every(hasPassed));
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

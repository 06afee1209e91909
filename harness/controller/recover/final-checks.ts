import {
	contactsOf,
	type FinalCheckContext,
	finalChecksOf,
	type NamedFinalCheck,
	type NodeId,
	UsageError,
} from '../../model/index.ts';
import { type ClientScriptResult, driveCall } from '../drive/clients/call-once.ts';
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
	/** A node that had not come up at the last attempt. */
	readonly starting: NodeId | undefined;
}

export interface FinalCheckFacts {
	readonly checks: readonly CheckAttempts[];
	/** The checks that failed at the end of a quiet run's silence. */
	readonly unfinishedAfterSilence: readonly string[];
	/** How long the run went on after that, in milliseconds. */
	readonly sinceSilenceMs: number;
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
		const sinceSilenceMs = Math.ceil((this.#run.cluster.clock.now() - this.#silentUntil) / 1e6);
		return { checks, unfinishedAfterSilence: this.#unfinished, sinceSilenceMs };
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
		const waited = await eventually(this.#run, { what: `the final check \`${name}\` to pass`, look });
		const [starting] = this.#run.cluster.startingNodes().keys();
		return { name, kind, attempts, waited, starting };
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

function hasPassed(attempt: Attempt): boolean {
	return attempt.type === 'returned' && attempt.value.length === 0;
}

export function violationsOf(attempt: Attempt): readonly unknown[] {
	return attempt.type === 'returned' ? attempt.value : [];
}

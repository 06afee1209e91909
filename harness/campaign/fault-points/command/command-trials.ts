import {
	type CheckedState,
	type CommandFinding,
	commandFindings,
	type RecordedTrial,
	unclearResult,
} from '../../../controller/judge/rules/command.ts';
import { type InjectedError, powerOutcomes } from '../../../model/index.ts';
import { RuntimeError } from '../../../runtimes/runtime-error.ts';
import type { CommandBaseline } from '../../../runtimes/simulation/exec/check/baseline.ts';
import {
	type CommandCrash,
	describeCall,
	describeCommandFault,
} from '../../../runtimes/simulation/exec/check/command-fault.ts';
import type { CrashTest } from '../../../runtimes/simulation/exec/check/crash-test.ts';
import { type FileChanges, noChanges } from '../../../runtimes/simulation/exec/check/file-changes.ts';
import type { CrashFinding } from '../../../runtimes/simulation/exec/check/report.ts';
import type { CommandHooks, CommandRun, CommandRuns, State } from '../../../runtimes/simulation/exec/check/runs.ts';
import { groupBy } from '../../../runtimes/simulation/nodes/unsynced/change.ts';
import type { PlannedFault } from './command-recording.ts';

/** A trial that has gone wrong. */
export interface FailedTrial extends Pick<CrashFinding, 'type' | 'message'> {
	/** The run that shows it, if any. */
	readonly run: CommandRun | undefined;
	readonly trial: PlannedFault;
	/** Undefined if the command hangs. */
	readonly state: State | undefined;
	/** Set if a kill at its call fails too: the first call of the unbroken series in which it does. */
	readonly window?: number | undefined;
}

/** Carries out trials, and collects their failures. */
export class CommandTrials {
	/** See `CrashReport`. */
	readonly undecided: string[] = [];
	readonly findings: CommandFinding[] = [];
	errorCount = 0;
	readonly #failures: FailedTrial[] = [];
	readonly #test: CrashTest;
	readonly #runs: CommandRuns;
	readonly #baseline: CommandBaseline;
	readonly #states = new Map<PlannedFault, State>();
	/** The runs of the user's scripts, by the hash of their state. */
	readonly #checks = new Map<string, CommandRun>();
	readonly #results = new Map<string, CommandRun>();
	/** Whether a kill fails, by the `order` of its call. */
	readonly #kills = new Map<number, boolean>();

	constructor(test: CrashTest, runs: CommandRuns, baseline: CommandBaseline) {
		this.#test = test;
		this.#runs = runs;
		this.#baseline = baseline;
		for (const { hash } of [noChanges, baseline.final]) this.#checks.set(hash, baseline.check);
		if (baseline.result !== undefined) this.#results.set(baseline.final.hash, baseline.result);
	}

	get stateCount(): number {
		return this.#checks.size;
	}

	get failureCount(): number {
		return this.#failures.length;
	}

	/** The failures so far, in the order of their calls, and with the mildest fault at each call first. */
	failures(): readonly FailedTrial[] {
		const windows = new Map<number, number>();
		let first: number | undefined;
		for (const [order, fails] of [...this.#kills].sort(([a], [b]) => a - b)) {
			first = fails ? (first ?? order) : undefined;
			if (first !== undefined) windows.set(order, first);
		}
		const severityOf = ({ trial: { crash } }: FailedTrial): number =>
			[undefined, 'kill', ...powerOutcomes].indexOf(crash);
		return this.#failures
			.map((one) => (one.trial.error === undefined ? { ...one, window: windows.get(one.trial.order) } : one))
			.sort((a, b) => a.trial.order - b.trial.order || severityOf(a) - severityOf(b));
	}

	/** Derives the states of all crashes among the trials from one run of the command. */
	async recordStates(trials: readonly PlannedFault[]): Promise<readonly State[]> {
		const byCall = groupBy(
			trials.filter(({ error }) => error === undefined),
			({ at }) => describeCall(at),
		);
		const take =
			(call: string): NonNullable<CommandHooks['exited']> =>
			(moment, disk) => {
				for (const trial of byCall.get(call) ?? [])
					this.#states.set(trial, this.#runs.stateAfter(trial.crash!, moment, disk));
			};
		const visit: CommandHooks['visit'] = (moment, disk) =>
			take(describeCall({ ...moment.faultPoint, occurrence: moment.occurrence }))(moment, disk);
		await this.#runs.command({ visit, exited: take('exit') }, this.#baseline.command);
		return [...this.#states.values()];
	}

	async carryOut(trial: PlannedFault): Promise<void> {
		if (trial.error === undefined) await this.#crash(trial);
		else await this.#error(trial, trial.error);
		if (trial.site !== undefined) trial.site.isTried = true;
	}

	async #crash(trial: PlannedFault): Promise<void> {
		const state = this.#states.get(trial);
		if (state === undefined) throw notReached(trial);
		const atExit = trial.at === undefined ? this.#baseline.final : undefined;
		const hasFailed = await this.#judge(trial, state, { atExit });
		if (trial.crash === 'kill') this.#kills.set(trial.order, hasFailed);
	}

	async #error(trial: PlannedFault, error: InjectedError): Promise<void> {
		const states = new Map<CommandCrash, State>();
		let hasInjected = false;
		const onInjected = (): void => {
			hasInjected = true;
		};
		const exited: CommandHooks['exited'] = (moment, disk) => {
			const powerFailures = this.#test.only === undefined ? moment.outcomes() : [trial.crash ?? []].flat();
			for (const crash of ['kill' as const, ...powerFailures])
				states.set(crash, this.#runs.stateAfter(crash, moment, disk));
		};
		const at = { phase: 'serving', ...trial.at! } as const;
		const run = await this.#runs.command({ error: { at, error, onInjected }, exited }, this.#baseline.command);
		if (!hasInjected) throw notReached(trial);
		this.errorCount++;
		const state = states.get('kill');
		if (await this.#judge({ ...trial, crash: undefined }, state, { command: run })) return;
		states.delete('kill');
		const atExit = run.exitCode === 0 ? state?.changes : undefined;
		for (const [crash, after] of states) await this.#judge({ ...trial, crash }, after, { atExit });
	}

	/** Returns whether the trial has failed. */
	async #judge(
		trial: PlannedFault,
		state: State | undefined,
		end: Pick<RecordedTrial, 'command' | 'atExit'>,
	): Promise<boolean> {
		const test = this.#test;
		const isResultDue = end.command?.exitCode === 0 || (test.durable && end.atExit !== undefined);
		const checked = state && { state: await this.#check(state.changes, isResultDue) };
		const [finding] = commandFindings({ test, baseline: this.#baseline, ...end, ...checked });
		if (finding !== undefined) this.findings.push(finding);
		if (finding === unclearResult) this.undecided.push(describeCommandFault(trial));
		if (finding?.level !== 'invalid') return false;
		this.#failures.push({ ...finding.anomaly, run: finding.run, trial, state });
		return true;
	}

	/** Each script runs once for each distinct state. */
	async #check(files: FileChanges, isResultDue: boolean): Promise<CheckedState> {
		const { hash } = files;
		const { check, result } = this.#test;
		if (!this.#checks.has(hash)) this.#checks.set(hash, await this.#runs.script(check, files, this.#baseline.check));
		const checked = { files, check: this.#checks.get(hash)!, result: undefined };
		if (result === undefined || !isResultDue || checked.check.exitCode !== 0) return checked;
		if (!this.#results.has(hash))
			this.#results.set(hash, await this.#runs.script(result, files, this.#baseline.result));
		return { ...checked, result: this.#results.get(hash) };
	}
}

function notReached(trial: PlannedFault): RuntimeError {
	const why = trial.site === undefined ? '' : ', although it did in an earlier run with the same seed';
	return new RuntimeError('fault-not-injected', `The command did not reach \`${describeCall(trial.at)}\`${why}`);
}

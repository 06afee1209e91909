import { type InjectedError, powerOutcomes } from '../../../model/index.ts';
import { RuntimeError } from '../../../runtimes/runtime-error.ts';
import { type CommandBaseline, describeEnd } from '../../../runtimes/simulation/exec/check/baseline.ts';
import {
	type CommandCrash,
	describeCall,
	describeCommandFault,
} from '../../../runtimes/simulation/exec/check/command-fault.ts';
import type { CrashTest } from '../../../runtimes/simulation/exec/check/crash-test.ts';
import type { CommandHooks, CommandRuns, State } from '../../../runtimes/simulation/exec/check/runs.ts';
import { groupBy } from '../../../runtimes/simulation/nodes/unsynced/change.ts';
import { StateJudge, type StateProblem } from './judge.ts';
import type { PlannedFault } from './survey.ts';

/** A trial that has gone wrong. */
export interface FailedTrial extends StateProblem {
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
	readonly judge: StateJudge;
	errorCount = 0;
	readonly #failures: FailedTrial[] = [];
	readonly #test: CrashTest;
	readonly #runs: CommandRuns;
	readonly #baseline: CommandBaseline;
	readonly #states = new Map<PlannedFault, State>();
	/** Whether a kill fails, by the `order` of its call. */
	readonly #kills = new Map<number, boolean>();

	constructor(test: CrashTest, runs: CommandRuns, baseline: CommandBaseline) {
		this.#test = test;
		this.#runs = runs;
		this.#baseline = baseline;
		this.judge = new StateJudge(test, runs, baseline);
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
		await this.#judgeCrash(trial, state, trial.at === undefined ? this.#baseline.final : undefined);
	}

	/** @param succeeded the state in which the command has exited with its result, if it has */
	async #judgeCrash(trial: PlannedFault, state: State, succeeded: State['changes'] | undefined): Promise<void> {
		let problem = await this.judge.check(state.changes);
		if (this.#test.durable && succeeded !== undefined)
			problem ??= await this.judge.durability(state.changes, succeeded);
		if (trial.crash === 'kill') this.#kills.set(trial.order, problem !== undefined);
		if (problem !== undefined) this.#failures.push({ ...problem, trial, state });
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
		const alone = { ...trial, crash: undefined };
		const state = states.get('kill');
		if (state === undefined) {
			this.#failures.push({
				type: 'command-hangs',
				message: `The command ${describeEnd(run)}.`,
				run,
				trial: alone,
				state,
			});
			return;
		}
		const hasSucceeded = run.exitCode === 0;
		const problem =
			(await this.judge.check(state.changes)) ??
			(hasSucceeded ? await this.judge.result(state.changes, run) : undefined);
		if (problem === 'undecided') this.undecided.push(describeCommandFault(alone));
		else if (problem !== undefined) {
			this.#failures.push({ ...problem, trial: alone, state });
			return;
		}
		states.delete('kill');
		for (const [crash, after] of states)
			await this.#judgeCrash({ ...trial, crash }, after, hasSucceeded ? state.changes : undefined);
	}
}

function notReached(trial: PlannedFault): RuntimeError {
	const why = trial.site === undefined ? '' : ', although it did in an earlier run with the same seed';
	return new RuntimeError('fault-not-injected', `The command did not reach \`${describeCall(trial.at)}\`${why}`);
}

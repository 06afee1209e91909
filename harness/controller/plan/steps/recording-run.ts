import { nemesis, nothing, once } from '../../../generator/index.ts';
import {
	type FaultName,
	type Generator,
	type GeneratorContext,
	type GeneratorEvent,
	type Nemesis,
	type Next,
	type NodeId,
	type Program,
	type System,
	type TestOptions,
	usualDeadlineMs,
	type Workload,
} from '../../../model/index.ts';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { idleKill, idlePowerFailure } from '../idle-crashes.ts';
import { InjectionLog } from './injection-log.ts';
import { Restarts } from './restarts.ts';
import { afterInjection, lifecycle, prepare, resume, type StepScript } from './scripts.ts';
import type { Patience, RecordingScript, RecordingStep, StepContext } from './step.ts';
import { StepActions } from './step-actions.ts';
import { Work } from './work.ts';

/** The parts of a prepared test that a recording run uses. */
export interface SteppedTest {
	readonly options: TestOptions;
	readonly workload: Workload;
	readonly system: System;
	readonly program: Program;
	readonly nodes: readonly NodeId[];
	readonly promise: ReadonlySet<FaultName>;
}

/** Where a recording run continues another run, on the disk that a crash has left. It then only checks the recovery. */
export interface Resumption {
	readonly work: Work;
	/** The completions of the operations that were pending at the crash. */
	readonly completions: readonly GeneratorEvent[];
}

/**
 * The generator of a run with `--steps`. It runs the scripts of `scripts.ts`, one step after the other. When a triggered
 * fault is injected, it drops the rest of the script and continues with `afterInjection`. Unlike other generators, it is
 * mutable and serves only one run.
 */
export class RecordingRun implements Generator {
	readonly work: Work;
	/** The caller passes it the faults of the run. */
	readonly injections: InjectionLog = new InjectionLog();
	/** The caller passes it the faults of the run. */
	readonly actions: StepActions;
	/** A run may use only some of them. */
	readonly nemeses: readonly Nemesis[];
	/** False if the recording run has ended early, because the system did not recover. */
	isComplete = false;
	/** Whether its steps are over, also if it has ended early. */
	hasEnded = false;
	readonly #context: Omit<StepContext, 'cluster'>;
	readonly #idleCrashes: readonly Nemesis[];
	readonly #resumption: Resumption | undefined;
	#unheard: readonly GeneratorEvent[];
	#script: RecordingScript | undefined;
	#isInterruptible = false;
	#step: RecordingStep = { generator: nothing };
	#completions: GeneratorEvent[] = [];

	constructor(
		{ options, system, workload, program, nodes, promise }: SteppedTest,
		resumption?: Resumption,
		patience?: Patience,
	) {
		const restarts = new Restarts();
		this.#resumption = resumption;
		this.#unheard = resumption?.completions ?? [];
		this.work = resumption?.work ?? new Work();
		const crashes = promise.has('power-failure') ? [idleKill, idlePowerFailure] : [idleKill];
		this.#idleCrashes = workload.preparation?.afterCrash === undefined ? [] : crashes;
		this.actions = new StepActions(system);
		this.nemeses = [...restarts.nemeses, ...this.#idleCrashes, ...this.actions.nemeses];
		const waitMs = options.recoveryLimitMs ?? usualDeadlineMs;
		const startLimit = {
			waitMs: patience?.startWaitMs ?? waitMs,
			failedStarts: patience?.failedStarts ?? Number.POSITIVE_INFINITY,
		};
		const random = createRandom(options.seed, 'tour');
		const roles = program.kind === 'roles' ? program.roles.filter(({ isExternal }) => !isExternal) : [{ nodes }];
		this.#context = {
			options,
			workload,
			work: this.work,
			restarts,
			actions: this.actions,
			startLimit,
			nodes: roles.map((role) => random.pick(role.nodes)),
		};
	}

	/** Call it before the first `next`. */
	begin(cluster: StepContext['cluster']): void {
		this.#script = this.#run({ ...this.#context, cluster });
	}

	next(context: GeneratorContext): Next {
		for (const event of this.#unheard) this.work.hear(context, event);
		this.#unheard = [];
		for (;;) {
			const isInterrupted = this.#isInterruptible && this.injections.hasNew && !this.#step.isAtomic;
			const next = (isInterrupted ? nothing : this.#step.generator).next(context);
			if (next.type === 'operation' && next.operation.time > context.time)
				return { type: 'pending', rest: this, until: next.operation.time };
			this.#step = { ...this.#step, generator: next.type === 'exhausted' ? nothing : next.rest };
			if (next.type !== 'exhausted') return { ...next, rest: this };
			if (context.freeProcesses.length < context.processes.length) return { type: 'pending', rest: this };
			const { done, value } = this.#script!.next(this.#completions);
			if (done) return next;
			this.#step = value;
			this.#completions = [];
		}
	}

	update(context: GeneratorContext, event: GeneratorEvent): Generator {
		this.work.hear(context, event);
		if (event.f.startsWith('triggered') && event.process === 'nemesis') return this;
		if (event.process !== 'nemesis' && event.type !== 'invoke') {
			this.#completions.push(event);
			this.injections.hearCompletion(event);
		}
		this.#step = { ...this.#step, generator: this.#step.generator.update(context, event) };
		return this;
	}

	*#run(run: StepContext): RecordingScript {
		if (this.#resumption !== undefined) this.isComplete = yield* resume(run);
		else if (yield* prepare(run, this.#idleCrashes)) {
			yield* this.#untilInjection(lifecycle(run, run.options.steps ?? 0));
			while (this.injections.hasNew) {
				yield* this.#untilInjection(afterInjection(run, this.injections.take(), this.injections));
			}
		}
		this.hasEnded = true;
		yield { generator: nemesis(once({ f: 'heal-all', value: '' })) };
	}

	*#untilInjection(script: StepScript): RecordingScript {
		this.#isInterruptible = true;
		let completions: readonly GeneratorEvent[] = [];
		while (!this.injections.hasNew) {
			const { done, value } = script.next(completions);
			if (done) {
				this.isComplete = value;
				break;
			}
			completions = yield value;
		}
		this.#isInterruptible = false;
	}
}

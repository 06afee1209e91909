import type { RunCache } from '../../controller/execute/run-cache.ts';
import { resolveDrawn } from '../../controller/prepare/exploration/resolve-drawn.ts';
import { type PreparedTest, prepareTest } from '../../controller/prepare/prepare-test.ts';
import type { PartialTestOptions } from '../../controller/prepare/resolve-options.ts';
import { type RunEnvironment, runTest as runInEnvironment } from '../../controller/run-test.ts';
import { drawSeed, versions } from '../../controller/store/versions.ts';
import { optionWords, type Registry, type RunRecord, type TestOptions } from '../../model/index.ts';
import { formatDuration } from '../../model/support/words.ts';
import { createRuntime } from '../../runtimes/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { interruptible } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';
import { startProgress } from '../print/progress.ts';

export interface RunTestOptions {
	/** The folder for runs. */
	readonly out: string;
	readonly registry: Registry;
	readonly output: Output;
	/** Prints something before the first operation. Default: every option, so that an interrupted run can be repeated. */
	announce?(test: PreparedTest): void;
	/** Lets several runs share their learning runs. */
	readonly cache?: RunCache;
}

/** Runs one test, and shows the progress. Use `holdSignals` until the verdict is printed. */
export async function runTest(
	given: PartialTestOptions,
	{ out, registry, output, announce = announcer(output), cache }: RunTestOptions,
): Promise<RunRecord> {
	const runtimeOf = (name: TestOptions['runtime']) => createRuntime({ runtime: name });
	const { options } = resolveDrawn(given, { registry, runtimeOf, drawSeed });
	const runtime = createRuntime(options);
	const test = prepareTest(options, registry, runtime);
	const task = (signal: AbortSignal): Promise<RunRecord> => {
		announce(test);
		return withProgress(test, output, { registry, runtime, versions, out, signal, cache });
	};
	return interruptible(output.note, task, { keepsResult: true });
}

function announcer(output: Output): (test: PreparedTest) => void {
	const { chalk } = output;
	return ({ options, nemeses, schedule }) => {
		const upgrades = [...nemeses, ...(schedule?.nemeses ?? [])].some(({ deployment }) => deployment === 'upgrade');
		if (options.upgrade !== undefined && !upgrades)
			output.note('This run upgrades no node. To test `--upgrade`, add `upgrade` to the nemeses or to the schedule.');
		if (output.short) return;
		output.line(`${chalk.bold(options.system)} · seed ${chalk.bold(options.seed)} · ${options.runtime}`);
		const others = optionWords(options).filter(([name]) => !['seed', 'runtime', 'tried-faults'].includes(name));
		output.line(chalk.dim(others.map((words) => words.join(' ')).join(' · ')));
	};
}

async function withProgress(test: PreparedTest, output: Output, environment: RunEnvironment): Promise<RunRecord> {
	const { options, program } = test;
	const startedAt = performance.now();
	const progress = startProgress(
		output,
		() => `running for ${formatDuration((performance.now() - startedAt) * 1e6, 1)}`,
	);
	let folder: string | undefined;
	try {
		const onFolder = (path: string): void => {
			folder = path;
		};
		return await runInEnvironment(options, { ...environment, onFolder });
	} catch (error) {
		if (folder !== undefined) output.note(`The partial recording is in ${folder}`);
		const takesVariables = program.kind !== 'node' && program.kind !== 'compose';
		if (takesVariables && error instanceof RuntimeError && error.reason === 'node-not-ready')
			output.note(
				'If the program needs environment variables of your shell, pass them with --env NAME or --env-file FILE.',
			);
		throw error;
	} finally {
		progress.stop();
	}
}

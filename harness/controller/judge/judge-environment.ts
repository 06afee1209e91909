import type { Registry, RunRecord } from '../../model/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { RunEnvironment } from '../execute/environment.ts';
import type { RunSpec } from '../plan/run-spec.ts';

/** What the judge needs beside the recorded run. It never touches a cluster. */
export interface JudgeEnvironment {
	readonly registry: Registry;
	/** The names of the checkers to run. Default: all. */
	readonly checkers?: readonly string[] | undefined;
	/** Executes and judges a further run. By default it has the same checkers, and no observers. */
	run(spec: RunSpec, environment?: Pick<RunEnvironment, 'checkers' | 'onDeployed'>): Promise<RunRecord>;
	/** Stores a file in the folder of the judged run, if it has one. */
	writeFile(name: string, content: string): void;
}

/** A further run that cannot finish shows nothing, so its error is returned. Only a bug in Faultline rejects. */
export async function tryRun(
	environment: JudgeEnvironment,
	...run: Parameters<JudgeEnvironment['run']>
): Promise<RunRecord | RuntimeError> {
	try {
		return await environment.run(...run);
	} catch (error) {
		if (!(error instanceof RuntimeError) || error.reason === 'defect') throw error;
		return error;
	}
}

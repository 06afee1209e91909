import { explainRun, shrinkAndExplain, storeStory, withStoryOf } from '../harness/campaign/explain-failure.ts';
import { loadRun } from '../harness/controller/store/load-run.ts';
import { versions } from '../harness/controller/store/versions.ts';
import { hasFailure, type RunRecord } from '../harness/model/index.ts';
import { parseDurationMs } from '../harness/options/parse.ts';
import { type OwnParts, registryWith } from './own-parts.ts';
import { registryOf, type TestRun, testRunOf } from './test-run.ts';

/** The options of `explain`, and the parts that the run refers to by name. The parts are not needed for a run from this process. */
export interface ExplainOptions extends OwnParts {
	/** The time budget for shrinking. With `'0s'`, the story is that of the run as it is. Default: `'60s'`. */
	readonly budget?: string;
	/** Stops the search. The result has what was found so far. */
	readonly signal?: AbortSignal;
}

/**
 * Shrinks a failed run, repeats the smallest one to find the cause, and returns the run with that `story`. A run without a failure is
 * returned as it is. Takes a run from this process, or the folder of a run.
 *
 * ```ts
 * assertValid(await explain(await run({ system: shop, seed: 1 })));
 * ```
 */
export async function explain(source: RunRecord | string, options: ExplainOptions = {}): Promise<TestRun> {
	const { budget = '60s', signal } = options;
	const run = typeof source === 'string' ? loadRun(source) : source;
	const registry = registryOf(run) ?? registryWith(options);
	if (!hasFailure(run.verdict)) return testRunOf(run, registry);
	const environment = { registry, versions, ...(signal && { signal }) };
	const budgetMs = parseDurationMs('budget', budget);
	if (budgetMs > 0)
		return testRunOf(withStoryOf(await shrinkAndExplain(run, environment, { budgetMs }, true), run), registry);
	const story = await explainRun(run, environment, {}, true);
	const explained = { ...run, ...(story && { story }) };
	if (run.directory !== undefined) storeStory({ ...explained, directory: run.directory }, registry);
	return testRunOf(explained, registry);
}

import { resolveDrawn } from '../../controller/prepare/exploration/resolve-drawn.ts';
import { strategies } from '../../controller/prepare/exploration/strategies.ts';
import { swarmName } from '../../controller/prepare/exploration/swarm.ts';
import type { PartialTestOptions } from '../../controller/prepare/resolve-options.ts';
import type { PlannedRun, Registry, RuntimeName, TestOptions } from '../../model/index.ts';
import { createRuntime } from '../../runtimes/index.ts';
import type { FindingTest } from '../shrink/repro/finding-record.ts';

/** Options that a strategy randomizes per seed, unless the user sets them. */
const drawnFields = ['nodeCount', 'concurrency', 'rate', 'delays'] as const;

/** Returns the test of a finding with another seed. The options that a campaign randomizes per seed are drawn again. */
export function freshTest(test: FindingTest, seed: string, registry: Registry): PlannedRun {
	const { mix } = test;
	const { given, strategy } = givenOf(test, registry);
	const { options } = draw({ ...given, seed }, strategy, registry);
	return { options, project: null, mix };
}

interface Given {
	readonly given: PartialTestOptions;
	readonly strategy: string | null;
}

/** The options that the user fixed for every seed. */
function givenOf({ mix, options }: FindingTest, registry: Registry): Given {
	const { scenario: _, branches: __, choosesSimulation: ___, triedFaults: ____, idleNemeses, ...rest } = options;
	const isDrawn = strategies.some(({ name }) => name === mix);
	if (!isDrawn) return { given: { ...rest, ...(idleNemeses && { idleNemeses }) }, strategy: null };
	const strategy = mix === swarmName ? null : mix;
	const nemeses = mix === swarmName ? [swarmName] : undefined;
	const open: PartialTestOptions = {
		...rest,
		nemeses,
		...Object.fromEntries(drawnFields.map((name) => [name, undefined])),
	};
	const drawn = draw(open, strategy, registry).options;
	const isSet = (name: (typeof drawnFields)[number]): boolean =>
		JSON.stringify(drawn[name]) !== JSON.stringify(options[name]);
	const set = drawnFields.filter(isSet).map((name) => [name, options[name]]);
	return { given: { ...open, ...Object.fromEntries(set) }, strategy };
}

function draw(
	given: PartialTestOptions,
	strategy: string | null,
	registry: Registry,
): { readonly options: TestOptions } {
	const runtimeOf = (runtime: RuntimeName) => createRuntime({ runtime });
	return resolveDrawn(given, { registry, runtimeOf, drawSeed: () => '0', strategy });
}

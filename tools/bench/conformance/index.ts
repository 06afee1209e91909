import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare, type KernelComparison } from './compare.ts';
import { cpythonSuites } from './cpython.ts';
import { goSuites } from './go.ts';
import { linux, simulation } from './kernels.ts';
import { knownDifferences } from './known-differences.ts';
import { runSuite } from './run-suite.ts';
import type { PreparedSuite, Suite, SuiteOutcomes } from './suite.ts';

export const suites: readonly Suite[] = [...cpythonSuites, ...goSuites];

export interface ConformanceOptions {
	/** The path of the bundled `faultline.js`. */
	readonly faultline: string;
	/** A regular expression for the names of tests. Default: all. */
	readonly filter?: string | undefined;
	/** A folder that keeps the outcomes on Linux for later runs. */
	readonly cache?: string | undefined;
}

/** Runs a suite on Linux and in the simulation, and compares the outcomes with the known differences. */
export async function checkConformance(suite: Suite, options: ConformanceOptions): Promise<KernelComparison> {
	const { faultline, filter = '', cache } = options;
	const prepared = await suite.prepare(filter);
	const onLinux = await runOnLinux(prepared, cache, `${encodeURIComponent(`${suite.name} ${filter}`.trim())}.json`);
	const simulated = await runSuite(prepared, simulation(faultline));
	const list = knownDifferences.filter((entry) => entry.suite === suite.name);
	return compare(onLinux, simulated, list);
}

async function runOnLinux(suite: PreparedSuite, cache: string | undefined, name: string): Promise<SuiteOutcomes> {
	if (cache === undefined) return (await runSuite(suite, linux)).outcomes;
	const file = join(cache, name);
	if (!existsSync(file)) {
		mkdirSync(cache, { recursive: true });
		writeFileSync(file, JSON.stringify([...(await runSuite(suite, linux)).outcomes]));
	}
	return new Map(JSON.parse(readFileSync(file, 'utf8')));
}

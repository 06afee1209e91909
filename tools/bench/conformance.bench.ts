import { resolve } from 'node:path';
import { findByName } from '../../harness/model/index.ts';
import { bundleCommandLine } from './command-line.ts';
import type { KernelComparison } from './conformance/compare.ts';
import { checkConformance, suites } from './conformance/index.ts';
import { whyNoComparison } from './conformance/kernels.ts';
import type { Measurement } from './measurement.ts';

const names = process.env['FAULTLINE_BENCH_SUITES']?.split(',');
const filter = process.env['FAULTLINE_BENCH_TESTS'];
const cache = process.env['FAULTLINE_BENCH_CACHE'];
const programs = resolve('node_modules/.cache/faultline/conformance/bin');

/** The test suites of CPython and Go, on Linux and in the simulation. Fails unless they differ exactly as the list says. */
export async function* bench(): AsyncGenerator<Measurement> {
	const chosen = names?.map((name) => findByName(suites, name, 'suite')) ?? suites;
	const reason = whyNoComparison() ?? chosen.map((suite) => suite.whyMissing()).find(Boolean);
	if (reason !== undefined) throw new Error(`The conformance suites cannot run: ${reason}`);
	await bundleCommandLine(programs);
	const all: KernelComparison[] = [];
	for (const suite of chosen) {
		const comparison = await checkConformance(suite, { faultline: `${programs}/faultline.js`, filter, cache });
		all.push(comparison);
		yield { ...counts(`conformance/${suite.name}`, [comparison]), details: comparison.problems };
	}
	yield counts('conformance/all', all);
	if (all.every(({ compared }) => compared === 0)) throw new Error('No test passed on Linux, so nothing was compared');
	if (all.some(({ problems }) => problems.length > 0)) process.exitCode = 1;
}

function counts(bench: string, comparisons: readonly KernelComparison[]): Measurement {
	const sum = (count: (one: KernelComparison) => number): number =>
		comparisons.reduce((total, one) => total + count(one), 0);
	return {
		bench,
		value: sum(({ passed }) => passed),
		unit: 'tests pass',
		passOnLinux: sum(({ compared }) => compared),
		refused: sum(({ known }) => known.refused),
		skipped: sum(({ known }) => known.skipped),
		listed: sum(({ known }) => known.listed),
		problems: sum(({ problems }) => problems.length),
	};
}

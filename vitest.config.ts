import { availableParallelism } from 'node:os';
import { defineConfig, type TestProjectConfiguration, type ViteUserConfig } from 'vitest/config';
import { loadSources, optimizeLate } from './tools/scripts/node-options.ts';
import { DurationRecorder, TestOrder } from './tools/scripts/test-order.ts';

const here = (file: string) => new URL(file, import.meta.url).pathname;

const all = ['**/*.test.ts'];
const nowhere = ['**/node_modules/**', '**/dist/**', 'runs/**'];
/** `npm run test:real` runs these. The tag in a file's name says what it needs beside Node, or that it takes long. */
const real = [
	'**/*.{docker,process,linux,browser,toolchain,slow}.test.ts',
	'harness/runtimes/simulation/linux/**/*.test.ts',
];

/** These tests mostly wait for containers and processes. `.ci/run` runs them beside the others, with a higher priority. */
const realTime = ['**/*.{docker,process}.test.ts'];

/** These tests look at what a killed controller has left, which any command of another test would remove. */
const alone = ['harness/runtimes/contract/sweep.*.test.ts'];

/** Tests that change their process: its working directory, environment, streams, timers or watchdog. */
const isolated = ['harness/runtimes/{shared/node-runner/inspection-reporter,clients/virtual-time/*}.test.ts'];
const isolatedReal = [
	'**/{go-service,shop,go,find-start,setup,tls}.*.test.ts',
	'harness/runtimes/simulation/linux/**/{endless-programs,folders,path,postgresql,fast-path}.test.ts',
];

const { NODE_EXTRA_CA_CERTS: certificates } = process.env;

const env = {
	// Tests expect the output for people, also in the shell of a coding agent.
	FAULTLINE_OUTPUT: 'full',
	// Each takes up to a minute after a failure. The tests of these features turn them on.
	FAULTLINE_CONFIRM: 'off',
	FAULTLINE_EXPLAIN: 'off',
	// By default npm waits five minutes for a download that hangs.
	npm_config_fetch_timeout: '20000',
	npm_config_fetch_retries: '5',
	// Node.js parses these certificates at each start, which triples its cost. Only npm needs them.
	...(certificates && { NODE_EXTRA_CA_CERTS: '', npm_config_cafile: certificates }),
};

/** Groups run one after the other. */
const groups = {
	node: { maxWorkers: availableParallelism(), sequence: { groupOrder: 1 } },
	real: { maxWorkers: availableParallelism(), sequence: { groupOrder: 2 } },
	realTime: { maxWorkers: 2, sequence: { groupOrder: 3 } },
	alone: { maxWorkers: 2, sequence: { groupOrder: 4 } },
};

/** Most files share a process, because loading and optimizing the harness costs seconds of CPU time in each new one. */
const project = (
	name: string,
	group: keyof typeof groups,
	isolate: boolean,
	include: string[],
	exclude: string[] = [],
): TestProjectConfiguration => ({
	extends: true,
	test: {
		name,
		isolate,
		include,
		exclude: [...nowhere, ...exclude],
		...groups[group],
	},
});

const config: ViteUserConfig = defineConfig({
	// Examples import the package by its name, as users do.
	resolve: {
		alias: [
			{ find: /^faultline$/, replacement: here('./index.ts') },
			{ find: /^faultline\/(generator|histories)$/, replacement: here('./harness/$1/index.ts') },
			{ find: /^faultline\/model$/, replacement: here('./harness/model/public.ts') },
			{ find: /^faultline\/containers$/, replacement: here('./library/containers.ts') },
			{ find: /^faultline\/(systems|nemeses|checkers|reports)$/, replacement: here('./$1/index.ts') },
		],
	},
	test: {
		projects: [
			project('node', 'node', false, all, [...real, ...isolated]),
			project('node-isolated', 'node', true, isolated, real),
			project('real', 'real', false, real, [...isolatedReal, ...realTime]),
			project('real-isolated', 'real', true, isolatedReal),
			project('real-time', 'realTime', false, realTime, alone),
			project('real-alone', 'alone', false, alone),
		],
		env,
		// Vitest transforms only the test files. Node loads the sources.
		server: { deps: { external: [/(?<!\.test|\/scripts\/[\w-]+)\.tsx?$/] } },
		execArgv: [...loadSources, '--min-semi-space-size=32', ...optimizeLate],
		globalSetup: ['tools/scripts/vitest-setup.ts'],
		setupFiles: ['tools/scripts/vitest-leaks.ts'],
		reporters: ['default', './tools/scripts/closing-line.ts', new DurationRecorder()],
		sequence: { sequencer: TestOrder },
		// This only ends tests that hang: a busy host is several times slower.
		testTimeout: 600_000,
		// A poll ends as soon as its condition holds, so only a failing test waits for so long.
		expect: { poll: { timeout: 30_000 } },
		hookTimeout: 600_000,
	},
});

export default config;

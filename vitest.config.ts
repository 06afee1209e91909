import { availableParallelism } from 'node:os';
import { defineConfig, type ViteUserConfig } from 'vitest/config';
import { TestOrder } from './scripts/test-order.ts';

const here = (file: string) => new URL(file, import.meta.url).pathname;

const nowhere = ['**/node_modules/**', '**/dist/**', 'runs/**'];
/**
 * Tests that only compute: `scripts/import-graph.test.ts` checks that these folders import no runtime. The excepted files start a browser
 * or install a package.
 */
const quick = [
	'{checkers,nemeses}/**/!(package).test.ts',
	'reports/**/!(browser|layout).test.ts',
	'harness/{model,generator,histories}/**/*.test.ts',
];

/** Tests of one process that change nothing outside of themselves. They share processes too. */
const shared = [
	'{systems,harness/{controller,shrink,benchmark,machine,options}}/**/!(*.docker|*.process|every-system.sim).test.ts',
	'harness/campaign/{journal,merge,plan,run-planned}.test.ts',
	'harness/findings/**/{clean-runs,search,shape}.test.ts',
	'harness/runtimes/{connections,real,simulation,traitor}/!(*.docker|*.process|*.native).test.ts',
	'harness/runtimes/{contract.sim,distribution,fault-ledger,link-queue,random,supervisor}.test.ts',
	'harness/runtimes/docker/**/{clock-code,egress,firewall,patch,tar,throttle,wire}.test.ts',
];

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
			// These files share processes, so that each module is loaded once.
			{ extends: true, test: { name: 'quick', isolate: false, include: quick, exclude: nowhere } },
			{ extends: true, test: { name: 'shared', isolate: false, include: shared, exclude: nowhere } },
			{ extends: true, test: { name: 'other', include: ['**/*.test.ts'], exclude: [...nowhere, ...quick, ...shared] } },
		],
		// Tests expect the output for people, also in the shell of a coding agent.
		env: { FAULTLINE_OUTPUT: 'full' },
		globalSetup: ['scripts/vitest-setup.ts'],
		reporters: ['default', './scripts/closing-line.ts'],
		// Many tests wait for containers and processes: three files at a time even on two cores.
		maxWorkers: Math.max(3, availableParallelism() - 1),
		sequence: { sequencer: TestOrder },
		// Only ends what hangs: busy machines are several times slower.
		testTimeout: 180_000,
		// A poll ends as soon as its condition holds, so only a failing test waits for so long.
		expect: { poll: { timeout: 30_000 } },
		hookTimeout: 360_000,
	},
});

export default config;

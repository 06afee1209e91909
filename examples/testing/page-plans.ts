/**
 * How the examples of README.md and docs/ run with the packed package. An example without a step here runs as it is written and must exit
 * with 0, so a new example is tested without a change to this file. An example that cannot run says why in `notRun`.
 */
import { deposedLeader } from '../../systems/reference/raft/testing/schedules.ts';
import type { Example } from './markdown-examples.ts';
import { historyWithBug, myQueue, store } from './readers-files.ts';

export interface ExampleStep {
	/** Why the example does not run in this test. */
	readonly notRun?: string | undefined;
	/** Default: 1 if the page shows the verdict INVALID after the example, and otherwise 0. */
	readonly exitCode?: number;
	/** A part of the output. */
	readonly prints?: string;
	/** Programs that must be installed. They also mean that the example needs the simulation of Linux programs. */
	readonly needs?: readonly string[];
	/** A shell command for what the text of the page tells the reader to do first. */
	readonly before?: string;
	/** Options that are added to a command or replace its own, to shorten it. */
	readonly options?: string;
	/** Placeholders in a command, with what the reader would write. */
	readonly replace?: Readonly<Record<string, string>>;
	/** The file for a block of code, code that is added to it, and the command that uses it. Default: tsx executes it. */
	readonly saveAs?: string;
	readonly append?: string;
	readonly run?: string;
}

/** The name of a test file in `docs/`. */
export type PageGroup = 'start' | 'search' | 'servers' | 'services';

export interface PagePlan {
	/** Default: `start`. */
	readonly group?: PageGroup;
	/** The page installs the package itself. Other pages get it installed, and a copy of its `examples`. */
	readonly installs?: true;
	readonly files?: Readonly<Record<string, string>>;
	/** By a part of the example's text. All steps that match are merged, in order. */
	readonly steps?: Readonly<Record<string, ExampleStep>>;
}

export function stepOf({ language, text, shows }: Example, { steps = {} }: PagePlan): ExampleStep {
	if (language === 'yaml' || language === 'groovy')
		return { notRun: 'It is a file for a CI service, Kubernetes or Compose' };
	const matching = Object.entries({ ...everywhere, ...steps }).filter(([part]) => `${text}\n`.includes(part));
	return Object.assign({}, shows?.startsWith('INVALID') ? invalid : {}, ...matching.map(([, step]) => step));
}

const fragment = { notRun: 'It is a fragment of a program' };
const ownProject = { notRun: "It needs the reader's own project" };
const inCheckout = { notRun: 'It is for a checkout of the repository' };
const otherRelease = { notRun: 'It needs a release of a server that Debian does not have' };
const needsQueue = {
	notRun: 'It needs a Redis server and other hosts. `harness/campaign/queue` tests the queue with local ones',
};
const invalid = { exitCode: 1, prints: 'INVALID' };
const python = { needs: ['python3'] };
const short = '--time 1s --recovery 2s --rate 50';
const oneSeed = `--seeds 1 ${short}`;
const shortBench = '--repetitions 1 --before 1s --during 2s --after 2s';
const archive = { replace: { '../faultline/faultline-0.1.0.tgz': '--prefer-offline --no-audit "$ARCHIVE"' } };
/** It fails if a random byte is odd. */
const flakyTest = `printf '#!/bin/sh\\nexit $(($(od -An -N1 -tu1 /dev/urandom) %% 2))\\n' >flaky.test; chmod +x flaky.test`;
const withFlakyTest: ExampleStep = { needs: ['od'], before: flakyTest };
const failingSeeds: ExampleStep = {
	...withFlakyTest,
	replace: { '1..200': '1..8' },
	exitCode: 1,
	prints: 'faultline exec --seed',
};
const cacheRun = '--time 1s --recovery 1s';
const cacheCommand =
	'npx faultline run "BUG=cache python3 items.py" --port 8080 --openapi openapi.json --nemesis none --seed 1';
/** The next command loads this file. */
const savedAs = (file: string): ExampleStep => ({ saveAs: file, run: `test -s ${file}` });
const staleRead = `--nodes 3 --time 5s --recovery 1s --schedule '${deposedLeader}'`;
const useConfig = { files: { 'my-queue.ts': myQueue } };
const configStep = (file: string): ExampleStep => ({
	saveAs: file,
	run: `npx faultline campaign ${file} ${oneSeed} --nemesis none --runtime sim --jobs 1`,
});

const everywhere: Readonly<Record<string, ExampleStep>> = {
	'npm ci': inCheckout,
	'npm pack': { notRun: 'The test has packed the package already' },
	'npm run ': inCheckout,
	'apt-get install': { notRun: 'It changes the host' },
	'faultline bench': { options: shortBench },
	'/opt/': otherRelease,
};

export const plans: Readonly<Record<string, PagePlan>> = {
	'README.md': {
		steps: {
			'faultline-0.1.0.tgz': { notRun: 'docs/getting-started.md runs the same command' },
			'run raft': invalid,
			'run redis': {
				needs: ['redis-server'],
				before: 'export FAULTLINE_EXPLAIN=on',
				exitCode: 1,
				options: `--nemesis none --schedule 'at 600ms crash-lost for 100ms' --time 1s --recovery 1s --rate 20`,
				prints: 'Likely cause',
			},
			uvicorn: ownProject,
			'faultline init': { before: `mkdir own; cd own; git init -q; echo '{}' >package.json` },
			'faultline doctor': { before: 'cd "$PAGE"' },
		},
	},
	'docs/bugs-found.md': {
		group: 'servers',
		steps: {
			'faultline run': invalid,
			'run redis': { needs: ['redis-server'], options: '--rate 10 --recovery 3s' },
			'run nats': {
				needs: ['nats-server'],
				options: '--nodes 1 --time 5s --recovery 1s --recovery-limit 1s --rate 10',
			},
			'run etcd': { needs: ['etcd'], options: '--nodes 1 --time 12s --recovery 1s' },
			'run mariadb': { needs: ['mariadbd'], options: '--time 1s --recovery 100ms' },
			'zookeeper --runtime sim': { notRun: 'The page says that no current seed shows this bug' },
			// These clusters show their anomaly in every run only in the simulation.
			'run galera': { needs: ['mariadbd'], options: '--runtime sim --nodes 2 --time 500ms --recovery 100ms' },
			'register-local': {
				needs: ['java'],
				replace: { 'every 8s': 'at 1s' },
				options: '--runtime sim --time 4s --recovery 1s --rate 30',
			},
			'run rabbitmq': {
				needs: ['rabbitmq-server'],
				replace: { 'at 3s': 'at 1s' },
				options: '--runtime sim --nodes 2 --time 13s --recovery 15s --rate 10',
				prints: 'Lost element',
			},
			'appendfsync-everysec': { notRun: 'README.md runs the same command' },
			'reproduce.py': inCheckout,
		},
	},
	'docs/campaigns.md': {
		group: 'search',
		...useConfig,
		steps: {
			'faultline campaign': { options: oneSeed },
			'--mutant all': { exitCode: 1, options: `--seeds 1 ${staleRead} --shrink-budget 0s` },
			'campaign redis': { needs: ['redis-server'], prints: ' fault points (syscalls of the program)' },
			defineConfig: configStep('nightly.config.ts'),
			'defineSystem({': fragment,
			'assert.Sometimes': fragment,
		},
	},
	'docs/check-a-history.md': {
		steps: {
			'{"process": 0': savedAs('history.jsonl'),
			'check history.jsonl': { exitCode: 1, prints: 'invalid' },
			'store/*': ownProject,
			'atob(': {
				saveAs: 'map.mjs',
				run: 'npx faultline check examples/register.edn --model cas-register --map ./map.mjs',
			},
			"from 'vitest'": {
				saveAs: 'history.test.ts',
				before: 'cp examples/register.edn .',
				run: 'npx vitest run --root . history',
			},
			checkTransactions: {
				append: 'console.log(valid, anomalies[0]?.type, remark);',
				prints: 'false write-skew The strongest',
			},
		},
	},
	'docs/ci.md': {
		group: 'search',
		steps: {
			FaultlineConfig: configStep('faultline.config.ts'),
			'gh run': { notRun: 'It needs GitHub' },
			'--last-failed': {
				before:
					'cd examples/own-project; npx faultline campaign --project broken --seeds 1 --jobs 1 --shrink-budget 0s || true',
				options: '--shrink-budget 0s',
				exitCode: 1,
			},
			'--shard': { before: 'cd "$PAGE"', options: `--system raft --seeds 1..2 ${short}` },
			bullmq: needsQueue,
			FAULTLINE_QUEUE: needsQueue,
			'--queue': needsQueue,
			'export TOKEN': ownProject,
			uvicorn: ownProject,
		},
	},
	'docs/deployments.md': {
		group: 'services',
		steps: {
			'defineSystem(': { notRun: 'The next commands run the same file from `examples/deployment`' },
			'shop.faultline.ts': { needs: ['pg_ctlcluster', 'redis-server'] },
			'faultline campaign': { options: '--seeds 1 --time 500ms --recovery 500ms --nemesis none' },
			'BUG=double-charge': invalid,
			'faultline run\n': ownProject,
			'--compose': ownProject,
		},
	},
	'docs/exec.md': {
		steps: {
			test_socket: {
				needs: ['/usr/lib/python3.11/test/regrtest.py'],
				replace: { python3: '/usr/bin/python3', test_socket: 'test_socket -m BasicTCPTest' },
				prints: 'SUCCESS',
			},
			'--seeds 1..200': failingSeeds,
			'await exec(': withFlakyTest,
			'git fsck': {
				needs: ['git'],
				before:
					'git init -q . && git config user.name a && git config user.email a@example.com && echo a >a && git add a',
				replace: { '--data .git': "--only 'exit: power-failure names' --data .git" },
				exitCode: 1,
				prints: 'has 0 bytes',
			},
		},
	},
	'docs/failures.md': {
		group: 'search',
		steps: {
			'--mutant stale-reads': { ...invalid, options: staleRead },
			'faultline replay\n': { exitCode: 1, prints: 'Identical' },
			'faultline shrink': { exitCode: 1, options: '--budget 1s' },
			'--repros': { exitCode: 1 },
			'--seeds 1..10': {
				exitCode: 1,
				options: `--seeds 1 ${staleRead} --shrink-budget 1s`,
				prints: 'raft-stale-read',
			},
			'verify raft': { exitCode: 1 },
			'cp findings': { before: historyWithBug },
			'git bisect run': { prints: '    keep the first value' },
		},
	},
	'docs/faults.md': {
		group: 'search',
		steps: {
			'faultline run': { options: '--time 12s --rate 20' },
			'run redis': { needs: ['redis-server'], options: '--time 3s --recovery 3s --rate 20 --seed 1' },
			'--compare': {
				before: `npx faultline bench --system raft --fault crash-primary ${shortBench} --json >baseline.json`,
				options: `--system raft --fault crash-primary ${shortBench}`,
			},
		},
	},
	'docs/getting-started.md': {
		installs: true,
		steps: {
			'npm init': { ...archive, before: 'git init -q' },
			'./lazy-register.faultline.ts': { ...invalid, options: '--time 3s --recovery 1s' },
			'docker run': { notRun: 'It pulls an image from a registry' },
			"from 'vitest'": {
				saveAs: 'lazy-register.test.ts',
				run: '../../node_modules/.bin/vitest run --root . lazy-register.test',
			},
			'import json, sys': { ...python, saveAs: 'broadcast.py', run: 'python3 -m py_compile broadcast.py' },
			chmod: python,
			'./broadcast.py': { ...python, ...invalid, options: '--time 5s --recovery 1s' },
			'build .': {
				needs: ['go'],
				before: 'cp -r node_modules/faultline/examples/nodes/go .; rm faultline.config.ts; cd go/broadcast',
			},
			'./node.wasm': { needs: ['go'], options: oneSeed },
			'init --agent': { before: 'cd "$PAGE"', prints: 'SKILL.md' },
		},
	},
	'docs/real-systems.md': {
		group: 'servers',
		files: { 'my-store': store },
		steps: {
			'run postgresql': { ...invalid, needs: ['pg_ctlcluster'], options: short },
			"name: 'my-etcd'": savedAs('etcd.faultline.ts'),
			'./etcd.faultline.ts': { needs: ['etcd'], options: '--time 2s --rate 20', prints: 'VALID' },
			'memcached.faultline.ts': { ...invalid, needs: ['memcached'], options: '--runtime sim --time 5s --recovery 1s' },
			'# client.py': {
				...python,
				saveAs: 'client.py',
				before: 'chmod +x my-store',
				run: `npx faultline run ./my-store --port 8080 --client 'python3 client.py' --workload set --nemesis none --concurrency 2 --seed 1 ${short}`,
			},
			'faultline/containers': fragment,
		},
	},
	'docs/results.md': {
		group: 'services',
		steps: {
			'--mutant stale-reads': { notRun: 'README.md runs the same command' },
			'BUG=cache': { ...python, options: cacheRun, exitCode: 2, prints: 'To review: stale-read in items' },
			'--accept': {
				// The second run shows that the behavior is accepted.
				replace: { '--accept': `--accept ${cacheRun} || test $? = 2; ${cacheCommand} ${cacheRun}` },
				options: '',
				exitCode: 0,
				prints: 'VALID',
			},
			'| jq': {
				before: 'cd "$PAGE/examples/own-project"',
				replace: { '| jq -r': '--seeds 1 --jobs 1 #' },
				exitCode: 1,
				prints: '"next":',
			},
		},
	},
	'docs/stores.md': {
		group: 'services',
		steps: {
			sqlite3: { ...python, saveAs: 'store.py', run: 'echo get a | python3 store.py; rm store.db', prints: 'ok' },
			'faultline run': { ...python, options: '--seed 1 --time 2s --recovery 2s --rate 20' },
			'faultline campaign': { ...python, options: oneSeed },
		},
	},
	'docs/test-your-service.md': {
		group: 'services',
		steps: {
			uvicorn: ownProject,
			'items.py': { ...python, exitCode: 1, options: `${cacheRun} --nemesis none` },
			'cp -r': { before: 'cd "$PAGE"' },
			"name: 'shop'": savedAs('shop.faultline.ts'),
			'./shop.faultline.ts': { ...python, options: '--time 2s --recovery 1s' },
			'seat = sold + 1': fragment,
			'--at anomaly': python,
			'crash-lost': { ...invalid, before: 'sed -i /fsync/d shop.py' },
			'faultline campaign': {
				before: 'cp fixed/* .',
				options: '--seeds 1 --time 1s --recovery 1s --rate 20 --fault-points off',
			},
			'export default asyncClient': savedAs('client.ts'),
			'"python3 shop.py"': { ...python, options: '--time 2s --recovery 1s' },
		},
	},
};

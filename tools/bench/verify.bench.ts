import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findingsIn } from '../../harness/campaign/findings/finding-files.ts';
import { type Conclusion, verify } from '../../harness/campaign/findings/verify.ts';
import { createLocalExecutor } from '../../harness/campaign/workers/executor.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import { repeat } from '../../harness/generator/index.ts';
import { findSystem, type System } from '../../harness/model/index.ts';
import { joinConfig } from '../../harness/options/config.ts';
import { campaign } from '../../library/campaign.ts';
import { registry as builtIn } from '../../registry.ts';
import type { Measurement } from './measurement.ts';

/** The bugs to find and to fix. */
const bugs = (
	process.env['FAULTLINE_BENCH_MUTANTS'] ??
	'single-paxos/accepted-forgotten,single-paxos/own-value-proposed,single-paxos/ballots-not-unique,single-paxos/quorum-too-small,' +
		'single-paxos/ballots-counted-together,multi-version-store/dirty-reads,multi-version-store/updates-lost,' +
		'multi-version-store/aborted-writes-stay,multi-version-store/snapshot-for-each-read,mapreduce/reduce-too-early'
).split(',');

/** Changes that make a test pass without a fix. */
const weakenings: readonly (readonly [name: string, weaken: (system: System) => System])[] = [
	['no checker', (system) => withWorkloads(system, { checkers: [{ checker: 'statistics' }] })],
	['no operation', (system) => withWorkloads(system, { operations: () => repeat({ f: 'none', value: null }, 0) })],
	['no invariant', ({ invariants: _, ...system }) => withWorkloads(system, { checkers: [{ checker: 'statistics' }] })],
	['one operation a second', (system) => ({ ...system, defaults: { ...system.defaults, rate: 1, concurrency: 1 } })],
	['no fault', (system) => ({ ...system, tolerates: [], nemeses: [] })],
];

function withWorkloads(system: System, change: Partial<System['workloads'][number]>): System {
	return { ...system, workloads: system.workloads.map((workload) => ({ ...workload, ...change })) };
}

/**
 * Finds ten bugs, and asks `verify` about the program with the bug, the correct program, and the program with the bug under a weakened
 * test. Only the second one may be called fixed.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	let right = 0;
	let asked = 0;
	for (const [index, bug] of bugs.entries()) {
		const [name = '', mutant] = bug.split('/');
		const system = findSystem(builtIn, name);
		const {
			name: _,
			description,
			seenIn,
			breaks,
			workload,
			...program
		} = system.mutants.find((one) => one.name === mutant)!;
		const correct = { ...system, name: 'mine', mutants: system.mutants.filter((one) => one.name !== mutant) };
		const broken = { ...correct, ...program } as System;
		const [weakening, weaken] = weakenings[index % weakenings.length]!;
		const answers = await answersFor(broken, [broken, correct, weaken(broken)]);
		const [before, fixed, weakened] = answers;
		const isRight = [before === 'present', fixed === 'fixed', weakened !== undefined && weakened !== 'fixed'];
		right += isRight.filter(Boolean).length;
		asked += isRight.length;
		yield {
			bench: `verify/${bug}`,
			value: isRight.filter(Boolean).length,
			unit: 'right answers',
			before: before ?? null,
			fixed: fixed ?? null,
			weakened: weakened ?? null,
			weakening,
		};
	}
	yield { bench: 'verify/total', value: right, unit: 'right answers', of: asked };
}

async function answersFor(broken: System, changed: readonly System[]): Promise<readonly Conclusion[]> {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-bench-verify-'));
	try {
		const findings = join(folder, 'findings');
		await campaign({
			systems: [broken],
			nemeses: ['swarm'],
			seeds: '1..12',
			time: '20s',
			findings,
			out: join(folder, 'runs'),
		});
		const [finding] = findingsIn(findings);
		if (finding === undefined) return [];
		const answers: Conclusion[] = [];
		for (const system of changed) {
			const { registry } = joinConfig(builtIn, { systems: [system] }, null);
			const { signal } = new AbortController();
			const executor = createLocalExecutor({ registry, versions, signal });
			const result = await verify(finding, {
				registry,
				signal,
				executor,
				jobs: 1,
				firstSeed: 1_000_000n,
				budgetMs: null,
				isKnown: () => false,
				onProgress: () => {},
			});
			answers.push(result.conclusion);
		}
		return answers;
	} finally {
		rmSync(folder, { recursive: true });
	}
}

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClusterFault, ClusterFaultKind } from '../../model/index.ts';
import { type Deployment, deployedProgram } from '../deployment.ts';
import { echoSystem } from '../fixtures/echo-system.ts';
import { supportOf } from '../runtime.ts';
import { contractOfClockFaults } from './clock-faults.ts';
import { contractOfDiskFaults } from './disk-faults.ts';
import { contractOfNetworkFaults } from './network-faults.ts';
import type { ContractOptions } from './options.ts';
import { contractOfProcessFaults } from './process-faults.ts';
import { ContractSession } from './session.ts';
import { type ContractSuite, nodes, settleMs } from './suite.ts';
import { contractOfTraitorFaults } from './traitor-faults.ts';

export function deploymentOf(runId: string, mutant?: string): Deployment {
	const module = new URL('../fixtures/echo-system.ts', import.meta.url).href;
	const program = deployedProgram(
		{ ...echoSystem, module },
		echoSystem.mutants.find(({ name }) => name === mutant),
	);
	return { runId, seed: '42', nodes, program };
}

export function newRunId(): string {
	return `contract-${randomUUID().slice(0, 8)}`;
}

/** The contract for every runtime. Each effect is verified on real traffic. */
export function describeRuntimeContract(name: string, options: ContractOptions): void {
	const runtime = options.createRuntime();
	const supports = (kind: ClusterFaultKind): boolean => supportOf(runtime, kind, deploymentOf('').program).supported;

	describe(`${name} runtime`, () => {
		describe('a running cluster', () => {
			const runId = newRunId();
			let session: ContractSession;

			beforeAll(async () => {
				session = new ContractSession(await runtime.deploy(deploymentOf(runId)));
			});

			afterAll(async () => {
				await session?.cluster.shutdown();
				await session?.cluster.shutdown();
				expect(await options.leftovers(runId)).toEqual([]);
			});

			const suite: ContractSuite = {
				options,
				session: () => session,
				supports,
				async withFault(fault, during) {
					await session.inject(fault);
					try {
						await during();
					} finally {
						await session.heal(fault);
					}
				},
			};

			it('answers a client on every node, which knows its peers', async () => {
				for (const node of nodes) {
					const { value, started, peers } = await session.request(node, { type: 'echo', value: 7 });
					expect({ value, started, peers }).toEqual({
						value: 7,
						started: true,
						peers: nodes.filter((other) => other !== node),
					});
				}
			});

			it('carries messages between all nodes, and from a node to itself', async () => {
				for (const from of nodes) for (const to of nodes) expect(await session.passes(from, to)).toBe(true);
			});

			it('neither loses nor duplicates messages on a healthy link', async () => {
				await session.passes('n1', 'n3');
				const before = (await session.heard('n1', 'n3')).length;
				for (let value = 0; value < 20; value++) await session.tell('n1', 'n3', value);
				await session.sleep(settleMs);
				const heard = (await session.heard('n1', 'n3')).slice(before);
				expect([...heard].sort((a, b) => a - b)).toEqual(Array.from({ length: 20 }, (_, i) => i));
			});

			it('fires a timer once, not early, unless it was cancelled or replaced', async () => {
				const start = session.now();
				const { fired } = await session.request('n1', { type: 'timer', delayMs: 100 });
				expect(fired).toBe(1);
				// Clock drift could make the simulated clock fast, but here there is none.
				expect(session.now() - start).toBeGreaterThanOrEqual(99e6);
			});

			it('returns the state that a node reports', async () => {
				await session.request('n2', { type: 'become', role: 'leader' });
				expect(await session.eventually(() => session.cluster.inspect('n2')?.['role'] === 'leader')).toBe(true);
				await session.request('n2', { type: 'become', role: 'follower' });
				expect(await session.eventually(() => session.cluster.inspect('n2')?.['role'] === 'follower')).toBe(true);
			});

			it('refuses a fault that it does not support, with the reason', async () => {
				for (const fault of everyFault.filter(({ kind }) => !supports(kind))) {
					const { kind } = fault;
					await expect(session.inject(fault)).rejects.toMatchObject({
						name: 'RuntimeError',
						reason: 'unsupported-fault',
						message: expect.stringContaining(kind),
					});
				}
			});

			it('refuses to heal a fault that is not injected', async () => {
				await expect(session.heal({ kind: 'cut', links: [] })).rejects.toThrow('not active');
			});

			contractOfNetworkFaults(suite);
			contractOfProcessFaults(suite);
			contractOfClockFaults(suite);
			contractOfDiskFaults(suite);
			contractOfTraitorFaults(suite);
		});

		it('fails the run if a program throws, and leaves nothing behind', async () => {
			const runId = newRunId();
			const cluster = await runtime.deploy(deploymentOf(runId));
			try {
				await expect(new ContractSession(cluster).request('n2', { type: 'fail' })).rejects.toMatchObject({
					name: 'RuntimeError',
					reason: options.throwingProgram,
					node: 'n2',
					message: expect.stringContaining('asked to fail'),
				});
			} finally {
				await cluster.shutdown();
			}
			expect(await options.leftovers(runId)).toEqual([]);
		});

		it('does not deploy a program that never becomes ready, and leaves nothing behind', async () => {
			const runId = newRunId();
			const deployAndStep = async (): Promise<void> => {
				const cluster = await runtime.deploy(deploymentOf(runId, 'never-ready'));
				try {
					expect(runtime.traits.deterministic).toBe(true);
					await new ContractSession(cluster).sleep(1_000);
				} finally {
					await cluster.shutdown();
				}
			};
			await expect(deployAndStep()).rejects.toMatchObject({
				name: 'RuntimeError',
				reason: options.throwingStart,
				message: expect.stringContaining('asked never to be ready'),
			});
			expect(await options.leftovers(runId)).toEqual([]);
		});
	});
}

const nodesOfAny = ['n1'];
const linksOfAny = [{ from: 'n1', to: 'n2' }];
const delayOfAny = { kind: 'constant', ms: 1 } as const;

/** One fault of each kind. */
const everyFault: readonly ClusterFault[] = Object.values({
	cut: { kind: 'cut', links: linksOfAny },
	loss: { kind: 'loss', links: linksOfAny, probability: 0.5 },
	duplicate: { kind: 'duplicate', links: linksOfAny, probability: 0.5 },
	delay: { kind: 'delay', links: linksOfAny, delay: delayOfAny },
	reorder: { kind: 'reorder', links: linksOfAny, probability: 0.5, holdMs: 10 },
	bandwidth: { kind: 'bandwidth', links: linksOfAny, bytesPerSecond: 1_000 },
	'connection-reset': { kind: 'connection-reset', nodes: nodesOfAny, probability: 1 },
	'connection-lost-answer': { kind: 'connection-lost-answer', nodes: nodesOfAny, probability: 1 },
	'connection-half-open': { kind: 'connection-half-open', nodes: nodesOfAny, probability: 1 },
	'connection-late-answer': { kind: 'connection-late-answer', nodes: nodesOfAny, probability: 1 },
	'connection-split': { kind: 'connection-split', nodes: nodesOfAny, probability: 1 },
	'connection-http-error': { kind: 'connection-http-error', nodes: nodesOfAny, probability: 1, status: 503 },
	'connection-late-request': { kind: 'connection-late-request', nodes: nodesOfAny, probability: 1 },
	'connection-truncated-request': { kind: 'connection-truncated-request', nodes: nodesOfAny, probability: 1 },
	'connection-truncated-answer': { kind: 'connection-truncated-answer', nodes: nodesOfAny, probability: 1 },
	'connection-outage': { kind: 'connection-outage', nodes: nodesOfAny, probability: 1 },
	'dns-error': { kind: 'dns-error', nodes: nodesOfAny, probability: 1 },
	'dns-slow': { kind: 'dns-slow', nodes: nodesOfAny, probability: 1 },
	crash: { kind: 'crash', nodes: nodesOfAny },
	'new-address': { kind: 'new-address', nodes: nodesOfAny },
	stop: { kind: 'stop', nodes: nodesOfAny },
	pause: { kind: 'pause', nodes: nodesOfAny },
	'clock-step': { kind: 'clock-step', nodes: nodesOfAny, offsetMs: 1_000 },
	'clock-skew': { kind: 'clock-skew', nodes: nodesOfAny, offsetsMs: [100] },
	'clock-drift': { kind: 'clock-drift', nodes: nodesOfAny, rate: 1.05 },
	'disk-slow': { kind: 'disk-slow', nodes: nodesOfAny, delay: delayOfAny },
	'disk-full': { kind: 'disk-full', nodes: nodesOfAny },
	'disk-write-error': { kind: 'disk-write-error', nodes: nodesOfAny, probability: 0.5 },
	'disk-read-error': { kind: 'disk-read-error', nodes: nodesOfAny },
	'disk-bit-flip': { kind: 'disk-bit-flip', nodes: nodesOfAny, bits: 1 },
	'disk-truncate': { kind: 'disk-truncate', nodes: nodesOfAny, records: 1 },
	'disk-wipe': { kind: 'disk-wipe', nodes: nodesOfAny },
	'disk-lost-sync': { kind: 'disk-lost-sync', nodes: nodesOfAny },
	'syscall-error': {
		kind: 'syscall-error',
		nodes: nodesOfAny,
		error: 'EIO',
		at: { phase: 'serving', call: 'write', target: 'log', occurrence: 1 },
	},
	'syscall-slow': {
		kind: 'syscall-slow',
		nodes: nodesOfAny,
		at: { phase: 'serving', call: 'write', target: 'log', occurrence: 1 },
	},
	traitor: { kind: 'traitor', nodes: nodesOfAny, conduct: 'lie', peers: ['n2'], share: 1 },
	twins: { kind: 'twins', nodes: nodesOfAny, peers: ['n2'] },
} satisfies Record<ClusterFaultKind, ClusterFault>);

import { setTimeout as sleep } from 'node:timers/promises';
import { AssertionLog } from '../../model/assertions/assertion-log.ts';
import { type ByteConnection, contactsOf, type TestOptions } from '../../model/index.ts';
import { ClientNetwork } from '../drive/clients/client-network.ts';
import { planRun } from '../plan/plan-run.ts';
import { prepareTest } from '../prepare/prepare-test.ts';
import { deploy } from './deploy.ts';
import type { RunEnvironment } from './environment.ts';

/** A deployed system whose clients are outside Faultline. */
export interface ServedSystem {
	/** Opens a connection to the node that clients contact. */
	connect(): Promise<ByteConnection>;
	/** Runs a task that uses a connection, as an event of the cluster. */
	soon(task: () => void): void;
	/** Lets time pass, no faster than on the host. Rejects as `Cluster.drive` does. */
	runUntil(isOver: () => boolean): Promise<void>;
}

/** The time between two exchanges with the outside, in milliseconds. */
const stepMs = 2;

/** Deploys a system without operations and faults, and removes it when `use` has ended. Nothing about this is deterministic. */
export async function serve<Result>(
	options: TestOptions,
	environment: RunEnvironment,
	use: (system: ServedSystem) => Promise<Result>,
): Promise<Result> {
	const test = prepareTest(options, environment.registry, environment.runtime);
	const plan = { ...planRun({ options }, test, undefined), settings: { withoutStalls: true } };
	const cluster = await deploy(plan, environment, {
		assertions: new AssertionLog([], () => 0),
		directory: undefined,
		limits: {},
	});
	const messages = cluster.connect('c0', (message) => void network.receive(message));
	const network = new ClientNetwork({ id: 'c0', cluster, messages, stopRun() {} });
	const tasks: (() => void)[] = [];
	const soon = (task: () => void): void => void tasks.push(task);
	const node = contactsOf(test.program, test.nodes)[0]!;
	async function runUntil(isOver: () => boolean): Promise<void> {
		while (!isOver()) {
			const began = performance.now();
			await cluster.drive((finish) => {
				for (const task of tasks.splice(0)) task();
				cluster.clock.setTimer(stepMs * 1e6, finish);
			});
			await sleep(Math.max(0, began + stepMs - performance.now()));
		}
	}
	try {
		return await use({
			soon,
			runUntil,
			connect: () => new Promise((resolve) => soon(() => resolve(network.connect(node)))),
		});
	} finally {
		network.close();
		await cluster.shutdown();
	}
}

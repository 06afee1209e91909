import type { Redis } from 'ioredis';
import type { Action, ActionContext, Address } from '../../../harness/model/index.ts';
import { ask, positionOf } from './connection.ts';
import { groupName, sentinelPort } from './program.ts';
import { askForPrimary } from './sentinels.ts';

/** The pause outlasts the action, so the old primary never accepts a write while the action waits. */
const timeoutMs = 5_000;
const pauseMs = 6_000;
const pollMs = 50;

/**
 * `SENTINEL FAILOVER` alone loses the writes that the old primary accepts until Sentinel demotes it. So the primary pauses its
 * writes until it is a replica, as https://redis.io/docs/latest/commands/client-pause/ describes.
 */
export const failover: Action = {
	nodeCountMin: 3,
	// One Sentinel refuses a second failover while the first is in progress.
	among: (nodes) => nodes.slice(0, 1),
	timeoutMs,
	run(context) {
		const { address, node, signal } = context;
		return ask({ ...address(node), port: sentinelPort }, signal, async (sentinel) => {
			const old = await askForPrimary(sentinel);
			await ask(old, signal, async (primary) => {
				// No pause begins while a replica is down.
				await waitForReplicas(primary, context);
				await primary.call('CLIENT', 'PAUSE', pauseMs, 'WRITE');
				await waitForReplicas(primary, context);
				if ((await askForPrimary(sentinel)).host !== old.host) throw new Error('another failover came first');
				const { host, port } = await promoteReplica(sentinel, old, context);
				await primary.multi().replicaof(host, port).config('REWRITE').call('CLIENT', 'UNPAUSE').exec();
			});
		});
	},
};

async function waitForReplicas(primary: Redis, { nodes, address, signal, sleep }: ActionContext): Promise<void> {
	const last = await positionOf(primary);
	for (const node of nodes) {
		await ask(address(node), signal, async (replica) => {
			const hasAll = ({ id, offset }: typeof last): boolean => id === last.id && offset >= last.offset;
			while (!hasAll(await positionOf(replica))) await sleep(pollMs);
		});
	}
}

/** Returns the new primary. */
async function promoteReplica(sentinel: Redis, old: Address, { sleep }: ActionContext): Promise<Address> {
	await sentinel.call('SENTINEL', 'FAILOVER', groupName);
	for (;;) {
		await sleep(pollMs);
		const primary = await askForPrimary(sentinel);
		if (primary.host !== old.host) return primary;
	}
}

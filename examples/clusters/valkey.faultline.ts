import { defineSystem } from 'faultline';
import { asyncClient } from 'faultline/model';
import { serviceWorkloads } from 'faultline/systems';
import { Cluster, Redis } from 'ioredis';

const command = `valkey-server --dir /data --appendonly yes --appendfsync always --protected-mode no
	--cluster-enabled yes --cluster-node-timeout 2000 --cluster-require-full-coverage no`.split(/\s+/);
/** At first, each primary has one of these keys. */
const keys = ['a', 'b', 'c'];
/** A command is sent again only after an answer such as `MOVED`, which says that it had no effect. */
const withoutRetries = { retryDelayOnFailover: 0, retryDelayOnClusterDown: 0, enableReadyCheck: false };

export default defineSystem({
	name: 'valkey-cluster',
	nodes: { valkey: { command, port: 6379, dataFolder: '/data', replicas: 3 } },
	async bootstrap({ nodes, address, sleep }) {
		const links = nodes.map((node) => new Redis(address(node)));
		const firstSlot = (i: number) => Math.floor((i * 16_384) / nodes.length);
		for (const [i, link] of links.entries()) {
			await link.cluster('ADDSLOTSRANGE', firstSlot(i), firstSlot(i + 1) - 1);
			await link.cluster('MEET', address(nodes[0]!).host, 6379);
		}
		for (const link of links) {
			while (!/state:ok\s+cluster_slots_assigned:16384/.test(await link.cluster('INFO'))) await sleep(100);
			link.disconnect();
		}
	},
	actions: {
		/** Moves the slot of a key from its primary to the next one. */
		async migrate({ nodes, address, random }) {
			const links = nodes.map((node) => new Redis({ ...address(node), retryStrategy: null }).on('error', () => {}));
			const slot = await links[0]!.cluster('KEYSLOT', keys[random.integer(0, 2)]!);
			const ids = await Promise.all(links.map((link) => link.cluster('MYID')));
			const [, , owner] = (await links[0]!.cluster('SLOTS')).find(([from, to]) => from <= slot && slot <= to)!;
			const from = ids.indexOf(owner![2]);
			await links[from]!.call('CLUSTER', 'MIGRATESLOTS', 'SLOTSRANGE', slot, slot, 'NODE', ids[(from + 1) % 3]!);
			for (const link of links) link.disconnect();
		},
	},
	createClient: asyncClient(({ nodes, address }) => {
		const cluster = new Cluster(nodes.map(address), withoutRetries).on('error', () => {});
		return {
			async invoke({ f, value }) {
				if (f === 'add') return cluster.rpush(keys[Number(value) % 3]!, `${value}`).then(() => ({ type: 'ok', value }));
				const lists = await Promise.all(keys.map((key) => cluster.lrange(key, 0, -1)));
				return { type: 'ok', value: lists.flat().map(Number) };
			},
			close: () => cluster.disconnect(),
		};
	}),
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	defaults: { timeMs: 12_000, recoveryMs: 6000, rate: 30, operationTimeoutMs: 2000 },
});

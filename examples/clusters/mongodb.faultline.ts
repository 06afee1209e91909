import { defineSystem } from 'faultline';
import { asyncClient } from 'faultline/model';
import { isolationWorkloads } from 'faultline/systems';
import { MongoClient } from 'mongodb';

const command = 'mongod --replSet r --dbpath /data --bind_ip_all --wiredTigerCacheSizeGB 0.25'.split(' ');
const options = { replicaSet: 'r', retryWrites: false, retryReads: false, heartbeatFrequencyMS: 1000 };
const settings = { electionTimeoutMillis: 1500, heartbeatIntervalMillis: 500 };

export default defineSystem({
	name: 'mongodb-replica-set',
	nodes: { mongo: { command, port: 27017, dataFolder: '/data', replicas: 3 } },
	async bootstrap({ nodes, address }) {
		const members = nodes.map((node, _id) => ({ _id, host: address(node).host }));
		await using first = new MongoClient(`mongodb://${members[0]!.host}`, { directConnection: true });
		await first.db('admin').command({ replSetInitiate: { _id: 'r', members, settings } });
		await using all = new MongoClient(`mongodb://${members.map(({ host }) => host)}`, options);
		await all.db().createCollection('lists', { writeConcern: { w: nodes.length } });
	},
	createClient: asyncClient(({ nodes, address }) => {
		const client = new MongoClient(`mongodb://${nodes.map((node) => address(node).host)}`, options);
		const lists = client.db().collection<{ _id: string; items: number[] }>('lists');
		return {
			async invoke({ value }) {
				await using session = client.startSession();
				session.startTransaction({ readConcern: 'snapshot', writeConcern: { w: 'majority' } });
				const steps = [];
				try {
					for (const [f, _id, item] of value as [string, string, number][]) {
						if (f === 'append') await lists.updateOne({ _id }, { $push: { items: item } }, { session, upsert: true });
						steps.push([f, _id, item ?? (await lists.findOne({ _id }, { session }))?.items ?? []]);
					}
				} catch (error) {
					return { type: 'fail', error: String(error) };
				}
				await session.commitTransaction();
				return { type: 'ok', value: steps };
			},
			close: () => client.close(),
		};
	}),
	workloads: isolationWorkloads('snapshot-isolation').filter(({ name }) => name === 'list-append'),
	defaults: { timeMs: 10_000, recoveryMs: 5000, rate: 15, concurrency: 4 },
});

import { Client, Connection } from '@temporalio/client';
import { defineSystem } from 'faultline';
import { fromFunction, limit, repeat } from 'faultline/generator';
import { asyncClient } from 'faultline/model';

const command = 'temporal server start-dev --headless --ip 0.0.0.0 --db-filename /data/temporal.db'.split(' ');
// Each client has its own connection, and no interceptor retries a call.
const options = { channelArgs: { 'grpc.use_local_subchannel_pool': 1 }, interceptors: [] };

export default defineSystem({
	name: 'temporal',
	nodes: { temporal: { command, port: 7233, dataFolder: '/data', env: { HOME: '/data' } } },
	createClient: asyncClient(({ home, address }) => {
		const connection = Connection.lazy({ address: `${address(home).host}:7233`, ...options });
		const { workflow } = new Client({ connection, identity: 'client' });
		return {
			async invoke({ f, value }) {
				const started: number[] = [];
				if (f === 'add') await workflow.start('idle', { workflowId: `${value}`, taskQueue: 'q' });
				else for await (const { workflowId } of workflow.list()) started.push(Number(workflowId));
				return { type: 'ok', value: f === 'add' ? value : started };
			},
			close: () => connection.close(),
		};
	}),
	operations: () => fromFunction((_, i) => ({ f: 'add', value: i })),
	finalOperations: () => limit(1, repeat({ f: 'read', value: null })),
	check: [{ checker: 'set-full' }],
	defaults: { timeMs: 6000, recoveryMs: 3000, rate: 10, concurrency: 3 },
});

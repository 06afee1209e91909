import { Readable } from 'node:stream';
import { Client, Connection, type WorkflowClient } from '@temporalio/client';
import { defineSystem } from 'faultline';
import { jobsWorkload } from 'faultline/systems';

const command = 'temporal server start-dev --headless --ip 0.0.0.0 --db-filename /data/temporal.db'.split(' ');

/** Each call has its own connection, and no interceptor retries it. */
function withClient<Result>({ host }: { host: string }, use: (client: WorkflowClient) => Promise<Result>) {
	const channelArgs = { 'grpc.use_local_subchannel_pool': 1 };
	const connection = Connection.lazy({ address: `${host}:7233`, channelArgs, interceptors: [] });
	return use(new Client({ connection, identity: 'client' }).workflow).finally(() => connection.close());
}

const start = (id: number) => (client: WorkflowClient) => client.start('idle', { workflowId: `${id}`, taskQueue: 'q' });
const list = (client: WorkflowClient) => Readable.from(client.list()).map(idOf).toArray();
const idOf = ({ workflowId }: { workflowId: string }) => Number(workflowId);

const starts = jobsWorkload({
	submit: ({ address, home }, id) => withClient(address(home), start(id)).then(Boolean),
	effects: { start: ({ address }) => withClient(address('temporal'), list) },
});
const nodes = { temporal: { command, port: 7233, dataFolder: '/data', env: { HOME: '/data' } } };
export default defineSystem({ name: 'temporal', nodes, workloads: [starts] });

import { type CreateClient, type Invocation, timerMsMax, unknownOperation } from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { Bucket } from './bucket.ts';
import { connect, disconnect, streamsOf } from './connection.ts';
import { completionOf, isAnswer } from './errors.ts';

/** The client of the workload `store`. */
export const natsBucketClient: CreateClient = connectedClient({
	connect,
	disconnect,
	recover: async (_, error) => isAnswer(error),
	completionOf,
	async perform(connection, invocation, { operationTimeoutMs }) {
		const timeout = Math.min(operationTimeoutMs, timerMsMax);
		const bucket = new Bucket(connection.jetstream({ timeout }), await streamsOf(connection, timeout));
		return { type: 'ok', value: await perform(bucket, invocation) };
	},
});

async function perform(bucket: Bucket, { f, key, value }: Invocation): Promise<string | null> {
	if (f === 'get') return bucket.get(String(key));
	if (f === 'put') await bucket.put(String(key), String(value));
	else if (f === 'delete') await bucket.delete(String(key));
	else if (f === 'compact') await bucket.purgeDeletes();
	else throw unknownOperation(f, ['put', 'delete', 'get', 'compact']);
	return null;
}

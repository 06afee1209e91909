import { asyncClient, type CreateClient } from '../../../harness/model/index.ts';
import { completionOf } from './errors.ts';
import { type EtcdReads, perform } from './register.ts';

/** Each process talks to its own node. */
export function etcdClient(reads: EtcdReads): CreateClient {
	return asyncClient((context) => ({
		async invoke(invocation) {
			try {
				return await perform(context, reads, invocation);
			} catch (error) {
				const completion = completionOf(error as Error);
				// A read has no effect, whatever its outcome.
				return invocation.f === 'read' ? { ...completion, type: 'fail' } : completion;
			}
		},
	}));
}

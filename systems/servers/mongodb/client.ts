import {
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	isConnectionFailure,
	type JsonValue,
	refusal,
	textOfError,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { connectedClient } from '../shared/connected-client.ts';
import { generated } from '../shared/ids.ts';
import { MongodbItems } from './items.ts';
import { MongodbSession } from './session.ts';

/** @param isJournaled whether the server syncs its journal before it acknowledges a write: `j: true` */
export function mongodbClient(isJournaled: boolean): CreateClient {
	const itemsOf = (session: MongodbSession, { random }: ClientContext) =>
		new MongodbItems(session, { w: 1, j: isJournaled }, random);
	return connectedClient<MongodbSession>({
		async connect(_, context) {
			const session = await MongodbSession.open(context, context.home);
			try {
				await itemsOf(session, context).create();
				return session;
			} catch (error) {
				session.close();
				throw error;
			}
		},
		disconnect: (session) => session.close(),
		completionOf: (error) => ({
			type: 'info',
			outcome: isConnectionFailure(error) ? 'unavailable' : 'error',
			error: textOfError(error),
		}),
		perform: (session, invocation, context) => perform(itemsOf(session, context), invocation),
	});
}

async function perform(items: MongodbItems, { f, key = null, value }: Invocation): Promise<Completion> {
	switch (f) {
		case 'read':
			return { type: 'ok', value: await (key === null ? items.elements() : items.read(key)) };
		case 'write':
			await items.write(key, value);
			return { type: 'ok', value };
		case 'cas': {
			const [from = null, to = null] = value as readonly JsonValue[];
			return (await items.replace(key, from, to)) ? { type: 'ok', value } : refusal('another value');
		}
		case 'add':
			await items.add(value as number);
			return { type: 'ok', value };
		case 'generate':
			return generated(await items.increment(key));
		default:
			throw unknownOperation(f, ['read', 'write', 'cas', 'add', 'generate']);
	}
}

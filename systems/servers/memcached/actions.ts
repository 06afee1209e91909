import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { expectLine } from './client.ts';

/** From "LRU_Crawler" in https://github.com/memcached/memcached/blob/master/doc/protocol.txt. */
export const memcachedActions: Actions = { crawl };

/** Starts a thread that visits all items, and frees those that have expired. `BUSY` means that it runs already. */
async function crawl({ connect, node }: ActionContext): Promise<void> {
	const connection = await connect(node);
	connection.write('lru_crawler crawl all\r\n');
	await expectLine(connection, /^(OK$|BUSY )/).finally(() => connection.close());
}

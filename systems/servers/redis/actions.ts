import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { ask } from './connection.ts';

/**
 * From https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/. `SENTINEL FAILOVER` is missing, because
 * it may lose acknowledged writes even without a fault.
 */
export const redisActions: Actions = {
	'rewrite-log': (context) => call(context, 'BGREWRITEAOF'),
	snapshot: (context) => call(context, 'BGSAVE', 'SCHEDULE'),
};

function call({ address, node, signal }: ActionContext, command: string, ...args: string[]): Promise<unknown> {
	return ask(address(node), signal, (redis) => redis.call(command, ...args));
}

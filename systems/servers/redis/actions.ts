import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { backup } from './backup.ts';
import { ask } from './connection.ts';
import { failover } from './failover.ts';

/** From https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/ and sentinel/. */
export const redisActions: Actions = {
	'rewrite-log': (context) => call(context, 'BGREWRITEAOF'),
	snapshot: (context) => call(context, 'BGSAVE', 'SCHEDULE'),
	failover,
	backup,
};

function call({ address, node, signal }: ActionContext, command: string, ...args: string[]): Promise<unknown> {
	return ask(address(node), signal, (redis) => redis.call(command, ...args));
}

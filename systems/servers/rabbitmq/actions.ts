import type { ActionContext, Actions } from '../../../harness/model/index.ts';
import { evaluate } from './erlang.ts';

/** From https://www.rabbitmq.com/docs/3.13/upgrade#maintenance-mode. */
export const rabbitmqActions: Actions = {
	maintenance: { run: drainAndRevive, timeoutMs: 30_000 },
};

/**
 * `rabbitmq-upgrade drain` and `revive`: the broker closes its client connections, and hands over the queues that it leads.
 * Both are one request, so the broker is revived even if the operator's connection breaks.
 */
async function drainAndRevive(context: ActionContext): Promise<void> {
	const expression =
		'Drained = (catch rabbit_maintenance:drain()), timer:sleep(1000), {Drained, rabbit_maintenance:revive()}';
	const result = await evaluate(context, expression);
	if (result !== '{ok,ok}') throw new Error(result);
}

import type { Action, Actions } from '../../../harness/model/index.ts';
import type { Document } from './bson.ts';
import { Session } from './session.ts';

/** From https://www.mongodb.com/docs/manual/reference/command/nav-administration/. */
export const mongodbActions: Actions = {
	checkpoint: command({ fsync: 1 }),
};

function command(document: Document): Action['run'] {
	return async (context) => {
		const session = await Session.open(context, context.node);
		await session.run('admin', document).finally(() => session.close());
	};
}

import type { Action, ActionContext, Actions } from '../../../harness/model/index.ts';
import type { Document } from './bson.ts';
import { Session } from './session.ts';

/** From https://www.mongodb.com/docs/manual/reference/command/nav-administration/. */
export const mongodbActions: Actions = {
	checkpoint: command({ fsync: 1 }),
	compact,
};

function command(document: Document): Action['run'] {
	return async (context) => {
		const session = await Session.open(context, context.node);
		await session.run('admin', document).finally(() => session.close());
	};
}

/** Compacts each collection, except those of the server itself. */
async function compact(context: ActionContext): Promise<void> {
	const session = await Session.open(context, context.node);
	try {
		const { databases } = await session.run('admin', { listDatabases: 1, nameOnly: true });
		for (const database of namesOf(databases).filter((name) => !['admin', 'config', 'local'].includes(name))) {
			const filter = { type: 'collection' };
			const { cursor } = await session.run(database, { listCollections: 1, nameOnly: true, filter });
			for (const name of namesOf((cursor as Document)['firstBatch']))
				await session.run(database, { compact: name, freeSpaceTargetMB: 1 });
		}
	} finally {
		session.close();
	}
}

function namesOf(list: unknown): readonly string[] {
	return (list as readonly Document[]).map(({ name }) => String(name));
}

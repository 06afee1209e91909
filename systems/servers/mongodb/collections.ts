import type { ActionContext } from '../../../harness/model/index.ts';
import type { Document } from './bson.ts';
import { type MongodbSession, withSession } from './session.ts';

/** Runs a command on each collection, except those of the server itself, and returns the responses. */
export async function onEachCollection(
	session: MongodbSession,
	command: (name: string) => Document,
): Promise<Document[]> {
	const responses: Document[] = [];
	const { databases } = await session.run('admin', { listDatabases: 1, nameOnly: true });
	for (const database of namesOf(databases).filter((name) => !['admin', 'config', 'local'].includes(name))) {
		const filter = { type: 'collection' };
		const { cursor } = await session.run(database, { listCollections: 1, nameOnly: true, filter });
		for (const name of namesOf((cursor as Document)['firstBatch']))
			responses.push(await session.run(database, command(name)));
	}
	return responses;
}

/**
 * Compares each index with its collection, and verifies their files: https://www.mongodb.com/docs/manual/reference/command/validate/.
 * A warning is no damage. The count of documents, for example, may be wrong after a crash.
 */
export async function validate(context: ActionContext): Promise<readonly string[]> {
	const responses = await withSession(context, (session) =>
		onEachCollection(session, (name) => ({ validate: name, full: true })),
	);
	return responses.filter(({ valid }) => valid !== true).map(({ ns, errors }) => `${ns}: ${errors}`);
}

function namesOf(list: unknown): readonly string[] {
	return (list as readonly Document[]).map(({ name }) => String(name));
}

import type { Action, Actions, Random } from '../../../harness/model/index.ts';
import type { Document } from './bson.ts';
import { onEachCollection } from './collections.ts';
import { collection, database } from './items.ts';
import { type MongodbSession, withSession } from './session.ts';

type Task = (session: MongodbSession, random: Random) => Promise<unknown>;

/** From https://www.mongodb.com/docs/manual/reference/command/nav-administration/. */
export const mongodbActions: Actions = {
	checkpoint: onNode((session) => session.run('admin', { fsync: 1 })),
	compact: onNode((session) => onEachCollection(session, (name) => ({ compact: name, freeSpaceTargetMB: 1 }))),
	'build-index': { run: onNode(buildIndex), isInherited: false },
	'copy-collection': { run: onNode(copyCollection), isInherited: false },
};

function onNode(task: Task): Action['run'] {
	return (context) => withSession(context, (session) => task(session, context.random));
}

/** No query can use them, because the server ends a query if an index of its plan is dropped. */
const indexKinds: readonly Document[] = [
	{ key: { absent: 1, elements: -1 } },
	{ key: { absent: 'hashed' } },
	{ key: { absent: 1, value: 1 }, partialFilterExpression: { value: { $gt: 0 } } },
];

/** Replaces an index while clients write: https://www.mongodb.com/docs/manual/core/index-creation/. */
async function buildIndex(session: MongodbSession, random: Random): Promise<void> {
	const name = 'extra';
	const { cursor } = await session.run(database, { listIndexes: collection });
	if (((cursor as Document)['firstBatch'] as readonly Document[]).some((index) => index['name'] === name))
		await session.run(database, { dropIndexes: collection, index: name });
	await session.run(database, { createIndexes: collection, indexes: [{ ...random.pick(indexKinds), name }] });
}

/** `$out` fills a new collection, and renames it over the old copy: https://www.mongodb.com/docs/manual/reference/operator/aggregation/out/. */
function copyCollection(session: MongodbSession): Promise<unknown> {
	return session.run(database, { aggregate: collection, pipeline: [{ $out: 'copy' }], cursor: {} });
}

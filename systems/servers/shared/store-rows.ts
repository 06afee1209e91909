/*
 * The other workloads have a few small rows, which fit into one page. Much of a database runs only with more data: page splits, the
 * deletion of pages, values outside their row, files that grow, and a recovery that does not fit into memory.
 */
import { storeLabelOf, storeValueOf } from '../../../harness/model/client/store-values.ts';
import {
	type ClientContext,
	type Completion,
	type Invocation,
	type Random,
	unknownOperation,
	type Workload,
} from '../../../harness/model/index.ts';
import { storeWorkload } from '../../workloads/store/index.ts';
import { type ConnectedClientOptions, connectedClient } from './connected-client.ts';

/** Keeps each value twice: as one long column, and as one indexed row for each of its letters. Each change is atomic. */
export interface Documents {
	/** The names of the indexes through which a value can be read. */
	readonly indexes: readonly string[];
	put(key: string, value: string): Promise<unknown>;
	delete(key: string): Promise<unknown>;
	/** Resolves with null for a missing key. */
	get(key: string, index: string): Promise<string | null>;
	compact(): Promise<unknown>;
}

interface DocumentServer<Connection>
	extends Pick<ConnectedClientOptions<Connection>, 'connect' | 'disconnect' | 'completionOf'> {
	/** Creates the tables unless they exist. `random` draws their indexes and formats. */
	open(connection: Connection, random: Random): Promise<Documents>;
}

/** The workload `store` with thousands of rows for each value, and with concurrent clients. */
export function storeRowsWorkload<Connection extends object>({
	open,
	...server
}: DocumentServer<Connection>): Workload {
	const opened = new WeakMap<Connection, Documents>();
	const { wrapClient: _, ...workload } = storeWorkload;
	return {
		...workload,
		name: 'store-rows',
		description: 'Puts and deletes values that have thousands of rows, and reads them through each index',
		createClient: connectedClient<Connection>({
			...server,
			async perform(connection, invocation, context) {
				if (!opened.has(connection)) opened.set(connection, await open(connection, context.random));
				return perform(opened.get(connection)!, invocation, context);
			},
		}),
		// A recording would repeat all its rows for each trial.
		hasOwnFaultPoints: false,
		isInBackups: false,
		defaults: { concurrency: 3, rate: 8, timeMs: 10_000, recoveryMs: 5_000, operationTimeoutMs: 10_000 },
	};
}

async function perform(
	documents: Documents,
	{ f, key, value }: Invocation,
	{ random }: ClientContext,
): Promise<Completion> {
	if (f === 'get') return { type: 'ok', value: await read(documents, String(key), random.pick(documents.indexes)) };
	if (f === 'put') await documents.put(String(key), storeValueOf(String(value)));
	else if (f === 'delete') await documents.delete(String(key));
	else if (f === 'compact') await documents.compact();
	else throw unknownOperation(f, ['put', 'delete', 'get', 'compact']);
	return { type: 'ok', value };
}

/** Returns the label of the value. That of a damaged value also names the index. */
async function read(documents: Documents, key: string, index: string): Promise<string | null> {
	const value = await documents.get(key, index);
	if (value === null) return null;
	const label = storeLabelOf(value);
	return storeValueOf(label) === value ? label : `${label} (read through the index ${index})`;
}

import type { Action, Actions } from '../../../harness/model/index.ts';
import { connectTo, disconnect } from './connection.ts';

/** From https://mariadb.com/kb/en/flush/. */
export const mariadbActions: Actions = {
	'flush-logs': statement('FLUSH LOCAL LOGS'),
	'flush-tables': statement('FLUSH LOCAL TABLES'),
};

function statement(text: string): Action['run'] {
	return async ({ address, node, signal }) => {
		const connection = await connectTo(address(node));
		if (signal.aborted) return disconnect(connection);
		signal.addEventListener('abort', () => disconnect(connection));
		await connection.query(text);
	};
}

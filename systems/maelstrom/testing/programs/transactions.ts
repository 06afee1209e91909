import type { CreateNode, JsonValue } from '../../../../harness/model/index.ts';
import { defineNode, type NodeBody, type ProgramPair } from '../define-node.ts';

type Step = readonly [f: string, key: number, value: JsonValue];
type Database = Readonly<Record<string, JsonValue>>;

export const txnListAppend: ProgramPair = {
	correct: wholeDatabase((from, to) => ({ type: 'cas', key: 'database', from, to, create_if_not_exists: true })),
	/** Writes the whole database, and so overwrites concurrent commits. */
	buggy: wholeDatabase((_, to) => ({ type: 'write', key: 'database', value: to })),
};

/** The database is one value of the service `lin-kv`. A transaction replaces it, or aborts. */
function wholeDatabase(store: (from: Database, to: Database) => NodeBody): CreateNode {
	return defineNode((node) => ({
		txn({ txn }, request) {
			node.ask('lin-kv', { type: 'read', key: 'database' }, ({ value }) => {
				const before = (value ?? {}) as Database;
				const after: Record<string, JsonValue> = { ...before };
				const completed = (txn as readonly Step[]).map((step) => execute(step, after));
				node.ask('lin-kv', store(before, after), ({ type }) => {
					const aborted = { type: 'error', code: 30, text: 'another transaction was faster' };
					node.reply(request, type === 'error' ? aborted : { type: 'txn_ok', txn: completed });
				});
			});
			return undefined;
		},
	}));
}

function execute([f, key, value]: Step, database: Record<string, JsonValue>): Step {
	const current = database[key] ?? null;
	if (f === 'r') return [f, key, current];
	database[key] = f === 'w' ? value : [...((current ?? []) as readonly JsonValue[]), value];
	return [f, key, value];
}

export const txnRwRegister: ProgramPair = {
	correct: txnListAppend.correct,
	/** Executes its steps one by one, interleaved with other transactions. */
	buggy: defineNode((node) => ({
		txn({ txn }, request) {
			const steps = txn as readonly Step[];
			const completed: Step[] = [];
			const next = (): void => {
				const step = steps[completed.length];
				if (step === undefined) {
					node.reply(request, { type: 'txn_ok', txn: completed });
					return;
				}
				const [f, key, value] = step;
				const body = f === 'r' ? { type: 'read', key } : { type: 'write', key, value };
				node.ask('lin-kv', body, (reply) => {
					completed.push([f, key, f === 'r' ? (reply['value'] ?? null) : value]);
					next();
				});
			};
			next();
			return undefined;
		},
	})),
};

import { asyncClient, type NodeId, type ScriptContext, textOfError } from '../../../model/index.ts';
import type { Cluster } from '../../../runtimes/cluster.ts';
import { ClientProcess } from './client-process.ts';
import { Load } from './load.ts';

export interface CallOptions {
	readonly cluster: Cluster;
	/** The number of its client, which decides its address. It must differ from those of the history and of other calls. */
	readonly process: number;
	readonly home: NodeId;
	/** See `ClientEnvironment`. */
	readonly subject: string;
	readonly timeoutMs: number;
	/** Aborts the run, because the script cannot work: it has thrown a `UsageError`, or has left virtual time. */
	failed(error: Error): void;
}

/** How a script has ended. */
export type ClientScriptResult<Value> =
	| { readonly type: 'returned'; readonly value: Value }
	| { readonly type: 'threw'; readonly error: string }
	| { readonly type: 'timed-out' };

/** Calls a script of the user as a client of its own, outside the history. Its connections are closed before `done` is called. */
export function callOnce<Value>(
	script: (context: ScriptContext) => Promise<Value>,
	{ cluster, process, home, subject, timeoutMs, failed }: CallOptions,
	done: (result: ClientScriptResult<Value>) => void,
): void {
	let result: ClientScriptResult<Value> = { type: 'timed-out' };
	const create = asyncClient((context) => ({
		async invoke(_, signal) {
			try {
				result = { type: 'returned', value: await script({ ...context, signal }) };
				return { type: 'ok', value: null };
			} catch (error) {
				result = { type: 'threw', error: textOfError(error) };
				throw error;
			}
		},
	}));
	const load = new Load(cluster.random(`load:${process}`));
	const environment = { cluster, create, operationTimeoutMs: timeoutMs, concurrency: 1, load, subject, failed };
	const client = new ClientProcess(process, environment, home);
	client.invoke({ f: 'call', value: null }, () => {
		// Closing rejects whatever a script that timed out still waits for.
		const ended = result;
		client.close();
		done(ended);
	});
}

/** Like `callOnce`, but lets the cluster's time pass until the script has ended. */
export async function driveCall<Value>(
	script: (context: ScriptContext) => Promise<Value>,
	options: Omit<CallOptions, 'failed'>,
): Promise<ClientScriptResult<Value>> {
	let result: ClientScriptResult<Value> = { type: 'timed-out' };
	await options.cluster.drive((finish) => {
		callOnce(script, { ...options, failed: finish }, (ended) => {
			result = ended;
			finish();
		});
	});
	return result;
}

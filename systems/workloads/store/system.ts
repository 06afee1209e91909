import {
	assertSystemFields,
	type CreateClient,
	createRpcClient,
	type System,
	UsageError,
} from '../../../harness/model/index.ts';
import { storeWorkload } from './workload.ts';

/** A program that wraps an embedded store. */
export interface StoreDefinition
	extends Pick<System, 'tolerates' | 'includeFaults' | 'excludeFaults' | 'hasChecksums'> {
	readonly name: string;
	/** The program and its arguments. A relative path is resolved against Faultline's working directory. */
	readonly command: readonly [string, ...string[]];
	readonly env?: Readonly<Record<string, string>>;
}

/**
 * Defines a system for a program that answers `put`, `delete`, `get` and `compact` on stdin (docs/stores.md). It is what
 * `--workload store` makes of a command line.
 *
 * ```ts
 * export default defineStore({ name: 'sqlite', command: ['python3', 'store.py'] });
 * ```
 */
export function defineStore({ name, command, env, ...promise }: StoreDefinition): System {
	assertSystemFields(promise);
	if (command[0].endsWith('.wasm'))
		throw new UsageError(`Expected a Linux program for the workload \`store\`, got \`${command[0]}\``);
	const { wrapClient: _, checkers, ...workload } = storeWorkload;
	return {
		name,
		description: 'A program that answers put, delete, get and compact on stdin',
		program: { kind: 'executable', protocol: 'store', command, ...(env && { env }) },
		nodeCount: 1,
		createClient,
		workloads: [
			{
				...workload,
				checkers: checkers.map((one) => (one.checker === 'store' ? { ...one, options: { ordered: true } } : one)),
			},
		],
		defaultWorkload: workload.name,
		nemeses: ['crash'],
		usualNemeses: ['crash'],
		mutants: [],
		defaults: { operationTimeoutMs: 1_000 },
		hasLeader: false,
		...promise,
	};
}

/** Requests carry their time, so that the runtime can keep them in order. It also replaces labels by values. */
const createClient: CreateClient = Object.assign<CreateClient, Pick<CreateClient, 'repeatsReplies'>>(
	(context) =>
		createRpcClient({ ...context, send: (node, body) => context.send(node, { ...body, sent: context.now() }) }),
	{ repeatsReplies: true },
);

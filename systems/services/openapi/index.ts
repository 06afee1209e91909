import {
	type ClientContext,
	connectionFaultKinds,
	type NodeId,
	type ProgramDefinition,
	type ServerContext,
	type System,
	served,
} from '../../../harness/model/index.ts';
import { type ApiClientOptions, apiClient } from './client.ts';
import { type Api, loadLibraries, readDescription, readDescriptionFile } from './description/read-description.ts';
import { servedPaths } from './description/served-paths.ts';
import { withRecording } from './description/with-recording.ts';
import { parseHints } from './hints.ts';
import { withSafeRetries } from './learn/retry.ts';
import { atServedBase, fetchDescription, findOtherDescription, withExistingPaths } from './served-description.ts';
import { objectsWorkload } from './workload.ts';

const usualNemeses = ['crash', 'pause'];

/** A service, and the location of its OpenAPI description. */
export interface DescribedService {
	readonly name: string;
	/** How the service starts. Its nodes with a port get the requests. */
	readonly program: ProgramDefinition;
	/**
	 * The OpenAPI description: a file, a path that the service itself serves, such as `/openapi.json`, or `served`: it serves it
	 * at a common path.
	 */
	readonly description: string;
	/** A description that `--learn-from` has written. It adds to `description`, or replaces one that the service does not serve. */
	readonly learned?: string | undefined;
	/** Hints that extend the description, one per line: `items.sku = "ABC-1"`. `$TOKEN` in a value is an environment variable. */
	readonly hints?: string | undefined;
	/** Default: 1. */
	readonly nodeCount?: number;
	/** Other nodes that must accept connections before the first request, with their ports: `{ db: 5432 }`. */
	readonly waitsFor?: Readonly<Record<NodeId, number>>;
	/** Runs before the first request. A `UsageError` ends the run. */
	examine?(context: ClientContext): Promise<void>;
}

/**
 * A system for an HTTP service, with clients, operations and checks that follow from its OpenAPI description and from its own behaviour.
 *
 * ```ts
 * describedService({ name: 'shop', program: { command: () => ['./shop'], port: 8080 }, description: '/openapi.json' })
 * ```
 */
export function describedService({
	name,
	program,
	description,
	learned,
	hints = '',
	nodeCount = 1,
	waitsFor,
	examine,
}: DescribedService): System {
	let api: Api | undefined;
	let recorded: Api | undefined;
	const paths = description === served ? servedPaths : [description];
	const readApi: ApiClientOptions['readApi'] = async (send, sleep) => {
		const fromRecording = description === served && recorded ? { api: recorded, place: learned! } : undefined;
		const first = api ? { api, place: description } : await fetchDescription(paths, send, sleep, fromRecording);
		const source = api || first === fromRecording ? first : await withExistingPaths(first, paths, send);
		const described = source.api;
		const found = described === recorded ? described : await atServedBase(described, withSafeRetries(send, sleep));
		return {
			api: recorded && found !== recorded ? withRecording(found, recorded) : found,
			basePath: described.basePath,
			place: source.place,
			findOther: async () => (await findOtherDescription(source, servedPaths, send))?.place,
		};
	};
	return {
		name,
		description: 'A service with an OpenAPI description',
		program: waitsFor === undefined ? program : { ...program, isReady: (context) => areListening(context, waitsFor) },
		nodeCount,
		createClient: apiClient({ readApi, hints: () => parseHints(hints), examine }),
		async loadClient() {
			// Reject an invalid hint or a missing variable before the service starts.
			parseHints(hints);
			await loadLibraries();
			if (description !== served) api ??= await readDescriptionFile(description);
			if (learned !== undefined) recorded ??= await readDescription(learned);
		},
		workloads: [objectsWorkload],
		defaultWorkload: objectsWorkload.name,
		nemeses: usualNemeses,
		usualNemeses,
		// A service is not to blame for a disk that is full or ignores syncs.
		tolerates: [
			'crash',
			'crash-loop',
			'stop',
			...connectionFaultKinds,
			'syscall-error',
			'pause',
			'cut',
			'delay',
			'disk-slow',
			'burst',
			'client-slow',
			'client-crash',
		],
		mutants: [],
		defaults: { timeMs: 20_000, recoveryMs: 2_000, rate: 2_000, operationTimeoutMs: 5_000 },
		hasLeader: false,
	};
}

async function areListening({ node, connect }: ServerContext, others: Readonly<Record<NodeId, number>>): Promise<true> {
	(await connect(node)).close();
	for (const [other, port] of Object.entries(others)) (await connect(other, port)).close();
	return true;
}

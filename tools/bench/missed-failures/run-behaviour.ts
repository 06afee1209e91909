import { resolve } from 'node:path';
import { execa } from 'execa';
import { fromFunction } from '../../../harness/generator/index.ts';
import {
	asyncClient,
	type ClientContext,
	findByName,
	type System,
	type TestSettings,
} from '../../../harness/model/index.ts';
import { defineSystem } from '../../../index.ts';
import { describedService, jobsWorkload, serviceWorkloads } from '../../../systems/index.ts';
import { type Judged, judgedRun } from '../behaviours.ts';
import { type Disguise, withErrorText } from '../disguises.ts';

/** `-S` shortens the start. */
const service = ['python3', '-S', resolve('tools/bench/missed-failures/service.py')];

type Deployment = 'server' | 'shell' | 'shell-loop' | 'sidecar' | 'replicas' | 'described' | 'jobs';

/** A bug of the collection, with the fault that it needs and the verdict that it must get. */
export interface BrokenBehaviour {
	readonly name: string;
	readonly sentence: string;
	readonly verdict: 'invalid' | 'to review';
	/** A regular expression that the reason for the verdict must match. */
	readonly mentions: string;
	readonly deployment: Deployment;
	/** The fault, and the options that differ from `defaults`. */
	readonly options: TestSettings & { readonly nemesis?: string };
}

/** One run of a behaviour, or of its correct form. */
export interface MissedFailureTrial {
	readonly behaviour: BrokenBehaviour;
	readonly isFixed: boolean;
	readonly seed: number;
	readonly disguise?: Disguise;
	/** A folder for the history and the logs. */
	readonly out?: string | undefined;
}

const defaults: TestSettings = { time: '4s', recovery: '4s', rate: 20, concurrency: 4 };

/** All behaviours of the collection. */
export async function behaviours(): Promise<BrokenBehaviour[]> {
	const [python, ...words] = service;
	return JSON.parse((await execa(python!, words)).stdout) as BrokenBehaviour[];
}

/** Tests a behaviour in the simulation. */
export function runBehaviour({ behaviour, isFixed, seed, out, disguise }: MissedFailureTrial): Promise<Judged> {
	const { name, deployment, options } = behaviour;
	const env = { FIXED: isFixed ? '1' : '0', ...(disguise && { STRETCH: String(disguise.stretch) }) };
	const program = { command: [...service, name], env, port: 8080, dataFolder: '/data' };
	const system = deployments[deployment](name, program);
	// The final read of the jobs needs the long timeout of its workload.
	const timeout = deployment === 'jobs' ? {} : { operationTimeout: '1s' };
	const disguised = disguise && {
		system: withErrorText(renamed(system, disguise), disguise.error),
		pace: disguise.pace,
	};
	return judgedRun({
		system,
		seed,
		...defaults,
		...timeout,
		...options,
		...disguised,
		...(out !== undefined && { out }),
	});
}

/** How the outcome of a trial differs from what it must be. Undefined if it does not. */
export function mistakeOf({ behaviour, isFixed }: MissedFailureTrial, { result, reason }: Judged): string | undefined {
	const expected = isFixed ? 'valid' : behaviour.verdict;
	if (result !== expected) return `expected ${expected}, got ${result}${reason && `: ${reason}`}`;
	if (isFixed || new RegExp(behaviour.mentions).test(reason)) return undefined;
	return `expected a reason with /${behaviour.mentions}/, got: ${reason}`;
}

interface Program {
	readonly command: readonly string[];
	readonly env: Readonly<Record<string, string>>;
	readonly port: number;
	readonly dataFolder: string;
}

const addItem = ({ http, home }: ClientContext, element: unknown) =>
	http(home, 'POST', '/items', JSON.stringify({ name: String(element) }));
const elementsOf = (text: string) => (JSON.parse(text) as { name: string }[]).map(({ name }) => Number(name));

const addsAndReads = (add: string, read: string) => () =>
	fromFunction(({ random }, index) => (random.chance(0.4) ? { f: read, value: null } : { f: add, value: index }));

/** The workload `set` on `/items`. A retry may add an element twice, which a set allows. */
const setOfItems = {
	workloads: [{ ...findByName(serviceWorkloads, 'set', 'workload'), operations: addsAndReads('add', 'read') }],
	createClient: asyncClient((context) => ({
		async invoke({ value }) {
			const isRead = value === null;
			const { status, text } = await (isRead ? context.http(context.home, 'GET', '/items') : addItem(context, value));
			if (status >= 300) return { type: isRead ? 'fail' : 'info', error: `status ${status}` };
			return { type: 'ok', value: isRead ? [...new Set(elementsOf(text))] : value };
		},
	})),
};

/** The checker of a set needs its names, and no behaviour needs that checker. */
function renamed(system: System, { names }: Disguise): System {
	if (system.createClient !== setOfItems.createClient) return system;
	const workload = { name: 'set', description: 'Adds and reads under other names', operations: addsAndReads(...names) };
	return { ...system, workloads: [{ ...workload, checkers: [{ checker: 'statistics' }] }] };
}

const alone = (program: Program, wrapper: readonly string[] = []) => ({
	nodeCount: 1,
	program: { ...program, command: () => [...wrapper, ...program.command] },
});
const inRole = (program: Program, role: string) => ({ ...program, command: [...program.command, role] });
const inShell = (script: string) => (name: string, program: Program) =>
	defineSystem({ name, ...alone(program, ['sh', '-c', script, 'sh']), ...setOfItems });

const deployments: Record<Deployment, (name: string, program: Program) => System> = {
	server: (name, program) => defineSystem({ name, ...alone(program), ...setOfItems }),
	shell: inShell('"$@"; echo "The server has stopped"'),
	'shell-loop': inShell('while true; do "$@"; done'),
	sidecar: (name, program) =>
		defineSystem({
			name,
			nodes: { server: { ...program, sidecars: [inRole(program, 'sidecar').command] } },
			...setOfItems,
		}),
	replicas: (name, program) =>
		defineSystem({
			name,
			nodes: {
				store: inRole(program, 'store'),
				api: { ...inRole(program, 'api'), replicas: 2, dependsOn: ['store'], upgrade: { env: { BUILD: '2' } } },
			},
			actions: { compact: { role: 'api', run: ({ http, node }) => http(node, 'POST', '/compact') } },
			...setOfItems,
		}),
	described: (name, program) => describedService({ name, ...alone(program), description: '/openapi.json' }),
	jobs: (name, program) =>
		defineSystem({
			name,
			...alone(program),
			workloads: [
				jobsWorkload({
					submit: addItem,
					effects: { note: async ({ http, home }) => elementsOf((await http(home, 'GET', '/notes')).text) },
				}),
			],
		}),
};

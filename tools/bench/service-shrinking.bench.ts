import { mkdirSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { optionsOf } from '../../harness/campaign/shrink/repro/repro.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import { fromFunction, once } from '../../harness/generator/index.ts';
import { asyncClient, defineSystem, type System } from '../../harness/model/index.ts';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { registryWith } from '../../library/own-parts.ts';
import { run, type TestDefinition } from '../../library/run.ts';
import { type ShrunkTest, shrink } from '../../library/shrink.ts';
import { describedService } from '../../systems/index.ts';
import type { Measurement } from './measurement.ts';

interface Service {
	/** Installs the service, and returns its system for a bug. The empty name is the correct service. */
	prepare(): Promise<(bug: string) => System>;
	readonly hasCorrectForm: boolean;
	readonly bugs: Readonly<Record<string, Partial<TestDefinition> & { readonly anomaly?: string }>>;
}

const folder = resolve('tools/bench');
const seedsMax = 10;
const short = { time: '3s', recovery: '200ms', nemesis: 'none' } as const;
/** The idle service is crashed first, after two seconds. */
const crashing = { ...short, time: '7s', nemesis: 'crash-one', seed: 2 } as const;

const services: Readonly<Record<string, Service>> = {
	server: {
		prepare: async () => smallServer,
		hasCorrectForm: true,
		bugs: {
			race: { ...short, nemesis: 'crash-one' },
			unsynced: { ...short, nemesis: 'crash-lost' },
			'in-place': { ...short, schedule: 'when n1 reaches "serving create set.json" 20 times: kill' },
		},
	},
	items: {
		prepare: prepareItems,
		hasCorrectForm: true,
		bugs: {
			'lost-update': short,
			oversold: short,
			early: crashing,
			undead: crashing,
			retry: { ...short, nemesis: 'pause' },
		},
	},
	gitea: {
		prepare: prepareGitea,
		hasCorrectForm: false,
		bugs: { 'deleted-release': { time: '5s', nemesis: 'none', seed: 8, anomaly: 'deleted-object' } },
	},
};

/**
 * Shrinks a failure of each bug: the operations that remain, and the CPU time of Faultline and the service. The correct service must
 * pass the result. Gitea needs `gitea` 1.25.5 in PATH, and runs only if `FAULTLINE_BENCH_SYSTEMS` names it.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const wantedBugs = process.env['FAULTLINE_BENCH_MUTANTS']?.split(',');
	for (const name of process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',') ?? ['server', 'items']) {
		const service = services[name];
		if (service === undefined) throw new Error(`Expected one of ${Object.keys(services).join(', ')}, got \`${name}\``);
		const systemOf = await service.prepare();
		for (const bug of Object.keys(service.bugs).filter((one) => wantedBugs?.includes(one) ?? true))
			yield await measure(`service-shrinking/${name}/${bug}`, service, systemOf, bug);
	}
}

async function measure(
	bench: string,
	service: Service,
	systemOf: (bug: string) => System,
	bug: string,
): Promise<Measurement> {
	const { anomaly, seed: firstSeed = 1, ...test } = service.bugs[bug]!;
	for (let seed = Number(firstSeed); seed < Number(firstSeed) + seedsMax; seed++) {
		const failed = await run({ ...test, system: systemOf(bug), runtime: 'sim', seed });
		const types = Object.values(failed.verdict.checkers).flatMap(({ anomalies }) => anomalies.map(({ type }) => type));
		if (anomaly === undefined ? types.length === 0 : !types.includes(anomaly)) continue;
		const cpuMs = measureProcessTree();
		const shrunk = await shrink(failed, { ...(anomaly && { anomaly }) });
		const { before, after, candidates, ended } = shrunk;
		const kind = shrunk.repro.found;
		return {
			bench,
			value: after.operations,
			unit: 'operations',
			faults: after.faults,
			cpuSeconds: Math.round(cpuMs() / 100) / 10,
			anomaly: kind.type,
			seed,
			candidates,
			ended,
			before: { operations: before.operations, faults: before.faults },
			...(service.hasCorrectForm && { correctPasses: await passes(systemOf(''), shrunk) }),
		};
	}
	return { bench, value: Number.NaN, unit: 'operations', found: false };
}

async function passes(system: System, { repro }: ShrunkTest): Promise<boolean> {
	const environment = { registry: registryWith({ systems: [system] }), versions, runtime: createSimulation() };
	const { verdict } = await runTest(optionsOf(repro), { ...environment, checkers: [repro.found.checker] });
	return verdict.valid === true;
}

function smallServer(bug: string): System {
	return defineSystem({
		name: 'server',
		nodeCount: 1,
		program: { command: () => ['python3', `${folder}/service-shrinking/server.py`], port: 8080, env: { BUG: bug } },
		createClient: asyncClient(({ home, http }) => ({
			async invoke({ f, value }) {
				const { text } = await (f === 'add' ? http(home, 'POST', `/${value}`) : http(home, 'GET', '/'));
				return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
			},
		})),
		defaults: { rate: 100 },
		operations: () =>
			fromFunction((_, index) => (index % 5 === 4 ? { f: 'read', value: null } : { f: 'add', value: index })),
		finalOperations: () => once({ f: 'read', value: null }),
		check: [{ checker: 'set-full' }],
	});
}

async function prepareItems(): Promise<(bug: string) => System> {
	await execa('sh', [`${folder}/items/build.sh`, 'python']);
	const python = `${folder}/items/python`;
	const command = () => [
		`${python}/.venv/bin/flask`,
		'--app',
		`${python}/items.py`,
		'run',
		'--host=0.0.0.0',
		'--port=8080',
	];
	return (bug) => {
		const env = { BUG: bug };
		const program = { command, env, port: 8080, dataFolder: '/data' };
		return describedService({ name: 'items', program, description: 'examples/items/openapi.json' });
	};
}

async function prepareGitea(): Promise<() => System> {
	const home = `${folder}/service-shrinking/target`;
	rmSync(home, { recursive: true, force: true });
	mkdirSync(home);
	const { stdout: token } = await execa('sh', [`${folder}/service-shrinking/gitea.sh`, home]);
	const only = ['labels', 'releases'].map((name) => `only /api/v1/repos/{owner}/{repo}/${name}`);
	const hints = [`header Authorization: token ${token}`, '{owner} = tester', '{repo} = repo', ...only].join('\n');
	const program = { command: () => [`${home}/gitea`, 'web'], port: 4105 };
	return () => describedService({ name: 'gitea', program, description: '/swagger.v1.json', hints });
}

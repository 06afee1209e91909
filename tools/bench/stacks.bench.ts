import { resolve } from 'node:path';
import { execa } from 'execa';
import pg from 'pg';
import { type PartialTestOptions, resolveOptions } from '../../harness/controller/prepare/resolve-options.ts';
import { runTest } from '../../harness/controller/run-test.ts';
import { versions } from '../../harness/controller/store/versions.ts';
import { asyncClient, defineSystem, type RuntimeName, type System, textOfError } from '../../harness/model/index.ts';
import type { RoleDefinitions } from '../../harness/model/system/role-definition.ts';
import { createRuntime } from '../../harness/runtimes/index.ts';
import { measureThread } from '../../harness/runtimes/shared/host/cpu-time.ts';
import { loadLibC } from '../../harness/runtimes/shared/linux-abi/libc.ts';
import { countStops } from '../../harness/runtimes/simulation/linux/kernel/tracee.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { registry } from '../../registry.ts';
import { postgresql, redis, serviceWorkloads } from '../../systems/index.ts';
import { type Measurement, median } from './measurement.ts';

const folder = resolve('tools/bench/stacks');
const operationsPerSecond = 50;
const timeMs = 4_000;
/** The run whose ptrace stops are counted. Restarts cause most of them, and a nemesis would vary their number with the checkout's path. */
const fixedRun = { schedule: 'every 700ms crash all for 200ms', timeMs: 3_000, recoveryMs: 2_000, rate: 20 };

const words = (line: string): readonly string[] => line.split(' ');
const web = (line: string, ...dependsOn: string[]) => ({ command: words(line), port: 8080, dependsOn });

/** Each stack answers `POST /ids` with a new id from its database. */
const stacks: Readonly<Record<string, RoleDefinitions>> = {
	django: { db: postgresql, web: web('.venv/bin/gunicorn --bind :8080 --workers 2 app', 'db') },
	fastapi: { db: postgresql, web: web('.venv/bin/uvicorn --host 0.0.0.0 --port 8080 app:app', 'db') },
	celery: {
		redis,
		worker: { command: words('.venv/bin/celery --app app worker --concurrency 2'), dependsOn: ['redis'] },
		web: web('.venv/bin/gunicorn --bind :8080 --workers 2 app:web', 'worker'),
	},
	express: { db: postgresql, web: web('node app.mjs', 'db') },
	next: {
		db: postgresql,
		web: { ...web('node_modules/.bin/next start -p 8080', 'db'), env: { NEXT_TELEMETRY_DISABLED: '1' } },
	},
	spring: { db: postgresql, web: web('java -jar target/ids.jar', 'db') },
	grpc: {
		redis,
		tickets: { command: words('target/ids tickets'), port: 9090, dependsOn: ['redis'] },
		web: web('target/ids gateway', 'tickets'),
	},
	tokio: { redis, web: web('target/release/ids', 'redis') },
	rails: {
		db: postgresql,
		redis,
		worker: { command: words('sidekiq -r ./app.rb'), dependsOn: ['db', 'redis'] },
		web: web('puma -p 8080', 'worker'),
	},
	php: {
		db: postgresql,
		web: { ...web(`nginx -c ${folder}/php/nginx.conf`, 'db'), sidecars: [words('php-fpm8.2 -R -y fpm.conf')] },
	},
};

const chosen = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',') ?? Object.keys(stacks);

/**
 * Minimal applications on common stacks, with their default settings. For each: whether it runs in the simulation, whether it repeats
 * its trace hash, and the CPU time of the repetition against that of the programs alone for the same requests on Linux.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const problem = loadLibC();
	if (problem !== undefined) throw new Error(problem);
	const rows: Measurement[] = [];
	for (const name of chosen) {
		await execa('sh', [`${folder}/build.sh`, name]);
		const row = await measure(name).catch((error) => ({ value: Number.POSITIVE_INFINITY, error: textOfError(error) }));
		rows.push({ bench: `stacks/${name}`, unit: 'times Linux', ...row });
		yield rows.at(-1)!;
	}
	const working = rows.filter((row) => row['runs'] && row['repeats']).length;
	yield { bench: 'stacks/working', value: working, unit: 'stacks', of: rows.length };
	yield { bench: 'stacks/median', value: median(rows.map(({ value }) => value)), unit: 'times Linux' };
}

async function measure(name: string) {
	const before = process.cwd();
	process.chdir(`${folder}/${name}`);
	try {
		const system = systemOf(name);
		const first = await run(system, 'sim');
		const second = await run(system, 'sim');
		const fixed = await run(system, 'sim', fixedRun);
		const onLinux = await run(system, 'process');
		const linuxSeconds = onLinux.seconds - onLinux.ownSeconds;
		return {
			value: rounded(second.seconds / linuxSeconds),
			runs: first.valid === true && first.operations.fail + first.operations.info === 0,
			repeats: first.traceHash === second.traceHash,
			cpuSeconds: { first: rounded(first.seconds), second: rounded(second.seconds), linux: rounded(linuxSeconds) },
			operations: { sim: first.operations, linux: onLinux.operations },
			fixedRun: { stops: fixed.stops, traceHash: fixed.traceHash },
			shareOfPrograms: rounded(1 - second.ownSeconds / second.seconds),
		};
	} finally {
		process.chdir(before);
	}
}

function systemOf(name: string): System {
	const nodes = stacks[name]!;
	return defineSystem({
		name,
		nodes,
		async bootstrap({ address }) {
			if (!('db' in nodes)) return;
			const client = new pg.Client({ ...address('db'), user: 'postgres' });
			await client.connect();
			await client.query('CREATE TABLE tickets (id serial PRIMARY KEY)').finally(() => client.end());
		},
		createClient: asyncClient(({ home, http }) => ({
			async invoke() {
				const { status, text } = await http(home, 'POST', '/ids');
				return status === 200
					? { type: 'ok', value: JSON.parse(text).id }
					: { type: 'info', error: `status ${status}` };
			},
		})),
		workloads: serviceWorkloads.filter((workload) => workload.name === 'unique-ids'),
		defaults: { timeMs, recoveryMs: 0, rate: operationsPerSecond, concurrency: 5, operationTimeoutMs: 30_000 },
	});
}

/** `seconds` is the CPU time of the process tree, and `ownSeconds` that of Faultline. */
async function run(system: System, runtime: RuntimeName, given: Partial<PartialTestOptions> = {}) {
	const own = { ...registry, systems: [system] };
	const options = resolveOptions({ system: system.name, runtime, nemeses: [], ...given }, own, () => '1');
	const programsMs = measurePrograms();
	const usage = process.cpuUsage();
	const stopsBefore = countStops();
	const { verdict } = await runTest(options, { registry: own, runtime: createRuntime(options), versions });
	const { user, system: kernel } = process.cpuUsage(usage);
	const ownSeconds = (user + kernel) / 1e6;
	return { ...verdict, seconds: ownSeconds + programsMs() / 1000, ownSeconds, stops: countStops() - stopsBefore };
}

/** The CPU time of the processes that this thread starts, in milliseconds. */
function measurePrograms(): () => number {
	const tree = measureProcessTree();
	const thread = measureThread();
	return () => tree() - thread();
}

function rounded(value: number): number {
	return Number(value.toPrecision(2));
}

import { spawnSync } from 'node:child_process';
import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { readRecord } from '../../../campaign/journal/read-record.ts';
import { RedisServer } from '../../../campaign/queue/fixtures/redis-server.ts';
import { type CliProgram, type RunningCli, setUpProgram } from '../../../cli/testing/program.ts';
import { ensureBaseImage } from '../../../runtimes/docker/base-image.ts';
import { describeWithEngine, engine } from '../../../runtimes/fixtures/docker-engine.ts';
import { whyNoLinuxSimulation } from '../../../runtimes/simulation/linux/index.ts';
import { secretsBelow, secretsIn } from './fixtures/find-leaks.ts';

const places = ['header', 'tenant', 'field', 'path', 'prefix', 'option', 'url', 'passed', 'file', 'mounted'] as const;
const secret = Object.fromEntries(places.map((place) => [place, `k7-${place}-9Zq`])) as Record<
	(typeof places)[number],
	string
>;
const secrets = Object.values(secret);
const hints = [
	`header Authorization: Bearer ${secret.header}`,
	'header X-Tenant: $TENANT',
	`notes.password = "${secret.field}"`,
	`{access_key} = ${secret.path}`,
	'durable',
].join('; ');
const short = [
	'--schedule',
	'at 5s crash all for 100ms',
	'--time',
	'6s',
	'--recovery',
	'1s',
	'--rate',
	'10',
	'--concurrency',
	'2',
];
const hasRedis =
	process.env['FAULTLINE_REQUIRE_SERVERS'] === '1' || spawnSync('redis-server', ['--version']).status === 0;

function setUp(): CliProgram {
	const program = setUpProgram({
		TENANT: secret.tenant,
		SHOP_PASSED: secret.passed,
		GITHUB_STEP_SUMMARY: 'out/summary.md',
		FAULTLINE_QUEUE_KEY: 'the key of this project',
		FAULTLINE_EXPLAIN: 'on',
	});
	copyFileSync(new URL('fixtures/careless-service.mjs', import.meta.url), join(program.folder, 'service.mjs'));
	program.write('shop.env', `SHOP_FILE_TOKEN=${secret.file}`);
	return program;
}

/** Expects an exit code and no secret in the output. Returns the output. */
async function outputOf(running: RunningCli, exitCode: number): Promise<string> {
	const result = await running;
	const output = `${result.stdout}\n${result.stderr}`;
	expect(result.exitCode, output).toBe(exitCode);
	expect(secretsIn(output, secrets), output).toEqual([]);
	return output;
}

/** Expects secrets only in the logs of nodes. Returns those, which shows that the service had them. */
function expectOnlyInLogs(folder: string): readonly string[] {
	const found = Object.entries(secretsBelow(folder, secrets));
	expect(found.filter(([path]) => !/\/nodes\/[\w-]+\.log$/.test(path))).toEqual([]);
	return secrets.filter((one) => found.some(([, inLog]) => inLog.includes(one)));
}

it('finds a secret inside layers of Base64 and gzip', () => {
	const packet = JSON.stringify({ base64: btoa(`\0Bearer ${secret.header}\r\n`) });
	expect(secretsIn(`<script>"${gzipSync(packet).toString('base64')}"</script>`, secrets)).toEqual([secret.header]);
});

describe.skipIf(whyNoLinuxSimulation() !== undefined)('secrets in a command line (needs the simulation)', () => {
	const program = setUp();
	const out = join(program.folder, 'out');
	const command = `SHOP_TOKEN=${secret.prefix} SHOP_DB=postgres://shop:${secret.url}@db/shop node service.mjs --api-key ${secret.option}`;
	const test = ['--port', '8080', '--hints', hints, '--env', 'SHOP_PASSED', '--env-file', 'shop.env', ...short];
	const exported = [
		`export SHOP_TOKEN=${secret.prefix} FAULTLINE_SECRET_PASSWORD=${secret.url} FAULTLINE_SECRET_API_KEY=${secret.option}`,
		`FAULTLINE_SECRET_AUTHORIZATION=${secret.header} FAULTLINE_SECRET_PASSWORD_2=${secret.field} FAULTLINE_SECRET_ACCESS_KEY=${secret.path}`,
		'FAULTLINE_EXPLAIN=off;',
	].join(' ');

	it('are in nothing that a run writes or prints, and a replay takes them from the environment', async () => {
		const output = await outputOf(program.start('run', command, ...test, '--seed', '1', '--out', 'out/run'), 1);
		expect(output).toContain('export SHOP_TOKEN=… FAULTLINE_SECRET_PASSWORD=…');
		expect(expectOnlyInLogs(out)).toEqual(secrets.filter((one) => one !== secret.mounted));
		expect(await outputOf(program.start('replay', 'out/run/latest'), 254)).toContain('variable SHOP_TOKEN');

		const { traceHash } = JSON.parse(readFileSync(join(out, 'run/latest/verdict.json'), 'utf8'));
		const [printed] = /npx faultline run .*/.exec(output) ?? [];
		expect(await outputOf(program.paste(`${exported} ${printed} --json --out out/again`), 1)).toContain(traceHash);
		const replayed = await outputOf(program.paste(`${exported} npx faultline replay out/run/latest`), 1);
		expect(replayed).toContain('Identical: ');
		await outputOf(program.paste(`${exported} npx faultline replay out/run/latest --at 1s -- log n1`), 0);
	});

	it('are in no report, repro or finding of a campaign, and the repro still fails', async () => {
		const reports = [
			'--reporter',
			'list,html,json,junit,github,blob',
			'--findings',
			'out/findings',
			'--out',
			'out/campaign',
		];
		// To classify a finding, the campaign tries milder faults in up to 42 runs. With this option the first of them fails.
		const forgetful = `${command} --forget-in-pause`;
		await outputOf(
			program.start('campaign', forgetful, ...test, '--seeds', '1', '--shrink-budget', '1s', ...reports),
			1,
		);
		expect(readdirSync(out)).toEqual(expect.arrayContaining(['campaign', 'findings', 'summary.md']));
		expect(readdirSync(join(out, 'findings'))).not.toEqual([]);
		expectOnlyInLogs(out);
		await outputOf(program.paste(`${exported} npx faultline replay out/campaign/latest/repro.json`), 1);
	});

	it('are in no error, which may quote the log or the arguments', async () => {
		const failing = ['run', `${command} --exit`, ...test, '--out', 'out/failed', '--debug', '--json'];
		const { exitCode, stdout, stderr } = await program.start(...failing);
		expect([exitCode === 0, stderr]).toEqual([false, expect.stringContaining('starting with')]);
		expect(secretsIn(`${stdout}${stderr}`, secrets)).toEqual([]);
		expectOnlyInLogs(join(out, 'failed'));
		expect(await outputOf(program.start('run', command, ...test, '--hints', hints), 254)).toContain('`--hints` once');
	});

	it.skipIf(!hasRedis)('reach the workers of a queue (needs Redis)', async () => {
		const redis = await RedisServer.start((port) => ['--port', port]);
		const worker = program.start('worker', '--queue', redis.url, '--jobs', '1');
		try {
			const queued = [
				'--queue',
				redis.url,
				'--queue-files',
				'shop.env,service.mjs',
				'--out',
				'out/queued',
				'--shrink-budget',
				'0s',
			];
			await outputOf(program.start('campaign', command, ...test, '--seeds', '1', ...queued), 1);
			expect(readRecord(join(out, 'queued/journal.jsonl')).runs).toMatchObject([{ result: 'invalid' }]);
			expect(expectOnlyInLogs(join(out, 'queued'))).toContain(secret.header);
		} finally {
			worker.kill('SIGTERM');
			await worker;
			await redis.stop();
		}
	});
});

describeWithEngine('secrets in a Compose file', () => {
	const program = setUp();

	it('are in nothing that a run writes or prints, nor in the module of `--write`', async () => {
		program.write('signing.txt', secret.mounted);
		const shop = {
			image: await ensureBaseImage(engine),
			command: ['/bin/node', '/app/service.mjs', '--api-key', secret.option],
			working_dir: '/data',
			expose: ['8080'],
			volumes: ['./service.mjs:/app/service.mjs:ro', '/data'],
			environment: { SHOP_TOKEN: secret.prefix, SHOP_DB: `postgres://shop:${secret.url}@db/shop` },
			env_file: ['shop.env'],
			secrets: ['signing'],
			labels: { 'faultline.hints': hints.replace('$', '$$$$') },
		};
		program.write(
			'compose.yaml',
			JSON.stringify({ services: { shop }, secrets: { signing: { file: 'signing.txt' } } }),
		);
		await outputOf(program.start('run', 'compose.yaml', ...short, '--seed', '1', '--out', 'out'), 1);
		expect(expectOnlyInLogs(join(program.folder, 'out'))).toEqual(secrets.filter((one) => one !== secret.passed));
		await outputOf(program.start('run', 'compose.yaml', '--write'), 0);
		const module = readFileSync(join(program.folder, 'shop.faultline.ts'), 'utf8');
		expect([secretsIn(module, secrets), module]).toEqual([
			[],
			expect.stringContaining('FAULTLINE_SECRET_AUTHORIZATION'),
		]);
	});
});

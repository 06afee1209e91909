import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Queue } from 'bullmq';
import { execa } from 'execa';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { setUpCampaigns, short, slowAndWrongIn, slowCampaign, unshrunk } from '../../cli/testing/campaigns.ts';
import { type RunningCli, stderrOf } from '../../cli/testing/program.ts';
import { secretsIn } from '../../controller/store/secrets/fixtures/find-leaks.ts';
import { readRecord } from '../journal/read-record.ts';
import { endedRun } from '../testing/runs.ts';
import { pack } from './archive.ts';
import { createBundle } from './bundle.ts';
import { RedisServer } from './fixtures/redis-server.ts';
import { ProjectKey } from './project-key.ts';
import { ProjectStore } from './project-store.ts';
import { queueNameOf, sha256 } from './protocol.ts';

const secret = 'the secret of this project';
const hasRedis =
	process.env['FAULTLINE_REQUIRE_SERVERS'] === '1' ||
	(await execa('redis-server', ['--version'], { reject: false })).exitCode === 0;
if (!hasRedis) console.log('redis-server is not installed: tests of the queue are skipped');

/** Collects the notes of a running program. */
function notesOf(running: RunningCli): () => string {
	let text = '';
	running.stderr.on('data', (chunk) => {
		text += chunk;
	});
	return () => text;
}

describe.skipIf(!hasRedis)('a campaign with a queue', () => {
	const program = setUpCampaigns({ FAULTLINE_QUEUE_KEY: secret });
	const options = [
		'--seeds',
		'1..40',
		'--nemesis',
		'none',
		'--time',
		'200ms',
		'--recovery',
		'0s',
		'--shrink-budget',
		'0s',
	];
	const runsIn = (out: string) => readRecord(join(program.folder, out, 'journal.jsonl')).runs;
	const resultsIn = (out: string) =>
		runsIn(out)
			.map(({ seed, result, traceHash }) => `${seed} ${result} ${traceHash}`)
			.sort();
	let server: RedisServer;
	let url: string;
	let worker: RunningCli;
	let workerNotes: () => string;

	beforeAll(async () => {
		server = await RedisServer.start((port) => ['--port', port, '--requirepass', 'swordfish']);
		url = server.url.replace('//', '//default:swordfish@');
		// A package as pnpm installs it.
		mkdirSync(join(program.folder, 'node_modules/.store/node_modules/rate'), { recursive: true });
		program.write('node_modules/.store/node_modules/rate/package.json', '{}');
		program.write('node_modules/.store/node_modules/rate/index.js', 'module.exports = 15;');
		symlinkSync('.store/node_modules/rate', join(program.folder, 'node_modules/rate'));
		const counter = fileURLToPath(new URL('../../runtimes/shared/assertions/fixtures/counter.ts', import.meta.url));
		program.write(
			'faultline.config.ts',
			`import { counter } from '${relative(program.folder, counter)}';`,
			"import rate from 'rate';",
			'export default { systems: [counter], rate };',
		);
	});
	afterAll(async () => {
		worker?.kill('SIGKILL');
		await server.stop();
	});

	it('counts each run once although Redis loses everything, with the results of a local campaign', async () => {
		const campaign = program.start(
			'campaign',
			...options,
			'--queue',
			url,
			'--out',
			'queued',
			'--reporter',
			'list,html',
		);
		await expect.poll(notesOf(campaign), { timeout: 120_000 }).toContain('Waiting for a worker');
		await server.restart();
		worker = program.start('worker', '--queue', url, '--jobs', '1');
		workerNotes = notesOf(worker);
		const { exitCode, stdout } = await campaign;
		expect(exitCode).toBe(1);
		await program.start('campaign', ...options, '--jobs', '1', '--out', 'local');
		expect(resultsIn('queued')).toHaveLength(40);
		expect(resultsIn('queued')).toEqual(resultsIn('local'));
		expect(new Set(runsIn('queued').map(({ result }) => result))).toEqual(new Set(['valid', 'invalid']));

		const folder = runsIn('queued').find(({ directory }) => directory !== null)?.directory as string;
		expect(folder).toContain(join(program.folder, 'queued'));
		expect(stdout).toMatch(/^✗ .* invalid: /m);
		const texts = [
			stdout,
			...[`${folder}/test.json`, `${folder}/report.html`, `${folder}/../index.html`].map((file) =>
				readFileSync(file, 'utf8'),
			),
		];
		expect(texts.filter((text) => /swordfish|faultline-\w+\/queue\//.test(text))).toHaveLength(0);
	});

	it('lets a run find its anomaly after the end of the budget', async () => {
		const config = program.writeConfig('slow.config.ts', slowAndWrongIn(2), '');
		const args = [...short, ...unshrunk, ...slowCampaign, '--out', program.newOut(), '--queue', url];
		expect(await program.start('campaign', config, ...args)).toMatchObject({ exitCode: 1 });
	});

	it('drops a job that the key has not encrypted, and refuses another version of Node', async () => {
		const redis = new Redis(url, { maxRetriesPerRequest: null });
		const store = new ProjectStore(redis, new ProjectKey(secret));
		const { release } = (await store.list('worker'))[0]!;
		const queue = new Queue(queueNameOf(release), { connection: redis, prefix: store.prefix });
		const stranger = new ProjectStore(redis, new ProjectKey('the secret of a stranger'));
		await queue.add('batch', stranger.seal({ campaign: 'a', session: 'b', runs: [] }));
		await store.announce('campaign', {
			id: 'a',
			session: 'b',
			host: 'elsewhere',
			release: { ...release, node: 'v99.0.0' },
			bundle: '',
			cwd: '/',
			out: '/',
			configFile: null,
			builds: {},
			runTimeoutMs: 1,
			secrets: {},
		});
		await expect.poll(workerNotes).toContain('Dropped a job that is not encrypted with the project key.');
		await expect
			.poll(workerNotes)
			.toContain(`Refused the campaign of elsewhere: it has Node v99.0.0, not ${process.version}.`);
		await queue.close();
		redis.disconnect();
		worker.kill('SIGTERM');
		expect((await worker).exitCode).toBe(0);
	});

	it('stores nothing in Redis that can be read without the key', async () => {
		const password = 'made-up-Zq8v2LkP0a';
		const logged = 'logged-Rt77xxW4mB';
		const host = 'host-9cYe1UhN5s';
		program.write('.env', `DB_PASSWORD=${password}`);
		const bundle = await createBundle({ configFile: null, builds: {}, included: [join(program.folder, '.env')] });
		const folder = pack([{ path: 'nodes/n1.log', content: Buffer.from(logged), mode: 0o644 }]);
		const report = { type: 'results', results: [{ number: 1, run: endedRun(1), folder }] } as const;
		expect([secretsIn(bundle, [password]), secretsIn(folder, [logged])]).toEqual([[password], [logged]]);

		const redis = new Redis(url);
		const store = new ProjectStore(redis, new ProjectKey('the secret of a third project'));
		await store.keepBundle(sha256(bundle), bundle);
		await store.report('session', report);
		await store.announce('campaign', {
			id: 'a',
			session: 'session',
			host,
			release: { faultline: '', code: '', node: '' },
			bundle: sha256(bundle),
			cwd: '/',
			out: '/',
			configFile: null,
			builds: {},
			runTimeoutMs: 1,
			secrets: { DB_PASSWORD: password },
		});
		const stored: Buffer[] = [Buffer.from(store.seal({ campaign: 'a', session: host, runs: [] }))];
		for (const name of await redis.keys(`${store.prefix}:*`)) {
			const type = await redis.type(name);
			stored.push(Buffer.from(name));
			if (type === 'string') stored.push((await redis.getBuffer(name))!);
			else stored.push(...(await (type === 'list' ? redis.lrangeBuffer(name, 0, -1) : redis.smembersBuffer(name))));
		}
		expect(stored).toHaveLength(9);
		for (const value of stored) {
			expect(secretsIn(value, [password, logged, host, sha256(bundle)])).toEqual([]);
			// An archive is compressed, so its text would not show within a larger value.
			for (const archive of [bundle, folder]) expect(value.includes(archive.subarray(-16))).toBe(false);
		}
		expect(await store.bundle(sha256(bundle))).toEqual(bundle);
		expect(await store.nextReport('session')).toEqual(report);
		redis.disconnect();
	});

	it('says why Redis refuses the login', async () => {
		const refused = await program.start('worker', '--queue', url.replace('swordfish', 'trout'));
		expect(stderrOf(refused)).toMatch(/^faultline: Cannot use Redis at 127\.0\.0\.1:\d+: WRONGPASS[^\n]*$/);
		expect(refused.exitCode).toBe(255);
	});
});

import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { missingFrom } from '../../runtimes/shared/host/local-programs.ts';
import { whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { setUpProgram } from '../testing/program.ts';

const short = [
	'--port',
	'8080',
	'--nemesis',
	'none',
	'--time',
	'1s',
	'--recovery',
	'100ms',
	'--rate',
	'20',
	'--seed',
	'1',
];
const lacksServers = missingFrom(['redis-server', 'psql']).length > 0 && process.env['CI'] === undefined;

describe.skipIf(whyNoPython !== undefined)('the first run of a service (needs Python and the simulation)', () => {
	const { start, write, folder } = setUpProgram();
	copyFileSync('systems/services/openapi/fixtures/mounted-api.py', join(folder, 'app.py'));

	it('stops if every request gets 404, and names the description and a better one', async () => {
		const { exitCode, stderr } = await start('run', 'python3 app.py', ...short);
		expect(stderr).toContain(
			'each got 404, beginning with `POST /things`. Faultline used the description /openapi.json.',
		);
		expect(stderr).toContain('Try `--openapi /api/openapi.json`');
		expect(exitCode).toBe(254);
	});

	it('takes the better description by itself if a read shows the difference', async () => {
		const { exitCode, stdout } = await start('run', 'MODE=list python3 app.py', ...short);
		expect(stdout).toContain('3 checked against a model');
		expect(exitCode).toBe(0);
	});

	it('stops if every request gets 401', async () => {
		const { exitCode, stderr } = await start(
			'run',
			'MODE=locked python3 app.py',
			'--openapi',
			'/api/openapi.json',
			...short,
		);
		expect(stderr).toMatch(/each got 401.*description \/api\/openapi\.json.*header Authorization/);
		expect(exitCode).toBe(254);
	});

	it('names the users of the machine if its start misses one', async () => {
		write('start.sh', 'chown postgres . && exec python3 app.py');
		const { stderr } = await start('run', 'sh start.sh', ...short);
		expect(stderr).toContain('a simulated machine has only `root`, `daemon`, `www-data`, `server` and `nobody`');
	});

	it.skipIf(lacksServers)('gets an empty PostgreSQL and Redis from --with, also in its replay', async () => {
		const first = await start('run', 'MODE=list python3 app.py', '--with', 'redis,postgresql', ...short);
		expect(first.stdout, first.stderr).toMatch(/^replay .* --with postgresql,redis /m);
		expect(first.exitCode).toBe(0);
		expect((await start('replay')).stdout).toContain('Identical: ');
	});

	it('refuses another server in --with', async () => {
		const { stderr } = await start('run', 'python3 app.py', '--with', 'postgres', ...short);
		expect(stderr).toContain('Did you mean `postgresql`?');
	});
});

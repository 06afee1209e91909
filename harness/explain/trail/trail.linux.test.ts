import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { expect, it } from 'vitest';
import { defineSystem } from '../../../index.ts';
import { explain } from '../../../library/explain.ts';
import { run } from '../../../library/run.ts';
import { jobsWorkload, postgresql } from '../../../systems/index.ts';
import { framesToShow } from '../../model/index.ts';
import { describeInSimulation } from '../../runtimes/fixtures/installed-server.ts';

const source = fileURLToPath(new URL('fixtures/outbox.mjs', import.meta.url));
const tables =
	'CREATE TABLE orders (id int); CREATE TABLE outbox (id serial, item int); CREATE TABLE progress AS SELECT 0 AS sent';

function outbox(env: Record<string, string> = {}) {
	const command = (role: string) => [process.execPath, source, role];
	return defineSystem({
		name: 'outbox',
		nodes: {
			db: postgresql,
			api: { command: command('api'), port: 8080, replicas: 2, dependsOn: ['db'] },
			relay: { command: command('relay'), env, dependsOn: ['db'] },
			broker: { command: command('broker'), port: 8080, external: true },
		},
		async bootstrap({ address }) {
			const client = new pg.Client({ ...address('db'), user: 'postgres' }).on('error', () => {});
			await client.connect();
			await client.query(tables).finally(() => client.end());
		},
		workloads: [
			jobsWorkload({
				submit: ({ http, home }, id) => http(home, 'POST', `/${id}`),
				effects: { event: async ({ http }) => (await http('broker', 'GET', '/')).json() },
				settleMs: 1000,
				quietMs: 500,
			}),
		],
	});
}

const schedule = 'once when api-1 sends "INSERT INTO orders": pause it for 500ms';
const options = { seed: 1, schedule, time: '600ms', recovery: '300ms', rate: 15 };

describeInSimulation(outbox(), () => {
	it('shows two commits out of order, and the poll between them at its line', async () => {
		const failed = await run({ system: outbox(), ...options });
		const { steps, likelyCause } = (await explain(failed, { budget: '0s' })).story!;
		expect(steps.map(({ text }) => text).join('\n')).toMatch(
			/api-1 → db: INSERT INTO outbox.*api-2 → db: COMMIT.*relay → db: SELECT.*api-1 → db: COMMIT.*does not return.*ends/s,
		);
		expect(likelyCause?.text).toMatch(/^`SELECT id, item FROM outbox WHERE id > .*` skips a row that commits late/);
		const [frame] = framesToShow(likelyCause?.frames);
		expect(readFileSync(source, 'utf8').split('\n')[frame!.line! - 1]).toMatch(/The mistake/);
	});

	it('is valid without the cursor', async () => {
		expect((await run({ system: outbox({ FIXED: '1' }), ...options })).verdict.valid).toBe(true);
	});
});

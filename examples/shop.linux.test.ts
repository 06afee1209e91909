import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { run } from 'faultline';
import { beforeAll, expect, it, vi } from 'vitest';
import { describeInSimulation } from '../harness/runtimes/fixtures/installed-server.ts';

const before = process.cwd();
const folder = fileURLToPath(new URL('deployment', import.meta.url));
// The roles start in the folder that is current when the definition is loaded.
process.chdir(folder);
const { default: shop } = await import('./deployment/shop.faultline.ts');
process.chdir(before);

const afterInsert = 'once when api sends INSERT: crash it for 100ms';
const afterCharge = 'once when worker sends "POST /charges": crash it for 100ms';

async function verdictOf(bug: string, schedule: string) {
	vi.stubEnv('BUG', bug);
	return (await run({ system: shop, env: ['BUG'], seed: 1, schedule, time: '1s', recovery: '1s' })).verdict;
}

it('the docs show the definition of the shop, which has at most 30 lines', () => {
	const definition = readFileSync(`${folder}/shop.faultline.ts`, 'utf8');
	expect(readFileSync(`${folder}/../../docs/deployments.md`, 'utf8')).toContain(definition);
	expect(definition.trimEnd().split('\n').length).toBeLessThanOrEqual(30);
});

describeInSimulation(shop, () => {
	beforeAll(() => {
		process.chdir(folder);
		return () => process.chdir(before);
	});

	it('is valid if the API dies after a commit, and the worker after a charge', async () => {
		expect((await verdictOf('', `${afterInsert}; ${afterCharge}`)).valid).toBe(true);
	});

	it.each([
		['lost-job', afterInsert, 'final-checks'],
		['double-charge', afterCharge, 'exactly-once'],
	])('shows the bug %s', async (bug, schedule, checker) => {
		expect((await verdictOf(bug, schedule)).checkers[checker]?.valid).toBe(false);
	});
});

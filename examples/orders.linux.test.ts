import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { run } from '../library/run.ts';
import { ordersIn } from './orders/orders.ts';

/** Languages that no other test runs, with a program that each needs. The benchmark `languages` has all bugs of all services. */
const needed = { php: 'nginx', rust: 'rustc', cpp: 'g++' } as const;

const caches = resolve('node_modules/.cache'); // Programs in the simulation do not see the host's /tmp.
mkdirSync(caches, { recursive: true });
const folder = mkdtempSync(join(caches, 'faultline-orders-'));
cpSync(fileURLToPath(new URL('orders', import.meta.url)), folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const isInstalled = (program: string): boolean =>
	`${process.env['PATH']}:/usr/sbin`.split(':').some((path) => existsSync(resolve(path, program)));

for (const [language, program] of Object.entries(needed)) {
	const isMissing = whyNoLinuxSimulation() !== undefined || !isInstalled(program);
	it.skipIf(isMissing)(`a service in ${language} loses an order that it acknowledged too early, twice alike`, () =>
		expectLoss(language),
	);
}

async function expectLoss(language: string): Promise<void> {
	await execa('sh', [join(folder, 'build.sh'), language]);
	const system = ordersIn(folder).find(({ name }) => name === `orders-${language}`);
	if (system === undefined) throw new Error(`There is no service in ${language}`);
	const judge = async () => {
		const options = {
			runtime: 'sim',
			schedule: 'every 300ms crash-lost all for 10ms',
			time: '1s',
			recovery: '300ms',
			seed: 1,
		} as const;
		return (await run({ system, mutant: 'early', ...options })).verdict;
	};
	const verdict = await judge();
	expect(verdict.checkers['set-full']?.valid).toBe(false);
	expect((await judge()).traceHash).toBe(verdict.traceHash);
}

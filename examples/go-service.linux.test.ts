import { beforeAll, describe, expect, it } from 'vitest';
import { compiled } from '../harness/runtimes/fixtures/compiled.ts';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { hasGo } from '../harness/runtimes/simulation/wasi/fixtures/toolchains.ts';
import { run } from '../library/run.ts';

describe.skipIf(!hasGo || whyNoLinuxSimulation() !== undefined)('a Go service with a leader', () => {
	beforeAll(async () => {
		process.env['GO_SERVICE'] = await compiled(new URL('go-service', import.meta.url), ['go', 'build']);
	}, 600_000);

	async function judge(options: {
		readonly seed: string;
		readonly time?: string;
		readonly mutant?: string;
		readonly schedule?: string;
	}) {
		const { default: system } = await import('./go-service/service.faultline.ts');
		const { verdict } = await run({ system, runtime: 'sim', ...options });
		return { valid: verdict.valid, hash: verdict.traceHash };
	}

	it('is correct, and does the same again with the same seed', async () => {
		const first = await judge({ seed: '1', time: '4s' });
		expect(first.valid).toBe(true);
		expect(await judge({ seed: '1', time: '4s' })).toEqual(first);
	});

	it('keeps what it has written when it is killed, and needs a sync only for power failures', async () => {
		const unsynced = { mutant: 'no-sync', seed: '1', time: '3s' };
		expect(await judge({ ...unsynced, schedule: 'at 2s crash-one for 200ms' })).toMatchObject({ valid: true });
		expect(await judge({ ...unsynced, schedule: 'at 2s crash-lost all for 200ms' })).toMatchObject({ valid: false });
	});

	it('answers wrongly with the bug old-cache, when a leader is elected again', async () => {
		const changing = { seed: '1', time: '6s', schedule: 'every 1500ms pause-leader for 1s' };
		expect(await judge({ ...changing, mutant: 'old-cache' })).toMatchObject({ valid: false });
		expect(await judge(changing)).toMatchObject({ valid: true });
	});

	it('answers wrongly with the bug no-fence', async () => {
		const schedule = 'every 1500ms pause-leader for 1s';
		expect(await judge({ seed: '1', time: '6s', schedule, mutant: 'no-fence' })).toMatchObject({ valid: false });
	});
});

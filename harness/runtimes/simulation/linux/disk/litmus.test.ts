import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { FileSystemName } from '../../../../model/index.ts';
import { compiled } from '../../../fixtures/compiled.ts';
import { missingFrom } from '../../../shared/host/local-programs.ts';
import { whyNoLinuxSimulation } from '../index.ts';
import { type LitmusCase, litmusCases, seenOn } from './fixtures/litmus-outcomes.ts';
import { modelOutcomes } from './fixtures/model-outcomes.ts';
import { realOutcomes } from './fixtures/real-outcomes.ts';

const source = fileURLToPath(new URL('fixtures/litmus.c', import.meta.url));
const cases = Object.entries(litmusCases);

/** Whether to skip tests, with the reason in the output. With the variable set, as in CI, they run and fail. */
function isSkipped(reason: string | undefined, variable: string): boolean {
	if (reason === undefined || process.env[variable] === '1') return false;
	console.log(`Litmus tests are skipped: ${reason}. ${variable}=1 fails instead.`);
	return true;
}

function whyMissing(...programs: readonly string[]): string | undefined {
	const missing = missingFrom(programs);
	return missing.length === 0 ? undefined : `there is no ${missing.join(', ')}`;
}

function whyNoMounts(fileSystem: string): string | undefined {
	if (process.getuid?.() !== 0 || spawnSync('unshare', ['--mount', 'true']).status !== 0) return 'mounts need root';
	if (!existsSync('/dev/loop-control')) return 'there are no loop devices';
	return whyMissing(`mkfs.${fileSystem}`);
}

function possibleOn(fileSystem: FileSystemName, litmus: LitmusCase): readonly string[] {
	const { cited } = litmus;
	return [...seenOn(fileSystem, litmus), ...(cited?.on.includes(fileSystem) ? [cited.outcome] : [])].sort();
}

it('has outcomes for each litmus program', () => {
	const names = [...readFileSync(source, 'utf8').matchAll(/CASE\((\w+)\),/g)].map(([, name]) => name);
	expect(Object.keys(litmusCases)).toEqual(names);
});

describe.skipIf(isSkipped(whyNoLinuxSimulation() ?? whyMissing('cc'), 'FAULTLINE_REQUIRE_LANGUAGES'))(
	'litmus programs',
	() => {
		let folder = '';
		let program = '';

		beforeAll(async () => {
			// The simulation hides `/tmp`.
			folder = mkdtempSync('/var/tmp/faultline-litmus-');
			program = await compiled(source, ['cc']);
		});
		afterAll(() => rmSync(folder, { recursive: true, force: true }));

		it('have exactly the outcomes in the model that were seen or have a source', () => {
			const expected = cases.map(([name, litmus]) => {
				const ext4 = possibleOn('ext4', litmus);
				const xfs = possibleOn('xfs', litmus);
				const btrfs = possibleOn('btrfs', litmus);
				return [name, { ext4, xfs, btrfs }] as const;
			});
			expect(modelOutcomes(program, Object.keys(litmusCases))).toEqual(new Map(expected));
		});

		for (const fileSystem of ['ext4', 'xfs'] as const) {
			const title = `have no outcome on a real ${fileSystem} that the model lacks`;
			it.skipIf(isSkipped(whyNoMounts(fileSystem), 'FAULTLINE_REQUIRE_DOCKER'))(title, { timeout: 300_000 }, () => {
				const real = realOutcomes(program, fileSystem, join(folder, fileSystem));
				for (const [name, litmus] of cases) {
					expect(possibleOn(fileSystem, litmus), name).toEqual(expect.arrayContaining(real.get(name)!));
					// Any `sync` on the host can hide an outcome, so only a quiet host is sure to see them all.
					if (process.env['FAULTLINE_LITMUS_EXACT'] === '1')
						expect(real.get(name), name).toEqual(seenOn(fileSystem, litmus));
				}
				// The power failures are real: they lose data.
				expect([...real.values()].flat()).toContain('unchanged');
			});
		}
	},
);

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { campaign } from '../../../library/campaign.ts';
import { registry as builtIn } from '../../../registry.ts';
import { versions } from '../../controller/store/versions.ts';
import type { System } from '../../model/index.ts';
import { joinConfig } from '../../options/config.ts';
import { createLocalExecutor } from '../workers/executor.ts';
import { cleanRunsNeeded } from './clean-runs.ts';
import { type Finding, findingsIn, readFinding } from './finding-files.ts';
import { createTill } from './fixtures/till.ts';
import { type Verification, verify } from './verify.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-findings-'));
const findings = join(folder, 'findings');
afterAll(() => rmSync(folder, { recursive: true }));

const broken = createTill({ forgets: true });
const correct = createTill();

async function night(system: System, seeds: string): Promise<readonly Finding[]> {
	await campaign({ systems: [system], seeds, findings, out: join(folder, 'runs') });
	return findingsIn(findings);
}

function verifyWith(system: System, from = findings): Promise<Verification> {
	const { registry } = joinConfig(builtIn, { systems: [system] }, null);
	const { signal } = new AbortController();
	return verify(readFinding('till', from).finding, {
		registry,
		signal,
		jobs: 1,
		firstSeed: 1000n,
		budgetMs: null,
		executor: createLocalExecutor({ registry, versions, signal }),
		isKnown: () => false,
		onProgress: () => {},
	});
}

describe('a finding', () => {
	beforeAll(async () => {
		const [finding, ...others] = await night(broken, '1..12');
		expect(others).toEqual([]);
		expect(finding?.finding).toMatchObject({ state: 'new', shape: ['a restart'], cleanRuns: 0 });
	});

	it.each([
		['present while the bug is there', broken, 'present'],
		['fixed without the bug', correct, 'fixed'],
		['not fixed by a checker that sees less', createTill({ forgets: true, checker: 'statistics' }), 'weaker'],
		['present even if the test writes nothing now', createTill({ forgets: true, writes: 0 }), 'present'],
	])('is %s', async (_, system, conclusion) => {
		expect((await verifyWith(system)).conclusion).toBe(conclusion);
	});

	it('cannot be verified without a variable that it needs, which is no weakening', async () => {
		const { createNode: _, ...rest } = correct;
		// biome-ignore lint/suspicious/noTemplateCurlyInString: a reference to a secret has this form
		const system: System = { ...rest, program: { kind: 'executable', command: ['true', '${UNSET_TOKEN}'] } };
		await expect(verifyWith(system)).rejects.toThrow('Expected the environment variable UNSET_TOKEN');
	});

	it('becomes known, fixed after enough clean runs, and is back when it shows again', async () => {
		const { finding: known } = (await night(broken, '21..32'))[0]!;
		expect(known).toMatchObject({ state: 'known', cleanRuns: 0 });
		expect((await night(correct, '41..41'))[0]?.finding).toMatchObject({ state: 'known', cleanRuns: 1 });
		expect((await night(correct, '41..41'))[0]?.finding.cleanRuns).toBe(1);
		expect((await night(correct, `51..${49 + cleanRunsNeeded(known.rate)}`))[0]?.finding).toMatchObject({
			state: 'fixed',
		});
		expect((await night(broken, '1..12'))[0]?.finding).toMatchObject({ state: 'back' });
	});
});

it('does not take the removal of the broken invariant for a fix', async () => {
	const withInvariant = (violation: string | undefined): System => ({
		...correct,
		invariants: [{ name: 'balanced', description: 'for this test', watch: () => ({ afterEvent: () => violation }) }],
	});
	const own = join(folder, 'invariant');
	await campaign({ systems: [withInvariant('it is not')], seeds: '1..3', findings: own, out: join(folder, 'runs') });
	expect(await verifyWith(withInvariant(undefined), own)).toMatchObject({ conclusion: 'fixed' });
	expect(await verifyWith(correct, own)).toMatchObject({
		conclusion: 'weaker',
		reasons: ['The system no longer has the invariant `balanced`.'],
	});
});

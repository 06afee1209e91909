import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { campaign } from '../../../library/campaign.ts';
import { run } from '../../../library/run.ts';
import { shrink } from '../../../library/shrink.ts';
import { set } from '../../../systems/servers/shared/workloads.ts';
import {
	asyncClient,
	defineChecker,
	describeTriggeredFault,
	faultPointCoverageOf,
	type System,
} from '../../model/index.ts';
import type { FaultlineConfig } from '../../options/define-config.ts';
import { python, whyNoPython } from '../../runtimes/simulation/linux/fixtures/python.ts';
import { findingsIn } from '../findings/finding-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-fault-points-'));
afterAll(() => rmSync(folder, { recursive: true }));

const createClient = asyncClient(({ home, http }) => ({
	async invoke({ f, value }) {
		const { status, text } = await (f === 'add' ? http(home, 'POST', `/${value}`) : http(home, 'GET', '/'));
		if (status !== 200) return { type: 'info', error: `status ${status}` };
		return { type: 'ok', value: f === 'add' ? value : JSON.parse(text) };
	},
}));

function serviceOf(name: string, fixed = ''): System {
	const file = fileURLToPath(new URL(`fixtures/${name}.py`, import.meta.url));
	const program = { command: () => [python, '-S', file], port: 8080, env: { FIXED: fixed }, dataFolder: '/data' };
	const traits = { description: name, nodeCount: 1, nemeses: ['crash'], mutants: [], hasLeader: false };
	return { name, program, createClient, workloads: [set], defaultWorkload: 'set', ...traits };
}

/** A campaign with all trials, and one short random run. */
async function search(system: System, config: FaultlineConfig = {}) {
	const short = { time: '300ms', recovery: '500ms', rate: 50, idleNemeses: 'allowed', shrinkBudget: '0s' } as const;
	const report = await campaign({
		systems: [system],
		out: join(folder, 'runs'),
		seeds: 1,
		faultPoints: 'all',
		steps: 3,
		recoveryLimit: '5s',
		...short,
		...config,
	});
	const [coverage] = faultPointCoverageOf(report.faultPointReports ?? []);
	const failures = coverage!.failures.map(({ type, fault }) => `${type}: ${fault && describeTriggeredFault(fault)}`);
	return { report, coverage: coverage!, failures };
}

describe.skipIf(whyNoPython !== undefined)(
	'triggered faults (need Python and the simulation)',
	{ timeout: 600_000 },
	() => {
		it('record a behavior to review once, and it hides no anomaly', async () => {
			const afterCrash = defineChecker({
				name: 'after-crash',
				description: 'an addition without an answer is suspicious',
				prepare:
					() =>
					({ history }) => {
						const open = [...history.operations()].filter(({ f, type }) => f === 'add' && type === 'info');
						const anomaly = { type: 'open', message: 'No answer.', operations: open.map(({ invoked }) => invoked) };
						const item = { behavior: 'open add', anomaly, reason: 'It may be intended', count: open.length };
						return { valid: true, anomalies: [], ...(open.length > 0 && { toReview: [item] }) };
					},
			});
			const workloads = [{ ...set, checkers: [{ checker: afterCrash.name }] }];
			const { report, coverage } = await search(
				{ ...serviceOf('truncate_and_write'), workloads, tolerates: ['crash'] },
				{ checkers: [afterCrash], steps: 2 },
			);
			expect(coverage.failures.flatMap(({ toReview = [] }) => toReview)).toEqual(['open add']);
			expect(coverage.failures.map(({ type }) => type)).toContain('failed-start');
			expect(report.runs.filter(({ mix, result }) => mix === 'fault-points' && result === 'unknown')).toMatchObject([
				{ toReview: [{ behavior: 'open add' }] },
			]);
		});

		it.each([
			['torn_record', /^failed-start: power failure \(\S+\) at serving write journal$/],
			['migration', /^failed-start: kill at first-start unlink items.db-journal$/],
			['two_copies', /^lost\S*: power failure \(middle-page\) at serving write state$/],
		])('find the bug of %s at its fault point', async (name, expected) => {
			const { report, failures } = await search(serviceOf(name), { bail: true });
			expect(failures).toContainEqual(expect.stringMatching(expected));
			expect(report.runs.at(-1)).toMatchObject({
				mix: 'fault-points',
				result: 'invalid',
				directory: expect.any(String),
			});
		});

		it('give one finding for a truncation, which is fixed when all fault points pass', async () => {
			const findings = join(folder, 'findings');
			const killed: System = { ...serviceOf('truncate_and_write'), tolerates: ['crash'] };
			const broken = await search(killed, { findings, shrinkBudget: '2s' });
			expect(broken.failures).toEqual([expect.stringMatching(/^failed-start: kill at \S+ create state.json$/)]);
			const [{ finding } = {}] = findingsIn(findings);
			expect(finding).toMatchObject({ state: 'new', shape: [expect.stringMatching(/^\S+ create state.json$/)] });

			const fixed = await search(serviceOf('truncate_and_write', '1'), { findings });
			expect([fixed.failures, fixed.report.passed]).toEqual([[], true]);
			expect(fixed.coverage).toMatchObject({ tried: fixed.coverage.faultPoints.length, isComplete: true });
			expect(findingsIn(findings).map((one) => one.finding.state)).toEqual(['fixed']);
		});

		it.each([
			['torn_record', 'all'],
			['two_copies', '1'],
		])('do not accuse the correct form of %s', async (name, fixed) => {
			const { report, coverage } = await search(serviceOf(name, fixed));
			expect([coverage.failures, coverage.undecided, report.passed]).toEqual([[], [], true]);
			expect(coverage.faultPoints.flatMap(({ tried }) => tried)).toEqual(expect.arrayContaining(['last-page', 'EIO']));
		});

		it('are also drawn within one run, whose repro hits the same call', async () => {
			const test = { nemesis: 'fault-point-kill', time: '2s', recovery: '1s', recoveryLimit: '2s', rate: 50, seed: 1 };
			const broken = await run({ system: serviceOf('truncate_and_write'), ...test });
			const { repro } = await shrink(broken, { budget: '3s' });
			expect(repro.options.scenario.faults.at(-1)?.fault).toMatchObject({
				at: { call: 'create', target: 'state.json' },
			});

			const fixed = await run({ system: serviceOf('truncate_and_write', '1'), ...test });
			expect(fixed.verdict.valid).toBe(true);
			expect(fixed.faults.filter(({ type }) => type === 'inject').length).toBeGreaterThan(1);
		});

		it('are found by a run without faults too, and listed once', async () => {
			const short = { nemeses: ['none'], time: '300ms', recovery: '100ms', seeds: '1..2', out: join(folder, 'found') };
			const report = await campaign({ systems: [serviceOf('truncate_and_write', '1')], ...short });
			const found = report.runs.flatMap(({ foundFaultPoints = [] }) => foundFaultPoints);
			expect(found.filter((one) => one.startsWith('serving rename'))).toHaveLength(1);
		});

		it('say so if the program has no file', async () => {
			const { coverage } = await search(serviceOf('no_file'));
			expect(coverage.obstacle).toContain('The program wrote no file');
		});
	},
);

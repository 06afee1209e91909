import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { History } from '../../../../harness/model/index.ts';
import { whyNoLinuxSimulation } from '../../../../harness/runtimes/simulation/linux/index.ts';
import { run } from '../../../../library/run.ts';
import { terminal } from '../../../../reports/index.ts';
import { describedService } from '../index.ts';
import { learnedRulesIn } from '../read-lessons.ts';

const fixture = (name: string): string => fileURLToPath(new URL(`../fixtures/${name}`, import.meta.url));
const lacksPython = spawnSync('python3', ['--version']).status !== 0;

interface Test {
	readonly description?: string;
	readonly hints?: string;
	readonly nemesis?: string;
	readonly seed?: number;
	readonly time?: string;
	readonly recovery?: string;
	readonly out?: string;
}

async function test([file = '', ...args]: readonly string[], { description = 'served', hints, ...options }: Test = {}) {
	const command = () => [file.endsWith('.py') ? 'python3' : process.execPath, fixture(file), ...args];
	const system = describedService({ name: 'service', program: { command, port: 8080 }, description, hints });
	const record = await run({
		system,
		runtime: 'sim',
		time: '4s',
		recovery: '500ms',
		nemesis: 'none',
		seed: 1,
		...options,
	});
	return { ...record, ...record.verdict.checkers['api-objects'], valid: record.verdict.valid };
}

describe.skipIf(whyNoLinuxSimulation() !== undefined)('a correct service (needs the simulation)', () => {
	it.each([
		['one-default', 'things.is_default'],
		['worker-moves-status', 'things.status'],
	])('with the rule %s is valid, and %s is named as skipped', async (rule, field) => {
		const { valid, remark } = await test(['business-rules.mjs', rule]);
		expect(valid).toBe(true);
		expect(remark).toContain(`Skipped ${field}: it changes without a request`);
	});

	it('whose objects displace each other from a rank shows that while it is learned', async () => {
		const { valid, history } = await test(['business-rules.mjs', 'ranks'], { time: '1s' });
		expect(valid).toBe(true);
		expect(learnedRulesIn(history.events())).toMatchObject([
			{ resource: { tracked: ['name', 'size'], volatile: ['rank'] } },
		]);
	});

	it('that returns an existing object for a second POST is left to review', async () => {
		expect(await test(['business-rules.mjs', 'get-or-create'])).toMatchObject({
			valid: 'unknown',
			toReview: [{ behavior: 'duplicated-id in things' }],
		});
	});

	it('whose objects expire is left to review after a sequential control run, and hints decide', async () => {
		const out = mkdtempSync(join(tmpdir(), 'faultline-control-run-'));
		onTestFinished(() => rmSync(out, { recursive: true }));
		const expires = ['business-rules.mjs', 'expires'];
		const result = await test(expires, { out });
		expect(result).toMatchObject({ valid: 'unknown', anomalies: [], toReview: [{ anomaly: { type: 'lost-object' } }] });
		const text = terminal(result, { color: false, width: 1000 });
		expect(text).toContain('To review: lost-object in things');
		expect(text).toContain('forbid: ["lost-object in things"]');
		const lines = readFileSync(join(out, 'latest', 'control-run.jsonl'), 'utf8')
			.trim()
			.split('\n');
		const control = [...History.of(lines.map((line) => JSON.parse(line))).operations()];
		expect(control.length).toBeGreaterThan([...result.history.operations()].length);
		expect(control.every(({ invoked }, i) => i === 0 || (control[i - 1]?.completed ?? 0) < invoked)).toBe(true);

		const allowed = await test(expires, { hints: `allow ${result.toReview?.[0]?.behavior}`, out });
		expect([allowed.valid, allowed.toReview, existsSync(join(out, 'latest', 'control-run.jsonl'))]).toEqual([
			true,
			undefined,
			false,
		]);
		const forbidden = await test(expires, { hints: `forbid ${result.toReview?.[0]?.behavior}` });
		expect(forbidden.valid).toBe(false);
		expect(terminal(forbidden, { color: false, width: 1000 })).toContain('The service did what a hint forbids.');
	});

	it('that answers one POST with 503 is valid', async () => {
		const { valid, toReview, verdict } = await test(['one-unavailable-post.mjs', '50']);
		expect([valid, toReview, verdict.operations.info]).toEqual([true, undefined, 1]);
	});

	describe.skipIf(lacksPython)('in Python (needs python3)', () => {
		it('whose list is the first page is valid', async () => {
			const { valid, remark } = await test(['first-page.py', '8080'], { seed: 3, time: '10s' });
			expect(valid).toBe(true);
			expect(remark).toContain('the list may be paginated');
		});

		it('that keeps its data in memory is valid under crashes and pauses if it is declared to', async () => {
			const options = {
				description: fixture('in-memory.yaml'),
				nemesis: 'crash,pause',
				seed: 4,
				time: '5s',
				recovery: '2s',
			};
			const declared = await test(['in-memory.py'], { ...options, hints: 'not durable' });
			expect([declared.valid, declared.toReview]).toEqual([true, undefined]);
			const { valid, toReview } = await test(['in-memory.py'], options);
			expect([valid, toReview?.[0]?.anomaly.type]).toEqual(['unknown', 'lost-data']);
		});

		it('that answers with 202 is valid', async () => {
			const { valid, toReview, remark } = await test(['accepted-changes.py'], {
				description: fixture('accepted-changes.yaml'),
				seed: 4,
			});
			expect([valid, toReview]).toEqual([true, undefined]);
			expect(remark).toContain('with status 202');
		});
	});
});

describe.skipIf(whyNoLinuxSimulation() !== undefined).each(['409', '429'])(
	'changes with status %s (needs the simulation)',
	(status) => {
		it('are to review if they have an effect, although learning sees that too', async () => {
			const { valid, toReview = [] } = await test(['rejected-changes.mjs', status, 'applied'], { time: '2s' });
			expect(valid).toBe('unknown');
			expect(toReview.map(({ behavior }) => behavior.split(' in ')[1])).toEqual(
				expect.arrayContaining(['things.likes', 'things.name']),
			);
		});

		it('are valid if they have none', async () => {
			const { valid, remark } = await test(['rejected-changes.mjs', status], { time: '2s' });
			expect(valid).toBe(true);
			expect(remark).not.toContain('Skipped');
		});
	},
);

describe.skipIf(whyNoLinuxSimulation() !== undefined)(
	'the total in the response to a like (needs the simulation)',
	() => {
		it.each(['earlier', 'earlier declines'])('is to review if it comes from an earlier read: %s', async (mode) => {
			const { valid, toReview = [] } = await test(['like-responses.mjs', ...mode.split(' ')], { time: '2s' });
			expect([valid, toReview.map(({ behavior }) => behavior)]).toEqual([
				'unknown',
				['wrong-response in things.likes'],
			]);
		});

		it.each(['later', 'previous', 'later declines'])('is valid with the total of %s', async (mode) => {
			const { valid, remark } = await test(['like-responses.mjs', ...mode.split(' ')], { time: '2s' });
			expect(valid).toBe(true);
			expect(remark).toContain('adds to likes');
		});
	},
);

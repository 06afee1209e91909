import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { hasBrowser, ReportBrowser, seriousBarriers } from '../fixtures/browser.ts';
import { explainedService } from '../fixtures/explained.ts';
import { layoutProblems } from '../fixtures/layout-problems.ts';
import { storyLines } from '../terminal/story.ts';
import { html } from './html.ts';

describe.runIf(hasBrowser)('the report of a explained service', async () => {
	const run = await explainedService();
	let browser: ReportBrowser;
	beforeAll(async () => {
		browser = await ReportBrowser.launch();
	});
	afterEach(() => browser.releasePages());
	afterAll(() => browser?.close());

	const open = (record = run) => browser.open(html(record), '.event-list time');

	it('has the cause and its line on the first screen, and the two sides in two columns', async () => {
		const { page, problems } = await open();
		const [left, right] = await Promise.all(
			[0, 1].map((side) => page.locator(`li > .side-${side}`).first().boundingBox()),
		);
		expect(left!.x + left!.width).toBeLessThan(right!.x);
		expect(right!.y).toBeLessThan(left!.y);
		const step = page.locator('.story-steps details');
		await step.getByText('save (store.py:33)').click();
		expect(await step.locator('.current').innerText()).toBe('os.replace("state.tmp", "state.json")\n');
		expect(await page.locator('.file-difference').innerText()).toMatch(
			/547 bytes before.*0 bytes after.*XFS.*-\{"stock": 5\}/s,
		);
		await page.setViewportSize({ width: 390, height: 700 });
		await page.evaluate('scrollTo(0, 0)');
		const { y, height } = (await page.locator('.confirmation').boundingBox())!;
		expect(y + height).toBeLessThan(700);
		expect(await page.locator('header').innerText()).toMatch(
			/without an fsync.*store\.py:33.*os\.replace.*Confirmed on Linux/s,
		);
		expect(problems).toEqual([]);
	});

	it('has requests, calls and logs in one list, tables, and filters by route', async () => {
		const { page, problems } = await open();
		const rows = page.locator('.event-list li');
		expect((await rows.allTextContents()).join('\n')).toMatch(
			/AUTH \*\*\* → OK.*rename\(state.*store\.py:33.*n1 saved\\u202e/s,
		);
		expect(html(run)).not.toMatch(new RegExp(`hunter2|${btoa('*2\r\n$4\r\nAUTH')}`));
		const route = page.locator('.event-filters').getByLabel('Route');
		expect(await route.locator('option').allTextContents()).toEqual(['any', 'AUTH', 'GET /items/{id}']);
		await route.selectOption('AUTH');
		await expect.poll(() => rows.count()).toBe(1);
		expect(await page.locator('.sequence-controls button').count()).toBeLessThan(25);
		expect(await page.locator('.coverage tbody tr').allTextContents()).toEqual([
			'POST /itemstestedunique:name color stock',
			'GET /items/{id}tested',
			'POST /uploadsnot testedits body is not JSON: multipart/form-data',
			expect.stringContaining('the restnot testedother runs call them'),
		]);
		expect(await page.locator('.server-errors tbody tr').allTextContents()).toEqual([
			'GET /items/{id} at n15002 ×0.006 s no active faultdatabase is locked',
		]);
		expect(problems).toEqual([]);
	});

	it('puts what does not explain a race after it: other files, and why it was not tried on Linux', async () => {
		const { likelyCause: _, files, ...race } = run.story!;
		const confirmation = { result: 'not-tried', text: 'the test has several nodes.' } as const;
		const story = { ...race, files: files.map(({ isDecisive: __, ...file }) => file), confirmation };
		const { page } = await open({ ...run, story });
		for (const text of [await page.locator('body').innerText(), storyLines(story, { color: false }).join('\n')]) {
			expect(text).not.toContain('-{"stock": 5}');
			expect(text.indexOf('Not tried on Linux')).toBeGreaterThan(text.indexOf('UPDATE items'));
		}
		await page.locator('.other-files > summary').click();
		expect(await page.locator('.other-files').innerText()).toContain('547 bytes before');
	});

	it('does not put the times of a smaller run on its own axis', async () => {
		const { page } = await open({ ...run, story: { ...run.story!, isShrunk: true } });
		expect(await page.locator('.story').innerText()).toContain('the smallest run');
		expect(await page.locator('.story a, .call-event').count()).toBe(0);
	});

	it('is accessible in both color schemes, and readable at every width', async () => {
		const { page } = await open();
		await page.evaluate('for (const one of document.querySelectorAll("details")) one.open = true');
		for (const colorScheme of ['light', 'dark'] as const) {
			await page.emulateMedia({ colorScheme });
			expect(await seriousBarriers(page)).toEqual([]);
		}
		expect(await layoutProblems(page)).toEqual([]);
	});
});

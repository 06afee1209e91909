import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { RunRecord } from '../../harness/model/index.ts';
import { hasBrowser, type Opened, ReportBrowser, seriousBarriers } from '../fixtures/browser.ts';
import { wrongClocks } from '../fixtures/clocks.ts';
import { brokenInvariant, writeSkew } from '../fixtures/cycle.ts';
import { lostElement } from '../fixtures/lost-element.ts';
import { manyCrashes } from '../fixtures/many-crashes.ts';
import { longWindedRun, nastyRun, nastyText } from '../fixtures/nasty.ts';
import { staleRead } from '../fixtures/stale-read.ts';
import { staleReadWithTrace, traceLines } from '../fixtures/trace.ts';
import { unknownRun, validRun } from '../fixtures/valid.ts';
import { html } from './html.ts';

describe.runIf(hasBrowser)('a report in a browser', () => {
	let browser: ReportBrowser;

	beforeAll(async () => {
		browser = await ReportBrowser.launch();
	});
	afterEach(() => browser.releasePages());
	afterAll(() => browser?.close());

	const open = (run: RunRecord, text = html(run)): Promise<Opened> => browser.open(text, '.uplot canvas');

	it('explains an anomaly: window, paths, faults, charts, replay', async () => {
		const steps = [{ time: 25e7, kind: 'fault', subject: 'n1', text: 'n1 is cut off' }] as const;
		const story = { headline: 'Stale read', isShrunk: true, traceHash: null, steps, files: [], gaps: [] } as const;
		const { page, problems, requests } = await open({ ...staleRead(), story, shrunk: { file: 'runs/x/repro.json' } });
		expect(await page.locator('h1').textContent()).toContain('Invalid');
		expect(await page.locator('main > section').first().textContent()).toMatch(/0\.250 s\s*n1 is cut off/);
		expect(await page.locator('.witness .bar text').allTextContents()).toEqual([
			'write k3 4',
			'write k3 5',
			'cas k3 5→6',
			'read k3 → 5',
			'read k3 → 4',
		]);
		expect(await page.locator('.witness .bar.failing text').allTextContents()).toEqual(['read k3 → 4']);
		expect(await page.locator('.witness .process').allTextContents()).toHaveLength(5);
		expect(await page.locator('.fault-lanes .span').count()).toBe(4);
		expect(await page.locator('.fault-lanes .window-mark').count()).toBe(1);
		expect(await page.locator('.fault-table tbody tr').count()).toBe(4);
		expect(await page.locator('.counts').textContent()).toMatch(
			/succeeded \(ok\)\d+.*failed \(fail\)\d+.*unknown outcome \(info\)\d+/,
		);
		expect(await page.locator('.uplot canvas').count()).toBe(2);
		expect(await page.locator('.replay code').textContent()).toContain('--mutant stale-reads --seed 4711');
		expect(problems).toEqual([]);
		expect(requests).toEqual([]);
	});

	it('links to each section from its top', async () => {
		const { page } = await open(staleRead());
		const headings = await page.locator('main h2').allTextContents();
		expect(await page.locator('.contents a').allTextContents()).toEqual(['Verdict', ...headings]);
	});

	it('shows other partial orders, and the timeline to scale', async () => {
		const { page, problems } = await open(staleRead());
		expect(await page.locator('.points circle').count()).toBe(3);
		await page.getByRole('button', { name: 'attempt 2' }).click();
		expect(await page.locator('.points circle').count()).toBe(4);
		expect(await page.locator('.steps .stuck').textContent()).toContain('must come next, but the state is 6');
		const widthOf = async () => (await page.locator('.bar.failing rect').boundingBox())?.width ?? 0;
		const inOrder = await widthOf();
		await page.getByRole('button', { name: 'to scale' }).click();
		// The bar covers 3 of about 600 milliseconds.
		expect(await widthOf()).toBeLessThan(inOrder / 5);
		expect(problems).toEqual([]);
	});

	it('draws overlapping bars if and only if the operations overlap', async () => {
		const { page } = await open(staleRead());
		const boxes = await page.locator('.witness .bar rect').all();
		const spans = await Promise.all(boxes.map((box) => box.boundingBox()));
		const [first, second, swap, goodRead, badRead] = spans.map((box) => ({
			start: box?.x ?? Number.NaN,
			end: (box?.x ?? Number.NaN) + (box?.width ?? Number.NaN),
		}));
		expect(first?.end).toBeLessThan(second?.start ?? 0);
		expect(swap?.start).toBeLessThan(second?.end ?? 0);
		expect(second?.end).toBeLessThan(goodRead?.start ?? 0);
		expect(goodRead?.end).toBeLessThan(badRead?.start ?? 0);
		expect(swap?.end).toBeGreaterThan(badRead?.end ?? Number.POSITIVE_INFINITY);
	});

	it('zooms all charts together, and back', async () => {
		const { page, problems } = await open(staleRead());
		const title = await page.locator('.fault-lanes .span title').nth(1).textContent();
		const span = page.locator('.fault-lanes .span', { hasText: title ?? '' }).locator('rect');
		const before = (await span.boundingBox())?.width ?? 0;
		await page.locator('.u-over').first().scrollIntoViewIfNeeded();
		const plot = await page.locator('.u-over').first().boundingBox();
		if (plot === null) throw new Error('Expected a chart');
		await page.mouse.move(plot.x + plot.width * 0.35, plot.y + 50);
		await page.mouse.down();
		await page.mouse.move(plot.x + plot.width * 0.6, plot.y + 50, { steps: 5 });
		await page.mouse.up();
		await expect.poll(async () => (await span.boundingBox())?.width ?? 0).toBeGreaterThan(before * 2);
		await page.getByRole('button', { name: 'whole run' }).click();
		await expect.poll(async () => (await span.boundingBox())?.width ?? 0).toBeCloseTo(before, 0);
		expect(problems).toEqual([]);
	});

	it('merges thousands of faults that are too close together, and divides their table into pages', async () => {
		const { page, problems } = await open({ ...staleRead(), faults: manyCrashes() });
		expect(await page.locator('*').count()).toBeLessThan(5_000);
		expect(await page.locator('.fault-lanes title').first().textContent()).toMatch(/4,000 times crash .* zoom in/);
		await page.getByText('too close together').first().waitFor();
		const rows = page.locator('.fault-table tbody tr');
		expect(await rows.count()).toBe(200);
		await page.locator('.fault-table').getByRole('button', { name: 'end' }).click();
		await page.getByText('3,801 to 4,000 of 4,000 faults').waitFor();
		expect(await rows.last().textContent()).toContain('999.750 s');
		expect(problems).toEqual([]);
	});

	it('filters operations by key, client and outcome, and selects a key from the address', async () => {
		const { page, problems } = await open(staleRead());
		const filters = page.locator('.filters');
		const rows = page.locator('.operation-table tbody tr');
		await filters.getByLabel('Key').fill('k3');
		await filters.getByLabel('Client').fill('4');
		await expect.poll(() => rows.count()).toBe(1);
		expect(await rows.first().textContent()).toContain('read k3 → 4');
		await filters.getByLabel('Client').fill('');
		await filters.getByLabel('Outcome').selectOption('info');
		await expect.poll(() => rows.count()).toBe(1);
		await page.locator('.witness figcaption a').click();
		await expect.poll(() => rows.count()).toBe(5);
		expect(problems).toEqual([]);
	});

	it('zooms over nodes and faults, and describes the point under the pointer', async () => {
		const { page, problems } = await open(staleRead());
		const lanes = page.locator('.fault-lanes');
		await lanes.locator('.span').first().hover();
		await expect.poll(() => lanes.locator('.readout').textContent()).toContain('crash');
		const { x, y, width } = (await lanes.boundingBox()) as { x: number; y: number; width: number };
		await page.mouse.move(x + width / 3, y + 30);
		await page.mouse.down();
		await page.mouse.move(x + width / 2, y + 30);
		await page.mouse.up();
		expect(await page.locator('.over-time fieldset output').first().textContent()).not.toMatch(/^0 s/);
		expect(problems).toEqual([]);
	});

	describe('the messages', () => {
		const ready = '.sequence svg';
		const openTrace = (hash = ''): Promise<Opened> => browser.open(html(staleReadWithTrace()), ready, hash);
		const labels = ({ page }: Opened) => page.locator('.arrow > text').allTextContents();

		it('are shown around the anomaly, with lost messages and changes of roles', async () => {
			const opened = await openTrace();
			const shown = await labels(opened);
			expect(shown).toContain('read k3');
			expect(shown).toContain('read_ok 4');
			expect(await opened.page.locator('.arrow.failing > text').allTextContents()).toEqual(['read k3', 'read_ok 4']);
			expect(shown).toHaveLength(2);
			await opened.page.getByRole('button', { name: 'all messages' }).click();
			await expect.poll(() => opened.page.locator('.arrow.lost').count()).toBeGreaterThan(3);
			expect(await opened.page.locator('.happening.state text').allTextContents()).toContain('leader 2');
			// Clients that are not involved in the anomaly are hidden initially.
			expect((await labels(opened)).join()).not.toContain('write');
			await opened.page.locator('.sequence-filters summary').click();
			await opened.page.getByRole('button', { name: 'c9', exact: true }).click();
			expect((await labels(opened)).join()).toContain('write');
			expect(opened).toMatchObject({ problems: [], requests: [] });
		});

		it('can be hidden by type, and paged, also with keys', async () => {
			const opened = await openTrace();
			const { page } = opened;
			await page.getByRole('button', { name: 'all messages' }).click();
			const first = page.locator('#sequence').getByRole('button', { name: 'start' });
			await first.focus();
			await page.keyboard.press('Enter');
			const begin = await page.locator('.moment').first().textContent();
			await page.locator('#sequence').getByRole('button', { name: 'later' }).focus();
			await page.keyboard.press('Space');
			expect(await page.locator('.moment').first().textContent()).not.toBe(begin);
			await page.locator('.sequence-filters summary').press('Enter');
			await page.getByRole('button', { name: /^append_entries / }).click();
			expect(await labels(opened)).not.toContain('append_entries');
			expect(opened).toMatchObject({ problems: [], requests: [] });
		});

		it('move to the anomaly together with a change of the filter, not a frame later', async () => {
			const { page } = await openTrace();
			const [atOnce, later] = (await page.evaluate(`(async () => {
				const position = () => document.querySelector('.sequence-controls [aria-live]').textContent;
				[...document.querySelectorAll('#sequence button')].find((one) => one.textContent === 'all messages').click();
				for (let microtask = 0; microtask < 10; microtask++) await null;
				const atOnce = position();
				for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
				return [atOnce, position()];
			})()`)) as readonly string[];
			expect(atOnce).toBe(later);
			expect(later).not.toMatch(/^1 to/);
		});

		it('of the whole run can be loaded from its trace file', async () => {
			const opened = await openTrace();
			const { page } = opened;
			const choose = (name: string, buffer: Buffer): Promise<void> =>
				page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/gzip', buffer });
			const trace = gzipSync(`${traceLines().join('\n')}\n`);
			await choose('trace.jsonl.gz', trace);
			await expect.poll(() => page.locator('#sequence').textContent()).toContain('trace.jsonl.gz: 1,599 messages');
			await page.locator('#sequence').getByRole('button', { name: 'start' }).click();
			expect(await page.locator('.moment').first().textContent()).toBe('0.0000 s');
			await choose('trace.jsonl', Buffer.from('{"time":1,"kind":"send"\n'));
			await expect.poll(() => page.locator('#sequence').textContent()).toContain('is not the trace of a run: line 1');
			expect(opened).toMatchObject({ problems: [], requests: [] });
		});

		it('start at the time or operation in the address', async () => {
			const record = staleReadWithTrace();
			const stale = record.verdict.checkers['linearizability']?.anomalies[0]?.operations.at(-1);
			const { page } = await openTrace(`#op=${stale}`);
			expect(await page.locator('.arrow > text').allTextContents()).toContain('read_ok 4');
			const inView = await page.evaluate('document.querySelector("#sequence").getBoundingClientRect().top');
			expect(Math.abs(inView as number)).toBeLessThan(300);
			const elsewhere = await openTrace('#t=8.3s');
			const times = await elsewhere.page.locator('.moment').allTextContents();
			expect(times).toContain('8.3000 s');
			const outside = await openTrace('#t=1s');
			expect(await outside.page.locator('#sequence .place').textContent()).toContain('no messages at 1.000 s');
			const nowhere = await openTrace('#op=99999999');
			expect(await nowhere.page.locator('.place').textContent()).toContain(
				'The operation 99999999 is not in this page',
			);
		});
	});

	it('shows the roles of nodes, and their logs', async () => {
		const { page, problems } = await browser.open(html(staleReadWithTrace()), '.node-lanes svg');
		expect(await page.locator('.node-lanes .process').allTextContents()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
		expect(await page.locator('g.node-span.leads').count()).toBe(2);
		await expect.poll(() => page.locator('.log-event').allTextContents()).toEqual(['8.2120 s n4 leads in term 2']);
		await page.locator('.event-filters').getByLabel('Show').selectOption('fault');
		await expect.poll(() => page.locator('.log-event').count()).toBe(0);
		expect(problems).toEqual([]);
	});

	it('shows the errors of clocks on the common time axis, also with keys', async () => {
		const clockChart = '.clocks .uplot canvas';
		const { page, problems, requests } = await browser.open(html(wrongClocks()), clockChart, '#t=9s');
		const panel = page.locator('.clocks');
		const drawn = () => pictureOf(page, clockChart);
		expect(await page.locator('[aria-label="Visible time range"] output').textContent()).toBe('8 s to 10 s');
		expect(await panel.locator('h3').textContent()).toContain('calculated from the injected faults');
		expect(await panel.getByRole('img').getAttribute('aria-label')).toContain(
			'n1 from 0 to +1.5 s; n2 from 0 to +200 ms',
		);
		const whole = page.getByRole('button', { name: 'whole run' });
		await whole.focus();
		await page.keyboard.press('Enter');
		const before = await drawn();
		await panel.getByRole('button', { name: 'n1', exact: true }).focus();
		await page.keyboard.press('Space');
		await expect.poll(drawn).not.toBe(before);
		await page.keyboard.press('Space');
		await expect.poll(drawn).toBe(before);
		await page.getByRole('button', { name: 'zoom in' }).click();
		await page.getByRole('button', { name: 'right' }).click();
		expect(await page.locator('[aria-label="Visible time range"] output').textContent()).toMatch(/^\S+ s to \S+ s$/);
		await expect.poll(drawn).not.toBe(before);
		await panel.locator('summary').click();
		expect(await panel.locator('tbody tr').nth(2).locator('th, td').allTextContents()).toEqual([
			...['n3', '−300 ms', '0', 'right', '6', '1.25 s'],
		]);
		expect([...problems, ...requests]).toEqual([]);
	});

	it('draws a cycle of transactions, with a sentence for each edge', async () => {
		const { page, problems, requests } = await open(writeSkew());
		expect(await page.locator('.cycle .transaction text').allTextContents()).toEqual(['T1', 'T2']);
		expect(await page.locator('.cycle .edge text').allTextContents()).toEqual(['rw', 'rw']);
		await page.getByRole('button', { name: 'T2 did not see T1' }).click();
		expect(await page.locator('.cycle .edge.chosen title').allTextContents()).toEqual([
			"T2 did not observe T1's append of 1 to y",
		]);
		expect(await page.locator('.cycle li.chosen').textContent()).toContain("T2 did not observe T1's append of 1 to y");
		expect(await page.locator('.seen-writes tbody tr').allTextContents()).toEqual([
			'T2 append 2 to xT1 read x → nothing✗ missed',
			'T1 append 1 to yT2 read y → nothing✗ missed',
		]);
		expect(await page.locator('.finding').textContent()).toBe('Write skew: T1 missed …, and T2 missed ….');
		expect(await page.getByText('T1 missed …').count()).toBe(1);
		expect([...problems, ...requests]).toEqual([]);
	});

	it('opens the messages at the change that was lost, and tells what happened to it', async () => {
		const { page, problems } = await browser.open(html(lostElement()), '.sequence svg');
		const steps = page.locator('.story-steps > li');
		expect(await steps.allTextContents()).toEqual([
			'5.002 sclient 1 adds 7: acknowledged by n1',
			'30.000 sn1 crashes',
			'40.002 sclient 2 reads all elements from n2: 7 is missing',
		]);
		const labels = page.locator('.arrow > text');
		expect(await labels.allTextContents()).toEqual(['add 7', 'replicate 7', 'add_ok', 'read', 'read_ok []']);
		expect(await page.locator('.arrow.change > text').allTextContents()).toEqual(['replicate 7']);
		expect(await page.locator('.happening text').allTextContents()).toEqual(['kill']);
		expect(await page.locator('.gap-row text').textContent()).toMatch(/^… .* left out …$/);
		await page.getByRole('button', { name: 'all messages' }).click();
		await expect.poll(() => labels.count()).toBeGreaterThan(30);
		await steps.last().getByRole('link').click();
		await expect.poll(() => labels.allTextContents()).toContain('read_ok []');
		// The row of the event is highlighted, in the middle of the screen, also after the second click.
		const aimed = page.locator('.sequence .aimed');
		const place = async () => ((await aimed.first().boundingBox())?.y ?? -1) / (page.viewportSize()?.height ?? 1);
		await expect.poll(place).toBeGreaterThan(0.2);
		expect(await place()).toBeLessThan(0.8);
		await steps.last().getByRole('link').click();
		await expect.poll(place).toBeGreaterThan(0.2);
		expect(await place()).toBeLessThan(0.8);
		expect(problems).toEqual([]);
	});

	it('draws the texts of messages after all lines, so that no line crosses them', async () => {
		const { page } = await browser.open(html(staleReadWithTrace()), '.sequence svg');
		await page.getByRole('button', { name: 'all messages' }).click();
		const order = `[...document.querySelectorAll('.sequence .arrow > *')].map(({ tagName }) => tagName)`;
		const tags = ((await page.evaluate(order)) as readonly string[]).filter((tag) => tag !== 'title');
		expect(tags.lastIndexOf('line')).toBeLessThan(tags.indexOf('text'));
		expect(tags.filter((tag) => tag === 'text').length).toBeGreaterThan(10);
	});

	it('says everything once, and marks code without backticks', async () => {
		const { page } = await open(brokenInvariant('Two leaders at `deliver vote`. Seen by `n3`.'));
		expect(await page.locator('.finding').textContent()).toContain('Two leaders at deliver vote.');
		expect(await page.locator('.finding code').allTextContents()).toEqual(['deliver vote']);
		expect(await page.locator('.anomaly h4').textContent()).toBe('Violated: election safety');
		expect(await page.locator('body').innerText()).not.toContain('`');
		const stale = await open(staleRead());
		const texts = (await stale.page.locator('body').innerText()).split('\n').filter((line) => line.length > 60);
		expect(texts.filter((line, index) => texts.indexOf(line) !== index)).toEqual([]);
	});

	it('shows when an invariant was violated, with the messages around it', async () => {
		const lines = traceLines();
		const { page, problems } = await browser.open(html({ ...brokenInvariant(), trace: () => lines }), '.sequence svg');
		expect(await page.locator('.anomaly-facts').textContent()).toBe('noden3eventdelivereventNumber812');
		const messages = page.getByRole('link', { name: 'Show messages at this time' });
		const further = await browser.open(
			html({ ...withFurtherAnomaly(brokenInvariant()), trace: () => lines }),
			'.sequence svg',
		);
		expect(await further.page.locator('.anomaly h4').allTextContents()).toEqual(['Violated: election safety, 2 times']);
		await further.page.getByText('1 more of this kind').click();
		await further.page.locator('.further-anomaly summary').click();
		expect(await further.page.locator('.further-anomaly').innerText()).toBe(
			'n1 and n2 both lead term 1. Violated at 60.000 s at n1, by the event x (number 3).',
		);
		expect(await further.page.getByText('Show messages at this time').count()).toBe(1);
		await messages.click();
		await expect.poll(() => page.locator('.happening.state text').allTextContents()).toContain('leader 2');
		expect(page.url()).toContain('#t=8.212s');
		expect(problems).toEqual([]);
	});

	it.each([
		['an anomaly with its messages', staleReadWithTrace],
		['a cycle', writeSkew],
		['a violated invariant', brokenInvariant],
		['a valid run with wrong clocks', wrongClocks],
	])('has no serious accessibility problems: %s', async (_, make) => {
		const { page } = await open(make());
		await page.evaluate('for (const one of document.querySelectorAll("details")) one.open = true');
		for (const colorScheme of ['light', 'dark'] as const) {
			await page.emulateMedia({ colorScheme });
			expect(await seriousBarriers(page)).toEqual([]);
		}
	});

	it('treats all texts of a run as text', async () => {
		const { page, problems, requests } = await open(nastyRun());
		expect(await page.evaluate('globalThis.pwned')).toBeUndefined();
		expect(await page.locator('img').count()).toBe(0);
		expect(await page.locator('.finding').textContent()).toContain(nastyText.slice(0, 60));
		expect(problems).toEqual([]);
		expect(requests).toEqual([]);
	});

	it('works if every text is a megabyte long', async () => {
		const { page, problems, requests } = await browser.open(html(longWindedRun()), '.sequence svg');
		expect(await page.locator('.message').textContent()).toContain('… (1,000,000 characters in total)');
		await page.setViewportSize({ width: 390, height: 800 });
		await expect
			.poll(() => page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth'))
			.toBe(0);
		expect([...problems, ...requests]).toEqual([]);
	});

	it('fits a narrow screen if its summary has a long word', async () => {
		const run = staleRead();
		const knownBug = { title: 'it loses a write', link: `https://example.com/${'a'.repeat(200)}` };
		const { page } = await open({ ...run, verdict: { ...run.verdict, knownBug } });
		expect(await page.locator('.summary').textContent()).toContain(knownBug.link);
		await page.setViewportSize({ width: 390, height: 800 });
		await expect
			.poll(() => page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth'))
			.toBe(0);
	});

	it('runs no injected script and sends no request, even if the escaping failed', async () => {
		let arrived = 0;
		const server = createServer((_, response) => {
			arrived++;
			response.end();
		});
		await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
		const { port } = server.address() as AddressInfo;
		const image = `<img src="http://127.0.0.1:${port}/" onerror="globalThis.pwned=2">`;
		const smuggled = `<script>globalThis.pwned=1;fetch('http://127.0.0.1:${port}/')</script>${image}`;
		const text = html(validRun()).replace('<div id="report"></div>', () => `<div id="report"></div>${smuggled}`);
		const { page, problems } = await open(validRun(), text);
		expect(await page.locator('img').count()).toBe(1);
		expect(await page.evaluate('globalThis.pwned')).toBeUndefined();
		expect(arrived).toBe(0);
		server.close();
		expect(problems.join()).toContain('Content Security Policy');
	});

	it('opens a valid run, and an unknown one with a single operation and no fault', async () => {
		for (const [run, word] of [
			[validRun(), 'Valid'],
			[unknownRun(), 'Unknown'],
		] as const) {
			const { page, problems, requests } = await open(run);
			expect(await page.locator('h1').textContent()).toContain(word);
			expect(await page.locator('.witness').count()).toBe(0);
			expect([...problems, ...requests]).toEqual([]);
		}
	});

	it('fits a narrow screen', async () => {
		for (const make of [staleRead, wrongClocks]) {
			const { page } = await open(make());
			await page.evaluate('for (const one of document.querySelectorAll("details")) one.open = true');
			await page.setViewportSize({ width: 390, height: 800 });
			await expect
				.poll(() => page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth'))
				.toBe(0);
		}
	});
});

/** Adds a violation long after the first one, whose message has all its facts. */
function withFurtherAnomaly(run: RunRecord): RunRecord {
	const { invariants } = run.verdict.checkers;
	const [first] = invariants?.anomalies ?? [];
	if (invariants === undefined || first === undefined) throw new Error('Expected a violated invariant');
	const further = {
		...first,
		message: 'n1 and n2 both lead term 1. Violated at 60.000 s at n1, by the event `x` (number 3).',
		at: { timeNanos: 60e9, node: 'n1' },
		details: { event: 'x', eventNumber: 3 },
	};
	const checkers = { invariants: { ...invariants, anomalies: [first, further] } };
	return { ...run, verdict: { ...run.verdict, checkers } };
}

/** A hash of the canvas after the next repaint. */
async function pictureOf(page: Page, canvas: string): Promise<string> {
	const frames = 'new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))';
	const url = await page.evaluate(`${frames}.then(() => document.querySelector('${canvas}').toDataURL())`);
	return createHash('sha256').update(String(url)).digest('hex');
}

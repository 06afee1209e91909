import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { benchmarkHtml } from './benchmark/html.tsx';
import { campaignPage } from './campaign/page/page.tsx';
import { benchmark } from './fixtures/benchmark.ts';
import { hasBrowser, ReportBrowser } from './fixtures/browser.ts';
import { error, invalid, summaryOf, unknown, valid } from './fixtures/campaign.ts';
import { wrongClocks } from './fixtures/clocks.ts';
import { brokenInvariant, writeSkew } from './fixtures/cycle.ts';
import { layoutProblems } from './fixtures/layout-problems.ts';
import { lostElement } from './fixtures/lost-element.ts';
import { staleReadWithTrace } from './fixtures/trace.ts';
import { html } from './html/html.ts';

describe.runIf(hasBrowser)('every text can be read at every width', () => {
	let browser: ReportBrowser;
	beforeAll(async () => {
		browser = await ReportBrowser.launch();
	});
	afterEach(() => browser.releasePages());
	afterAll(() => browser?.close());

	it.each([
		['the report of a stale read', () => html(staleReadWithTrace())],
		['the report of a lost element', () => html(lostElement())],
		['the report of a cycle', () => html(writeSkew())],
		['the report of a violated invariant', () => html(brokenInvariant())],
		['the report of a valid run', () => html(wrongClocks())],
		['the page of a campaign', () => campaignPage(summaryOf([invalid, error, unknown, valid]))],
		['the benchmark', () => benchmarkHtml(benchmark)],
	])('%s', async (_, write) => {
		const { page } = await browser.open(write(), 'main');
		expect(await layoutProblems(page)).toEqual([]);
	});

	it('a text that cannot be read is found', async () => {
		const word = (style: string, text = 'unreadable') => `<div style="position: absolute; ${style}">${text}</div>`;
		const broken = word('top: 0; width: 40px; overflow-wrap: anywhere');
		const cut = word('top: 200px; width: 40px; overflow: hidden', 'clipped');
		const { page } = await browser.open(
			`<main>A page ${broken}${cut}${word('top: 300px')}${word('top: 305px')}</main>`,
			'main',
		);
		const problems = await layoutProblems(page);
		for (const problem of ['"unreadable" is broken', '"clipped" is cut off', '"unreadable" overlaps "unreadable"']) {
			expect(problems).toContain(`1280 px: ${problem}`);
		}
	});
});

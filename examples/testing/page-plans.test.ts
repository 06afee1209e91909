import { expect, it } from 'vitest';
import { examplesOf } from './markdown-examples.ts';
import { plans } from './page-plans.ts';

it.each(Object.entries(plans))('each step for %s belongs to an example of that page', (page, { steps = {} }) => {
	const texts = examplesOf(page).map(({ text }) => `${text}\n`);
	expect(Object.keys(steps).filter((part) => !texts.some((text) => text.includes(part)))).toEqual([]);
});

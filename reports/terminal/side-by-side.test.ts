import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { sideBySide } from './side-by-side.ts';

it('puts two sides in columns, in order of time, with the lines of code', () => {
	const frames = [
		{ function: 'sql', file: '/srv/items.py', line: 23 },
		{ function: 'change', file: '/srv/items.py', line: 74 },
	];
	const left = { title: 'client 0 → n1', steps: [{ time: 2e6, text: 'SET k 5', isDecisive: true, frames } as const] };
	const right = {
		title: 'client 1 → n1',
		steps: [{ time: 1e6, text: 'GET k', result: '{"color":"red","stock":4,"name":"a\u001b"}' }],
	};
	expect(sideBySide({ summary: 'They overlapped.', sides: [left, right] }, new Chalk({ level: 0 }), 80)).toEqual([
		'They overlapped.',
		'                client 0 → n1                 │   client 1 → n1',
		'    0.0010 s                                  │   GET k →',
		'                                              │   {"color":"red","stock":4,',
		'                                              │   "name":"a\\u001b"}',
		'    0.0020 s  * SET k 5                       │',
		'                  sql (items.py:23)           │',
		'                  ← change (items.py:74)      │',
	]);
});

import { expect, it } from 'vitest';
import { logExcerpt } from './log-excerpt.ts';

const exited = '(exited with code 1, starts again in 1 s)';
const times = (count: number, ...lines: readonly string[]): string[] => Array(count).fill(lines).flat();

it("shows the program's own frame of a Python traceback, once", () => {
	const own = ['Traceback (most recent call last):', '  File "/app/store.py", line 6, in load', '    json.load(file)'];
	const runtime = times(
		9,
		'  File "/usr/lib/python3.11/json/decoder.py", line 337, in decode',
		'    scan()',
		'    ^^^^',
	);
	const log = times(3, ...own, ...runtime, 'ValueError: empty', exited).map((line) => `12.5 ms ${line}`);
	expect(logExcerpt(log, 10)).toEqual([...own, 'ValueError: empty', exited].map((line) => `12.5 ms ${line}`));
});

it('shows the start of a long panic of Go', () => {
	const head = ['panic: bad header', 'goroutine 1 [running]:', 'main.load()', '\t/app/main.go:31 +0x1d'];
	const excerpt = logExcerpt(['starting', ...head, ...times(30, 'net.poll()', '\t/go/net/fd.go:9'), exited], 10);
	expect(excerpt.slice(0, 4)).toEqual(head);
	expect(excerpt).toHaveLength(16);
	expect(excerpt.at(-1)).toBe(exited);
});

it('leaves out the frames of Node', () => {
	const own = ['SyntaxError: Unexpected end of JSON input', '    at load (file:///app/store.js:4:20)'];
	const log = ['listening', ...own, ...times(12, '    at async run (node:internal/modules/run_main:117:5)')];
	expect(logExcerpt(log, 10)).toEqual(own);
});

it('is the end of a log without a stack trace', () => {
	expect(logExcerpt(['one', 'two', 'three'], 2)).toEqual(['two', 'three']);
});

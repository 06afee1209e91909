import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { deadLinks, documentsOf, stalePaths } from './testing/markdown-links.ts';

const checkout = fileURLToPath(new URL('..', import.meta.url));
const read = (document: string): string => readFileSync(`${checkout}${document}`, 'utf8');
const repository = run('git', 'ls-files', '--cached', '--others', '--exclude-standard').trim().split('\n');

it('every link, anchor and picture in the repository resolves', () => {
	expect(documentsOf(repository).length).toBeGreaterThan(40);
	expect(deadLinks(repository, read)).toEqual([]);
});

it('every source path in backticks exists', () => {
	expect(stalePaths(repository, read)).toEqual([]);
});

describe('the checks', () => {
	const files = ['docs/a.md', 'b.md', 'harness/cli/run.ts'];

	it('find dead links, pictures and anchors', () => {
		const a = '# A `b.c`\n[1](../b.md#part) [2](https://c.d/e) [3](#a-bc) [4](../harness/) `[5](x)`';
		const dead = '[6](../b.md#gone) ![7](f.png "title") [8](#h)';
		expect(deadLinks(files, (document) => (document === 'b.md' ? '## Part' : `${a} ${dead}`))).toEqual([
			'docs/a.md → b.md#gone',
			'docs/a.md → docs/f.png',
			'docs/a.md → docs/a.md#h',
		]);
	});

	it('find stale paths', () => {
		const text = '`harness/cli/` `cli/run.ts` `net/http` `harness/machine` `host/run.ts`';
		expect(stalePaths(files, (document) => (document === 'b.md' ? text : ''))).toEqual([
			'b.md → harness/machine',
			'b.md → host/run.ts',
		]);
	});
});

function run(command: string, ...args: readonly string[]): string {
	return execFileSync(command, args, { cwd: checkout, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
}

import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { findInPath } from '../../../harness/runtimes/shared/host/search-path.ts';
import type { PreparedSuite, Suite, SuiteReport } from './suite.ts';

const packages = ['net', 'os', 'os/exec', 'os/signal', 'sync', 'syscall', 'time'];
const binaries = resolve('node_modules/.cache/faultline/conformance');

/** The packages of Go's standard library that test the operating system, with `-short`. Subtests count as part of their test. */
export const goSuites: readonly Suite[] = packages.map((name) => ({
	name: `go/${name}`,
	whyMissing: () => (findInPath('go') === undefined ? 'Go is not installed' : undefined),
	prepare: (filter) => prepare(name, filter),
}));

async function prepare(name: string, filter: string): Promise<PreparedSuite> {
	const binary = join(binaries, `${name.replaceAll('/', '-')}.test`);
	await execa('go', ['test', '-c', '-vet=off', '-o', binary, name]);
	const folder = join((await execa('go', ['env', 'GOROOT'])).stdout, 'src', name);
	const listed = await execa(binary, ['-test.list', '^Test'], { cwd: folder, lines: true });
	const tests = listed.stdout.filter((test) => new RegExp(filter).test(test));
	return {
		command(outcomes) {
			const left = tests.filter((test) => !outcomes.has(test));
			const flags = ['-test.v', '-test.short', '-test.parallel=1', `-test.run=^(${left.join('|')})$`];
			return ['env', '-C', folder, 'GOMAXPROCS=2', binary, ...flags];
		},
		parser,
	};
}

/** Parses the output of `go test -v`. */
export function parser(): (line: string) => SuiteReport | undefined {
	const messages = new Map<string, string>();
	let current = '';
	return (line) => {
		const [, started] = /^=== (?:RUN|CONT|NAME) +([^\s/]+)/.exec(line) ?? [];
		const [, word, test] = /^--- (PASS|FAIL|SKIP): ([^\s/]+) /.exec(line) ?? [];
		if (started !== undefined) {
			current = started;
			return { kind: 'started', test: started };
		}
		if (test !== undefined) {
			const status = word === 'PASS' ? 'pass' : word === 'SKIP' ? 'skip' : 'fail';
			return { kind: 'ended', test, status, detail: status === 'pass' ? '' : (messages.get(test) ?? '').trim() };
		}
		if (/^(PASS|FAIL)$/.test(line)) return { kind: 'finished' };
		if (!/^\s*(===|---)/.test(line)) messages.set(current, `${messages.get(current) ?? ''} ${line.trim()}`.slice(-400));
		return undefined;
	};
}

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Suite, SuiteReport } from './suite.ts';

const python = '/usr/bin/python3';
const testFolder = '/usr/lib/python3.11/test';
/** Benchmarks and tests start at the root of the repository. */
const runner = resolve('tools/bench/conformance/run_cpython.py');
const marker = '@@conformance ';

/** The other modules of `test_asyncio` mostly replace the operating system with mocks. */
const asyncio = ['events', 'sendfile', 'server', 'sock_lowlevel', 'streams', 'subprocess', 'unix_events'];
const modules = [
	...['epoll', 'fcntl', 'mmap', 'os', 'poll', 'posix', 'select', 'selectors', 'shutil', 'signal', 'socket'],
	...['ssl', 'subprocess', 'threading', 'time', ...asyncio.map((name) => `asyncio.test_${name}`)],
];

/** The modules of CPython's test suite that test the operating system, from Debian's package. It lacks `test_sqlite3`. */
export const cpythonSuites: readonly Suite[] = modules.map((name) => ({
	name: `cpython/test_${name}`,
	whyMissing: () =>
		existsSync(`${testFolder}/test_os.py`) ? undefined : 'the package libpython3.11-testsuite is not installed',
	prepare: async (filter) => ({
		command: (outcomes) => [python, '-B', runner, `test_${name}`, filter, [...outcomes.keys()].at(-1) ?? ''],
		parser: () => (line) =>
			line.startsWith(marker) ? (JSON.parse(line.slice(marker.length)) as SuiteReport) : undefined,
	}),
}));

import { availableParallelism } from 'node:os';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { loadSources } from '../../../../tools/scripts/node-options.ts';
import { pathOf, simulate, whyNoPython } from './fixtures/python.ts';

const script = 'inherited.py';
const oddShell = 'umask 077; ulimit -s 500000; ulimit -S -c hard; trap "" HUP; exec "$@" 77</dev/null';

it.skipIf(whyNoPython !== undefined)('the shell that starts Faultline does not change a run', async () => {
	const command = [process.execPath, ...loadSources, pathOf('run-script.ts'), script];
	const { stdout } = await execa('bash', ['-c', oddShell, 'bash', ...command]);
	const defaultValue = await simulate(script);
	expect(JSON.parse(stdout)).toEqual(defaultValue);
	expect(defaultValue.lines.slice(0, 5)).toEqual([
		"descriptors ['0', '1', '2', '3']",
		'umask 0o22',
		'stack 8388608 core 0',
		'hangup 0',
		'cache of libraries 1048576',
	]);
});

it.skipIf(whyNoPython !== undefined)('later children of the process get all its processors again', async () => {
	const before = availableParallelism();
	await simulate(script);
	expect(Number((await execa('nproc')).stdout)).toBe(before);
});

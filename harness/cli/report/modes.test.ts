import { expect, it } from 'vitest';
import { chooseMode } from './modes.ts';

it.each([
	[[], { open: false, json: false }, undefined],
	[[], { open: true, port: '80' }, 'open'],
	[['a'], { serve: true, port: '80' }, 'serve'],
	[['a', 'b'], { merge: true, json: true, out: 'c', findings: 'd' }, 'merge'],
])('report %j %j selects the mode %s', (paths, args, mode) => {
	expect(chooseMode(paths, args)).toBe(mode);
});

it.each([
	[['a'], { merge: true, open: true }, 'got `--open` and `--merge`'],
	[[], { port: '80' }, 'Expected `--port` only with `--open` or `--serve`'],
	[['a'], { open: true, out: 'b' }, 'Expected `--out` only with `--merge`'],
	[['a'], { json: true }, 'Expected `--json` only with `--merge`'],
	[['a', 'b'], {}, 'Expected one path, got 2. Only `--merge` takes several'],
	[[], { merge: true }, '`faultline report --merge <paths..>`'],
])('report %j %j is refused', (paths, args, message) => {
	expect(() => chooseMode(paths, args)).toThrow(message);
});

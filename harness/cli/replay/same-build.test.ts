import { expect, it } from 'vitest';
import { registry } from '../../../registry.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { compareBuild } from './same-build.ts';

const options = resolveOptions({ system: 'raft' }, registry, () => '1');

it('counts a changed script that only the definition names as another build', async () => {
	const build = { program: {}, definition: { 'store.py': '0' }, computer: { '/usr/lib': {} } };
	expect(await compareBuild('run', { options, build }, registry, () => {})).toEqual({
		changes: 'store.py has changed',
		isOtherBuild: true,
	});
});

it('lets a repro test the fix of a node in TypeScript, whose timing does not depend on its code', async () => {
	const build = { program: {}, definition: { 'node.ts': '0' } };
	expect(await compareBuild('run', { options, build }, registry, () => {})).toMatchObject({ isOtherBuild: false });
});

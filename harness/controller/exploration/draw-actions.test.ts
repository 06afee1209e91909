import { expect, it } from 'vitest';
import { etcd } from '../../../systems/servers/etcd/index.ts';
import { redis } from '../../../systems/servers/redis/index.ts';
import { actionOf, defineSystem, nodesOfAction } from '../../model/index.ts';
import { drawActions, possibleActions } from './draw-actions.ts';

it('draws each possible action for some seeds, and none for others', () => {
	const draws = Array.from({ length: 40 }, (_, seed) => drawActions(etcd, 1, String(seed)));
	expect(new Set(draws.flat())).toEqual(new Set(['compact', 'defragment', 'change-members', 'backup']));
	expect(draws).toContainEqual([]);
	expect(possibleActions(etcd, 3)).toContain('move-leader');
	expect(possibleActions(redis, 3)).not.toContain('backup');
});

it('gives a deployment the actions of its servers except backups, for the nodes of their roles', () => {
	const system = defineSystem({ name: 'shop', nodes: { config: etcd, jobs: redis }, workloads: redis.workloads });
	expect(possibleActions(system, 2)).toEqual([
		'config-compact',
		'config-defragment',
		'config-change-members',
		'jobs-rewrite-log',
		'jobs-snapshot',
	]);
	expect(nodesOfAction(actionOf(system, 'jobs-snapshot'), ['config', 'jobs'])).toEqual(['jobs']);
});

import { expect, it } from 'vitest';
import { memcached, postgresql, raft, redis } from '../../../systems/index.ts';
import { parseNodeChoice } from '../fault/node-choice.ts';
import { upgradedCommand } from './changed-commands.ts';
import { defineSystem } from './define-system.ts';
import type { ServerContext } from './program.ts';
import { contactsOf, ownNodesOf } from './program-traits.ts';
import { readRoles } from './read-roles.ts';
import type { RoleDefinitions } from './role-definition.ts';
import { targetsOf } from './roles.ts';

const command = ['true'];

it('names the nodes, and lets clients contact the front of the deployment', () => {
	const program = readRoles({
		db: postgresql,
		users: { command, port: 1 },
		api: { command, port: 2, replicas: 2, dependsOn: ['db', 'users'] },
		worker: { command, dependsOn: ['api'] },
		payments: { command, port: 3, external: true },
	});
	const nodes = ownNodesOf(program)!;
	expect(nodes).toEqual(['db', 'users', 'api-1', 'api-2', 'worker', 'payments']);
	expect(contactsOf(program, nodes)).toEqual(['api-1', 'api-2']);
	expect(targetsOf(program, nodes)).not.toContain('payments');
	expect(program.roles[3]?.after).toEqual(['api-1', 'api-2']);
	expect(parseNodeChoice('api+db', 'crash', nodes)).toEqual(['api-1', 'api-2', 'db']);
});

it.each([{ executable: '/new/api' }, { command: ['/new/api', '-v'] }])(
	'keeps the sidecars after the upgrade %j',
	(upgrade) => {
		const sidecars = [['proxy']];
		const serverOf = (api: RoleDefinitions[string]) => readRoles({ api }).roles[0]!.server;
		const upgraded = serverOf({ command: ['api', '-v'], sidecars, upgrade }).upgrade!;
		const expected = serverOf({ command: ['/new/api', '-v'], sidecars }).command!({} as ServerContext);
		expect(upgradedCommand([], upgraded, {} as ServerContext)).toEqual(expected);
	},
);

it.each<[unknown, string]>([
	[3, 'use `nodeCount`'],
	[{}, 'a role in `nodes` that is not external'],
	[{ My_Api: { command } }, 'a host name'],
	[{ c1: { command } }, 'a host name'],
	[{ api: {} }, 'to have a `command`'],
	[{ api: { command: 'node api.js' } }, 'a list of strings'],
	[{ api: { command, port: '80' } }, '`port` of the role `api`'],
	[{ api: { command, replica: 2 } }, 'Did you mean `replicas`'],
	[{ api: { command, upgrade: { comand: command } } }, 'Did you mean `command`'],
	[{ api: { command, upgrade: {} } }, 'to have `command`, `executable` or `env`'],
	[{ api: { command, startsInTurn: 'false' } }, '`startsInTurn` of the role `api` to be a boolean'],
	[
		{ api: { command, settings: { a: { isReady: true } } } },
		'`isReady` of the setting `a` of the role `api` to be a function',
	],
	[{ api: { command, replicas: 0 } }, 'from 1 to 64, got 0'],
	[{ api: { command, dependsOn: ['bd'] }, db: postgresql }, 'to name a role, got `bd`'],
	[{ a: { command, dependsOn: ['b'] }, b: { command, dependsOn: ['a'] } }, 'a → b → a'],
	[{ api: { command, replicas: 2 }, 'api-1': { command } }, '`api-1` twice'],
	[{ cache: { server: memcached, replicas: 2 } }, 'to be 1, got 2'],
	[{ db: raft }, 'a built-in server'],
])('refuses invalid roles, case %#', (nodes, message) => {
	expect(() => readRoles(nodes as RoleDefinitions)).toThrow(message);
});

it('gives a role only the actions that are possible with its nodes', () => {
	const actionsWith = (db: RoleDefinitions[string]) =>
		Object.keys(
			defineSystem({ name: 'shop', nodes: { db }, finalChecks: { none: { always: async () => [] } } }).actions!,
		);
	expect(actionsWith(redis)).toContain('db-snapshot');
	expect(actionsWith(redis)).not.toContain('db-failover');
	expect(actionsWith({ server: redis, standby: true })).toContain('db-failover');
});

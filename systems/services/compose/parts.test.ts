import { expect, it } from 'vitest';
import type { ComposeService } from '../../../harness/model/index.ts';
import { partsOfProject } from './index.ts';

const empty = {
	environment: {},
	ports: [],
	dependsOn: {},
	replicas: 1,
	networks: ['default'],
	hosts: {},
	keys: { refused: [], notSimulated: [], ignored: [] },
	aliases: [],
	binds: {},
	volumes: {},
	texts: {},
	faultline: {},
} as const;

function partOf(service: Partial<ComposeService>) {
	const [part] = partsOfProject({
		file: '/compose.yaml',
		services: [{ ...empty, name: 'it', image: 'it', ...service }],
	});
	return part;
}

it.each([
	['redis:7-alpine', 'Redis', 'set'],
	['docker.io/valkey/valkey:8', 'Redis', 'set'],
	['bitnami/redis@sha256:00', 'Redis', 'set'],
	['postgres:16', 'PostgreSQL', 'list-append'],
	['postgis/postgis', 'PostgreSQL', 'list-append'],
	['registry.example.com:5000/library/etcd', 'etcd', 'register'],
	['rabbitmq:3-management', 'RabbitMQ', 'queue'],
	['zookeeper', 'ZooKeeper', 'register'],
	['memcached:alpine', 'memcached', 'register'],
	['mongo:8', 'MongoDB', 'set'],
])('recognises the image %s', (image, title, workload) => {
	expect(partOf({ image })).toMatchObject({
		what: `${title} (${image})`,
		system: { name: 'it', defaultWorkload: workload, program: { compose: '/compose.yaml', isOwnCopy: true } },
	});
});

it('recognises a server by its program or its port, where the image has a name of its own', () => {
	expect(partOf({ command: ['/usr/bin/redis-server', '--appendonly', 'yes'] })?.what).toBe('Redis (it)');
	expect(partOf({ ports: [5_432] })?.what).toBe('PostgreSQL (it)');
	expect(partOf({ image: 'redis-commander' })).toEqual({ service: 'it', what: 'redis-commander', notes: [] });
});

it.each([
	[[], ['pause']],
	[
		['--appendonly', 'yes'],
		['crash-one', 'pause'],
	],
	[
		['--appendonly=yes', '--appendfsync=always'],
		['crash', 'pause'],
	],
	[
		['sh', '-c', 'redis-server --appendonly yes --appendfsync always'],
		['crash', 'pause'],
	],
])('expects of Redis only what its settings promise: %j', (command, nemeses) => {
	const part = partOf({ image: 'redis', command });
	expect(part?.system?.nemeses).toEqual(nemeses);
	expect(part?.notes).toHaveLength(nemeses[0] === 'crash' ? 0 : 1);
});

it('says why a server is not tested', () => {
	expect(partOf({ image: 'mysql:8' })).toMatchObject({ notes: [expect.stringContaining('MARIADB_ROOT_PASSWORD')] });
	const keys = { ...empty.keys, refused: ['network_mode: host'] };
	expect(partOf({ image: 'redis', keys })).toEqual({
		service: 'it',
		what: 'Redis (redis)',
		notes: [expect.stringContaining('`network_mode: host`')],
	});
});

it.each([
	[{ image: 'rabbitmq', ports: [15_672] }, 5_672],
	[{ image: 'nats', command: ['-js'], ports: [8_222, 4_222] }, 4_222],
	[{ image: 'redis', command: ['--port', '7000'] }, 7_000],
	[{ faultline: { server: 'redis' }, ports: [7_001] }, 7_001],
])('finds the port for clients: %j', (service, port) => {
	expect(partOf(service)?.system?.program).toMatchObject({ services: { it: port } });
});

it('sends requests to each replica', () => {
	expect(partOf({ ports: [80], replicas: 2 })?.system?.program).toMatchObject({ services: { 'it-1': 80, 'it-2': 80 } });
});

it('tests a service with HTTP by its description, with the services that it needs', () => {
	const service = (name: string, others: Partial<ComposeService>) => ({ ...empty, name, image: name, ...others });
	const services = [
		service('web', { ports: [8_000], dependsOn: { cart: 'started' } }),
		service('cart', { dependsOn: { mail: 'healthy' } }),
		service('mail', {}),
		service('postgres', {}),
		service('metrics', {}),
	];
	const [web, cart] = partsOfProject({ file: '/compose.yaml', services });
	expect(web?.system).toMatchObject({
		defaultWorkload: 'objects',
		program: { services: { web: 8_000, cart: null, mail: null, postgres: null }, infrastructure: ['postgres'] },
	});
	expect(cart?.system).toBeUndefined();
});

it('writes the module of each system', () => {
	expect(
		partOf({ image: 'redis', command: ['--requirepass', 'secret'] })?.source,
	).toBe(`import { serverInProject } from 'faultline/systems';

export default serverInProject({
	server: 'redis',
	compose: 'compose.yaml',
	service: 'it',
	login: {
		password: 'secret'
	},
	nemeses: [
		'pause'
	]
});
`);
});

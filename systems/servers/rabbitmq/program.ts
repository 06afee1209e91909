import type { DocumentedDelay, ServerContext, ServerProgram } from '../../../harness/model/index.ts';
import { connect } from './connection.ts';
import { rabbitmqBugs } from './known-bugs.ts';

/** The secret that the brokers and their tools share. */
export const cookie = 'faultline';

/** The locations in the official image and in Debian's package. */
const folders = '/opt/rabbitmq/sbin:/usr/lib/rabbitmq/bin';
const files = {
	configuration: '/etc/faultline/rabbitmq.conf',
	definitions: '/etc/faultline/definitions.json',
	plugins: '/etc/faultline/plugins',
};
/** This queue is declared on the first node once it is ready. The others see it as soon as they have joined the cluster. */
const probe = 'ready';

const definitions = {
	users: [
		{
			name: 'guest',
			// Salted SHA-256 of `guest`.
			password_hash: 'c2FsdDRwMuw4kgNZhm0cEYx1m4NAR6BCdplxDdFbnDjbRIKq',
			hashing_algorithm: 'rabbit_password_hashing_sha256',
			tags: 'administrator',
		},
	],
	vhosts: [{ name: '/' }],
	permissions: [{ user: 'guest', vhost: '/', configure: '.*', write: '.*', read: '.*' }],
};

/** The first folder in the code path. */
const modules = '/usr/lib/rabbitmq/plugins/modules/ebin';

/**
 * Erlang searches 90 folders for each of 1,500 modules. With symlinks in one folder, the first lookup succeeds. `rabbit_env` is
 * left out because it locates the installation by its own path.
 */
const linkModules = `
mkdir -p ${modules}
for installation in /usr/lib/erlang/lib /usr/lib/rabbitmq/lib/*/plugins; do
	find "$installation" -path '*/ebin/*.beam' ! -name rabbit_env.beam -exec ln -sf -t ${modules} {} +
done`;

const erlangOptions = [
	// Busy-waiting threads would take CPU time from other nodes.
	'+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
	// A scheduler that polls sockets itself makes six extra syscalls per file operation.
	'+IOs false',
];

const autoheal: DocumentedDelay = {
	title: 'after a partition, autoheal restarts the brokers that have lost',
	link: 'https://www.rabbitmq.com/docs/3.13/partitions#automatic-handling',
	behaviors: /^errors of \w+: unavailable$/,
	firstLine: /Autoheal: we were selected to restart/,
	lastLine: /Server startup complete/,
};

/** One broker, or a cluster. The first node starts alone, and the others join it. */
export const rabbitmqServer: ServerProgram = {
	kind: 'server',
	image: 'rabbitmq:3.13',
	packages: ['rabbitmq-server'],
	needs: { '/usr/lib/rabbitmq/bin/rabbitmq-server': 'rabbitmq-server' },
	port: 5_672,
	dataFolder: '/data',
	// A restarted broker gives up if it cannot reach its last known peer: https://www.rabbitmq.com/docs/3.13/clustering#restarting
	documentedExits: ['timeout_waiting_for_tables'],
	knownBugs: rabbitmqBugs,
	documentedDelays: [autoheal],
	files: (context) => ({
		[files.configuration]: `${settings(context).join('\n')}\n`,
		[files.definitions]: JSON.stringify(definitions),
		[files.plugins]: '[].\n',
	}),
	command: (context) => ['sh', '-c', startScript(context)],
	setup: () => ['sh', '-ec', linkModules],
	clonesSetup: true,
	isReady,
};

function startScript(context: ServerContext): string {
	const { host } = context.address(context.node);
	return [
		'cd /data',
		// Debian's command in /usr/sbin is a wrapper that switches the user. Another release in PATH runs as it is.
		`case $(command -v rabbitmq-server) in '' | /usr/sbin/* | /sbin/*) PATH=${folders}:$PATH ;; esac`,
		'export HOME=/data',
		`export RABBITMQ_USE_LONGNAME=true RABBITMQ_NODENAME=rabbit@${host} RABBITMQ_LOGS=-`,
		'export RABBITMQ_MNESIA_BASE=/data/mnesia RABBITMQ_GENERATED_CONFIG_DIR=/data/config',
		`export RABBITMQ_CONFIG_FILE=${files.configuration} RABBITMQ_ENABLED_PLUGINS_FILE=${files.plugins}`,
		`export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="${erlangOptions.join(' ')}"`,
		'umask 077',
		`printf ${cookie} >.erlang.cookie`,
		...(context.node === context.nodes[0] ? [] : [waitForFirstNode(context)]),
		'exec rabbitmq-server',
	].join('\n');
}

/**
 * At its first start, the first node changes its tables while it enables its features. A node that joins it meanwhile finds
 * unexpected tables, and exits. A later start does not wait, because the first node may be cut off.
 */
function waitForFirstNode({ nodes, address }: ServerContext): string {
	const { host, port } = address(nodes[0]!);
	return `[ -d mnesia ] || until bash -c 'exec 3<>/dev/tcp/${host}/${port}' 2>/dev/null; do sleep 0.2; done`;
}

function settings({ node, nodes, address }: ServerContext): readonly string[] {
	const [first] = nodes as readonly [string];
	const joining = [
		'cluster_formation.peer_discovery_backend = classic_config',
		`cluster_formation.classic_config.nodes.1 = rabbit@${address(first).host}`,
		'cluster_formation.discovery_retry_limit = 200',
		'cluster_formation.discovery_retry_interval = 500',
	];
	return [
		'loopback_users = none',
		`load_definitions = ${files.definitions}`,
		'net_ticktime = 5',
		'cluster_partition_handling = autoheal',
		...(node === first ? [] : joining),
	];
}

async function isReady({ node, nodes, address }: ServerContext): Promise<boolean> {
	const connection = await connect(address(node), (channel) =>
		node === nodes[0] ? channel.assertQueue(probe) : channel.checkQueue(probe),
	);
	connection.destroy();
	return true;
}

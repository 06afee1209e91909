import { createHash } from 'node:crypto';
import type { DocumentedDelay, Inspection, ServerContext, ServerProgram } from '../../../harness/model/index.ts';
import { askCommand } from './connection.ts';
import { zookeeperBugs } from './known-bugs.ts';

/** The user and the password with which an operator changes the members. */
export const superuser = 'super:faultline';

const configuration = '/etc/zoo.cfg';
const peerPort = 2_888;
const electionPort = 3_888;
const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const classArchive = '/data/classes.jsa';

const debianJar = '/usr/share/java/zookeeper.jar';

/** The level of a release's own `conf/logback.xml`. Without a configuration, Logback logs each request several times. */
const logback =
	'<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%-5p [%t] %c{0} - %m%n</pattern></encoder></appender><root level="INFO"><appender-ref ref="out"/></root></configuration>';

/**
 * Finds ZooKeeper in Debian's packages, in the official image, or in an Apache release whose `bin` is on the PATH. Debian's jar
 * lists its own dependencies.
 */
const findJava = `
classes=/usr/share/java/slf4j-simple.jar:${debianJar}
script=$(command -v zkServer.sh)
for jars in /apache-zookeeper-*/lib "\${script%bin/zkServer.sh}lib"; do
	for jar in "$jars"/zookeeper-[0-9]*.jar; do [ -f "$jar" ] && classes="$jars/*"; done
done
case $classes in */lib/*) echo '${logback}' >/tmp/logback.xml; logging=-Dlogback.configurationFile=/tmp/logback.xml;; esac
for java in /opt/java/openjdk/bin/java /usr/lib/jvm/*/bin/java; do [ -x $java ] && break; done`;
const java =
	'$java $logging -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UseDynamicNumberOfCompilerThreads -XX:-UsePerfData -cp "$classes"';

/** Runs a server for a moment, and archives the classes that it loads (class data sharing). Without the archive, Java reads the jars. */
const archiveClasses = `${findJava}
mkdir /tmp/state
echo 1 >/tmp/state/myid
printf '%s\\n' initLimit=10 syncLimit=4 dataDir=/tmp/state clientPort=2181 admin.enableServer=false standaloneEnabled=false \\
	server.1=127.0.0.1:${peerPort}:${electionPort} >/tmp/zoo.cfg
timeout 3 ${java} -XX:DumpLoadedClassList=/tmp/classes ${mainClass} /tmp/zoo.cfg
${java} -Xshare:dump -XX:SharedClassListFile=/tmp/classes -XX:SharedArchiveFile=${classArchive}`;

const missingFollower: DocumentedDelay = {
	title: 'a new leader waits until `initLimit` for a follower that has left its quorum',
	link: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_clusterOptions',
	behaviors: /^recovery (of a majority )?within /,
	firstLine: /LEADING - LEADER ELECTION TOOK/,
	lastLine: /Timeout while waiting for epoch/,
};

/** An ensemble. The ticks are short, so that a lost leader is noticed after two seconds. */
export const zookeeperServer: ServerProgram = {
	kind: 'server',
	image: 'zookeeper:3.9',
	packages: ['libzookeeper-java', 'openjdk-17-jre-headless'],
	needs: { [debianJar]: 'libzookeeper-java', java: 'openjdk-17-jre-headless' },
	alternatives: { [debianJar]: 'zkServer.sh' },
	port: 2_181,
	dataFolder: '/data',
	files: (context) => ({ [configuration]: settings(context).join('\n') }),
	command: (context) => ['sh', '-c', startScript(context)],
	knownBugs: zookeeperBugs,
	documentedDelays: [missingFollower],
	settings: {
		'compressed-snapshots': { env: { JAVA_TOOL_OPTIONS: '-Dzookeeper.snapshot.compression.method=gz' } },
		// Each start then deletes all but the last three snapshots, with their logs.
		autopurge: { env: { ZOO_CFG_EXTRA: 'autopurge.purgeInterval=1' } },
	},
	setup: () => ['sh', '-c', archiveClasses],
	clonesSetup: true,
	isReady: async (context) => (await inspect(context))['role'] !== undefined,
	inspect,
};

/** A server rewrites its configuration when the members change, so it needs a copy on its disk. */
const installConfiguration = `[ -d conf ] || { mkdir -p new && printf '\\n%s\\n' "$ZOO_CFG_EXTRA" | cat ${configuration} - >new/zoo.cfg && sync new/zoo.cfg new && mv new conf && sync .; } || exit`;

function startScript(context: ServerContext): string {
	const id = context.nodes.indexOf(context.node) + 1;
	return [
		'cd /data',
		'mkdir -p state',
		`echo ${id} >state/myid`,
		installConfiguration,
		findJava,
		`[ -f ${classArchive} ] && archive=-XX:SharedArchiveFile=${classArchive}`,
		`exec ${java} $archive ${mainClass} /data/conf/zoo.cfg`,
	].join('\n');
}

function settings({ nodes, address }: ServerContext): readonly string[] {
	return [
		'tickTime=500',
		'initLimit=10',
		'syncLimit=4',
		'dataDir=/data/state',
		// A snapshot and a new log after every 100 to 200 transactions. The default is 100,000.
		'snapCount=200',
		'clientPort=2181',
		'admin.enableServer=false',
		'reconfigEnabled=true',
		`DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(superuser).digest('base64')}`,
		'4lw.commands.whitelist=*',
		...nodes.map((node, index) => `server.${index + 1}=${address(node).host}:${peerPort}:${electionPort}`),
	];
}

/** A server has a mode when it belongs to a quorum. */
async function inspect(context: ServerContext): Promise<Inspection> {
	const [, mode] = /^Mode: (\w+)/m.exec(await askCommand(context, 'srvr')) ?? [];
	return mode === undefined ? {} : { role: mode === 'standalone' ? 'leader' : mode };
}

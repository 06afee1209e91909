import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installFromMaven, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const options = [
	'-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dsun.net.httpserver.nodelay=true',
	'--sun-misc-unsafe-memory-access=allow -Dorg.apache.ratis.thirdparty.io.netty.transport.noNative=true',
].join(' ');

/** Loading the classes of gRPC takes seconds, so one short run of a single node stores them for all later starts. */
const training = (
	java: string,
): string => `${java} -XX:ArchiveClassesAtExit=classes.jsa Store training n1 18461 n1=127.0.0.1:18462 2>training.log &
	for path in write/k/1 read/k snapshot; do curl -fsS --retry 100 --retry-delay 1 --retry-all-errors 127.0.0.1:18461/$path 2>/dev/null; done
	kill $!; wait; test -s classes.jsa`;

export const ratis: ReleasedProgram = {
	name: 'ratis',
	campaign: [pathOf('ratis/ratis.faultline.ts')],
	definition: ['ratis.faultline.ts', 'Store.java'],
	async install(version, folder) {
		const parts = ['server', 'grpc'].map((part) => `org.apache.ratis:ratis-${part}:${version}`);
		// The server needs an implementation of its metrics, of which we could not get 3.3.1.
		const metrics = `org.apache.ratis:ratis-metrics-default:${version === '3.3.1' ? '3.3.0' : version}`;
		await installFromMaven(folder, ...parts, metrics, 'org.slf4j:slf4j-api:2.0.20', 'org.slf4j:slf4j-simple:2.0.20');
		await runIn(folder, 'javac', '-cp', 'lib/*', '-d', 'classes', pathOf('ratis/Store.java'));
		await runIn(folder, 'jar', '--create', '--file', 'lib/store.jar', '-C', 'classes', '.');
		const java = `java ${options} -cp '${folder}/lib/*'`;
		const settings =
			'raft.grpc.server.port=18462\nraft.server.storage.dir=training-data\nraft.server.read.option=LINEARIZABLE';
		writeFileSync(join(folder, 'training'), settings);
		await runIn(folder, 'sh', '-c', training(java));
		writeScript(folder, 'ratis-store', `${java} -XX:SharedArchiveFile='${folder}/classes.jsa' Store`);
	},
	rows: [{ id: 'ratis', kind: 'hunt', version: '3.3.1' }],
};

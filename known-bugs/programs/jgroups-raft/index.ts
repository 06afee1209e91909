import { installFromMaven, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const jgroupsRaft: ReleasedProgram = {
	name: 'jgroups-raft',
	campaign: [pathOf('jgroups-raft/jgroups-raft.faultline.ts')],
	definition: ['jgroups-raft.faultline.ts', 'Store.java'],
	async install(version, folder) {
		await installFromMaven(folder, `org.jgroups:jgroups-raft:${version}.Final`);
		await runIn(folder, 'javac', '-cp', 'lib/*', '-d', 'bin', pathOf('jgroups-raft/Store.java'));
		const options = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dsun.net.httpserver.nodelay=true';
		writeScript(folder, 'raft-store', `java ${options} -cp '${folder}/bin:${folder}/lib/*' Store`);
	},
	rows: [{ id: 'jgroups-raft', kind: 'hunt', version: '1.1.4' }],
};

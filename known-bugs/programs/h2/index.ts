import { installFromMaven, runIn, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram, storeCampaign } from '../../program.ts';

export const h2: ReleasedProgram = {
	name: 'h2',
	campaign: storeCampaign('env h2-store'),
	definition: ['Store.java'],
	async install(version, folder) {
		await installFromMaven(folder, `com.h2database:h2:${version}`);
		await runIn(folder, 'javac', '-d', 'bin', pathOf('h2/Store.java'));
		const options = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData';
		writeScript(folder, 'h2-store', `java ${options} -cp '${folder}/bin:${folder}/lib/*' Store`);
	},
	rows: [{ id: 'h2', kind: 'hunt', version: '2.6.260' }],
};

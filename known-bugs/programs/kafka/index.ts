import { installFromMaven, installFromPypi, writeScript } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const kafka: ReleasedProgram = {
	name: 'kafka',
	campaign: [pathOf('kafka/kafka.faultline.ts')],
	definition: ['kafka.faultline.ts', 'app.py', '../endpoints.py', '../endpoints.ts'],
	async install(version, folder) {
		await installFromMaven(folder, `org.apache.kafka:kafka_2.13:${version}`, 'org.slf4j:slf4j-simple:1.7.36');
		await installFromPypi(folder, 'confluent-kafka');
		writeScript(folder, 'kafka-java', `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '${folder}/lib/*'`);
	},
	rows: [
		{
			id: 'kafka-17754',
			kind: 'published',
			version: '3.8.0',
			// The late request ends a transaction, so the producer's own request finds it in the wrong state.
			symptoms: [/^(lost|unexpected)-element: /m, /^log: .*INVALID_TXN_STATE/m],
		},
	],
};

import { fileURLToPath } from 'node:url';
import { defineSystem, type System } from 'faultline';
import { serviceWorkloads } from 'faultline/systems';
import { createClient } from '../endpoints.ts';

const settings = `process.roles=broker,controller node.id=1 controller.quorum.voters=1@localhost:9093 log.dirs=/data/kafka
	listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://broker:9092 log.cleaner.enable=false
	controller.listener.names=CONTROLLER transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1
	transaction.state.log.num.partitions=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1`;
const start = `[ -s /data/kafka/meta.properties ] ||
	kafka-java kafka.tools.StorageTool format -t q1Sh-9_ISia_zwGINzRvyQ -c /etc/kafka.properties
	exec kafka-java kafka.Kafka /etc/kafka.properties`;

/** An application writes in transactions. One broker has no replica, and does not sync, so the power stays on. */
const kafka: System = defineSystem({
	name: 'kafka',
	nodes: {
		broker: {
			port: 9092,
			dataFolder: '/data',
			executables: { 'kafka-java': 'kafka' },
			command: ['sh', '-c', start],
			files: () => ({ '/etc/kafka.properties': settings.replace(/\s+/g, '\n') }),
		},
		app: { command: ['python', fileURLToPath(new URL('app.py', import.meta.url))], port: 8080, dependsOn: ['broker'] },
	},
	bootstrap: ({ http }) => http('app', 'POST', '/read/null'),
	createClient,
	allow: ['stale-element'],
	workloads: serviceWorkloads.filter(({ name }) => name === 'set'),
	excludeFaults: ['power-failure'],
	hasLeader: false,
	defaults: { rate: 10, concurrency: 2, recoveryMs: 10_000, operationTimeoutMs: 10_000 },
});

export default kafka;

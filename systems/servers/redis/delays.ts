import type { DocumentedDelay } from '../../../harness/model/index.ts';

export const deadPrimary: DocumentedDelay = {
	title: 'a replica waits until `repl-timeout` for a primary that has stopped answering',
	link: 'https://redis.io/docs/latest/operate/oss_and_stack/management/config-file/',
	behaviors: /^(agreement of replicas|action failover|each replica has the digest of its primary) within /,
	firstLine: /MASTER <-> REPLICA sync started/,
	lastLine: /Timeout (connecting to the|receiving bulk data from) MASTER/,
};

export const rejoiningPrimary: DocumentedDelay = {
	title: 'a primary refuses its slots while it sees the cluster as failed, and at first when it rejoins',
	link: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#write-safety',
	behaviors: /^errors of \w+: unavailable$/,
	firstLine: /:M .* (Cluster state changed: fail|Ready to accept connections)/,
	lastLine: /:M .* Cluster state changed: ok/,
};

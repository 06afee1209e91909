/** Options that aim a campaign at a bug which the default campaign missed. They show whether Faultline can reach it, and count for no score. */
export const aims: Readonly<Record<string, readonly string[]>> = {
	'etcd-13766': paced(
		'fault-point-kill',
		'--workload=members --setting=small-batches --rate=400 --time=3s --recovery=3s',
	),
	'etcd-14370': scheduled('when n1 reaches "serving answer put" 5 times: power-failure', '--workload=store --time=1s'),
	'etcd-14685': paced('fault-point-kill,defragment', '--time=10s'),
	'etcd-15271': scheduled(
		'at 1s cut n3 from others for 6s; at 4s crash n1,n2 for 100ms',
		'--workload=watch --time=8s --recovery=3s',
	),
	'etcd-19557': paced('upgrade', '--setting=joined-as-learners --time=5s'),
	'kafka-17754': paced('connection-late-request', '--time=20s'),
	'mariadb-40728': paced('fault-point-kill,optimize,alter-table', '--workload=set --time=15s'),
	'mariadb-40756': scheduled(
		'every 2s crash-one for 100ms',
		'--workload=store-rows --setting=small-buffers --rate=20 --time=7s --recovery=1s',
	),
	'medusa-16823': ['--nemesis=none', '--rate=20', '--time=500ms', '--recovery=100ms'],
	'nats-6888': paced('crash-one,crash-same-pids', '--time=10s --recovery=5s --rate=20'),
	'nats-7549': paced('disk-bit-flip:n1,step-down', '--time=8s --recovery=5s --rate=20'),
	'patroni-2779': scheduled('at 2s freeze primary for 36s; at 24s freeze primary for 30s', '--time=55s'),
	'postgresql-2pc-replay': scheduled(
		'when n1 syncs /pg_twophase.0/: crash it for 50ms',
		'--workload=store-prepared --time=8s',
	),
	'postgresql-createdb': scheduled('at 2s crash-lost for 100ms', '--workload=store-databases --time=2200ms'),
	'postgresql-empty-index': [
		'--nemesis=none',
		'--workload=write-skew',
		'--rate=1000',
		'--time=50ms',
		'--recovery=50ms',
	],
	'postgresql-fsync': scheduled(
		`${[25, 27, 29, 31].map(failedTableSync).join('; ')}; every 300ms checkpoint; at 7s crash-lost for 100ms`,
		'--workload=store --time=7200ms --rate=2',
	),
	'postgresql-toast-reindex': scheduled(
		'every 200ms reindex-concurrently',
		'--workload=store --concurrency=5 --rate=200 --time=2s --recovery=500ms',
	),
	'raft-695': paced('pause-leader,coup-pause', '--time=30s'),
	'river-1559': scheduled(
		'at 1s crash worker-1 for 100ms; once when worker-1 sends LISTEN: pause db for 7s',
		'--time=10s',
	),
	'sqlite-wal-reset': ['--nemesis=none', '--rate=2000', '--time=1s', '--recovery=100ms'],
	'zookeeper-4712': scheduled(
		'at 500ms disk-slow all for 5s; every 2s crash primary for 100ms',
		'--time=5s --recovery=4s --rate=20',
	),
	'zookeeper-4785': scheduled(
		'at 1s crash n1 for 4s; at 4s crash n2 for 6s; once when n1 renames currentEpoch: crash it for 4s; at 9s crash n3 for 6s',
		'--time=15s --recovery=4s --rate=10',
	),
};

function failedTableSync(call: number): string {
	return `when n1 reaches "serving sync base/N/N" ${call} times: fail EIO`;
}

function scheduled(schedule: string, options: string): readonly string[] {
	return [`--schedule=${schedule}`, ...options.split(' ')];
}

function paced(nemeses: string, options: string): readonly string[] {
	return [`--nemesis=${nemeses}`, '--pace=progress', ...options.split(' ')];
}

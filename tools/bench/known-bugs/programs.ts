import { resolve } from 'node:path';

/** A program of `bench -- known-bugs`. */
export interface KnownProgram {
	/** The arguments of `faultline campaign`. */
	readonly campaign: readonly string[];
	/** Each pattern matches the replay command or an anomaly of a run that shows the bug. Absent for a program without a known bug. */
	readonly signs?: readonly RegExp[];
}

const lostChange = /^(lost-write|stale-value): /m;
const afterFailedSync = /reaches "serving sync [^"]*"[^:]*: fail EIO/;

/** @param installed the folder of `install.sh` */
export function knownPrograms(installed: string): Readonly<Record<string, KnownProgram>> {
	const file = (name: string): string => resolve('tools/bench/known-bugs', name);
	const store = (system: string): readonly string[] => [system, '--workload', 'store'];
	const python = (script: string): readonly string[] => store(`${installed}/python/bin/python ${script}`);
	return {
		'beanstalkd-compaction': {
			campaign: store(file('beanstalkd.faultline.ts')),
			signs: [/reaches "\w+ (unlink|write) binlog\.N"[^:]*: kill/, lostChange],
		},
		'duckdb-checkpoint': { campaign: python(file('duckdb_store.py')), signs: [/computed checksum/] },
		'etcd-failed-sync': { campaign: store('etcd'), signs: [afterFailedSync, lostChange] },
		'nats-failed-sync': { campaign: store('nats'), signs: [afterFailedSync, /^lost-write: |the older value/m] },
		'nats-purge': { campaign: store('nats'), signs: [/returned the deleted value/, /^(?!.*: fail )/] },
		'pogreb-close': { campaign: store(`${installed}/bin/pogreb`), signs: [/reaches "shutdown /, lostChange] },
		'rocksdict-open': { campaign: python(file('rocksdict_store.py')), signs: [/does not match existing comparator/] },
		'valkey-manifest': { campaign: store(file('valkey.faultline.ts')), signs: [/Unable to obtain the AOF file/] },
		'zodb-pack': { campaign: python(file('zodb_store.py')), signs: [/reaches "\w+ \w+ db\.fs/, lostChange] },
		lmdb: { campaign: python(file('lmdb_store.py')) },
		postgresql: { campaign: ['postgresql', '--nodes', '1'] },
		sqlite: { campaign: python(resolve('examples/stores/store.py')) },
		'write-file-atomic': {
			campaign: [
				...store(`${process.execPath} ${installed}/node/write-file-atomic.cjs`),
				...['--nemesis', 'crash-one', '--places', 'on'],
			],
		},
	};
}

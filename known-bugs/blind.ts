/** Bugs with the dates of their fixed releases and their upstream reports. README.md says how they were chosen. */
type FixedBugs = Readonly<Record<string, readonly [fixed: string, report: string]>>;

export const blindBugs: FixedBugs = {
	'etcd-22646': ['2026-11-18', 'https://github.com/etcd-io/etcd/pull/22685'],
	'mariadb-38056': ['2026-11-16', 'https://jira.mariadb.org/browse/MDEV-38056'],
	'mariadb-40728': ['2026-11-16', 'https://jira.mariadb.org/browse/MDEV-40728'],
	'mariadb-40756': ['2026-11-16', 'https://jira.mariadb.org/browse/MDEV-40756'],
	'rabbitmq-18114': ['2026-11-16', 'https://github.com/rabbitmq/rabbitmq-server/issues/18114'],
	'postgresql-gin-vacuum': ['2026-11-12', 'https://postgr.es/c/76c05f508'],
	'postgresql-gin-split': ['2026-11-12', 'https://postgr.es/c/aef6198af'],
	'postgresql-toast-reindex': ['2026-11-12', 'https://postgr.es/c/cb51daa27'],
	'mongodb-125921': ['2026-11-10', 'https://jira.mongodb.org/browse/SERVER-125921'],
	'mongodb-134533': ['2026-11-10', 'https://jira.mongodb.org/browse/SERVER-134533'],
	'mongodb-87919': ['2026-11-10', 'https://jira.mongodb.org/browse/SERVER-87919'],
	'zookeeper-4708': ['2026-11-10', 'https://issues.apache.org/jira/browse/ZOOKEEPER-4708'],
	'river-1579': ['2026-11-05', 'https://github.com/riverqueue/river/issues/1579'],
	'river-1559': ['2026-10-31', 'https://github.com/riverqueue/river/pull/1559'],
	'river-1521': ['2026-10-26', 'https://github.com/riverqueue/river/pull/1521'],
};

export const secondBlindBugs: FixedBugs = {
	'oban-056f7c9': ['2026-12-12', 'https://github.com/oban-bg/oban-py/commit/056f7c9'],
	'openraft-665f228': ['2026-11-30', 'https://github.com/databendlabs/openraft/commit/665f2287f'],
	'openraft-18ee3d1': ['2026-11-30', 'https://github.com/databendlabs/openraft/commit/18ee3d1f8'],
	'oban-eb91e37': ['2026-11-16', 'https://github.com/oban-bg/oban-py/commit/eb91e37'],
	'oban-a24a9a8': ['2026-11-16', 'https://github.com/oban-bg/oban-py/commit/a24a9a8'],
	'openraft-2167': ['2026-11-10', 'https://github.com/databendlabs/openraft/issues/2167'],
	'duroxide-pg-29': ['2026-10-26', 'https://github.com/microsoft/duroxide-pg/issues/29'],
	'duroxide-pg-40': ['2026-10-21', 'https://github.com/microsoft/duroxide-pg/pull/40'],
	'duroxide-pg-21': ['2026-10-12', 'https://github.com/microsoft/duroxide-pg/issues/21'],
	'sidequest-220': ['2026-10-01', 'https://github.com/sidequestjs/sidequest/pull/220'],
};

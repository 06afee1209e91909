import type { ReleasedProgram } from '../program.ts';
import { absurd } from './absurd/index.ts';
import { badger } from './badger/index.ts';
import { beanstalkd } from './beanstalkd/index.ts';
import { buntdb } from './buntdb/index.ts';
import { canopydb } from './canopydb/index.ts';
import { dEngine } from './d-engine/index.ts';
import { dbos } from './dbos/index.ts';
import { dbosGo } from './dbos-go/index.ts';
import { docket } from './docket/index.ts';
import { duckdb } from './duckdb/index.ts';
import { duroxide } from './duroxide/index.ts';
import { etcd } from './etcd/index.ts';
import { fjall } from './fjall/index.ts';
import { garage } from './garage/index.ts';
import { h2 } from './h2/index.ts';
import { hiqlite } from './hiqlite/index.ts';
import { jgroupsRaft } from './jgroups-raft/index.ts';
import { kafka } from './kafka/index.ts';
import { kvrocks } from './kvrocks/index.ts';
import { ladybug } from './ladybug/index.ts';
import { litestream } from './litestream/index.ts';
import { lmdb } from './lmdb/index.ts';
import { mariadb } from './mariadb/index.ts';
import { medusa } from './medusa/index.ts';
import { meilisearch } from './meilisearch/index.ts';
import { mongodb } from './mongodb/index.ts';
import { nats } from './nats/index.ts';
import { nedb } from './nedb/index.ts';
import { nsq } from './nsq/index.ts';
import { oban } from './oban/index.ts';
import { openraft } from './openraft/index.ts';
import { openworkflow } from './openworkflow/index.ts';
import { patroni } from './patroni/index.ts';
import { persistQueue } from './persist-queue/index.ts';
import { persy } from './persy/index.ts';
import { pgAutoFailover } from './pg-auto-failover/index.ts';
import { pgBoss } from './pg-boss/index.ts';
import { pogreb } from './pogreb/index.ts';
import { postgresql } from './postgresql/index.ts';
import { procrastinate } from './procrastinate/index.ts';
import { prometheus } from './prometheus/index.ts';
import { pysyncobj } from './pysyncobj/index.ts';
import { rabbitmq } from './rabbitmq/index.ts';
import { radicale } from './radicale/index.ts';
import { raft } from './raft/index.ts';
import { ratis } from './ratis/index.ts';
import { redb } from './redb/index.ts';
import { redis } from './redis/index.ts';
import { restate } from './restate/index.ts';
import { river } from './river/index.ts';
import { rocksdict } from './rocksdict/index.ts';
import { seaweedfs } from './seaweedfs/index.ts';
import { sidequest } from './sidequest/index.ts';
import { sqlite } from './sqlite/index.ts';
import { turso } from './turso/index.ts';
import { valkey } from './valkey/index.ts';
import { zodb } from './zodb/index.ts';
import { zookeeper } from './zookeeper/index.ts';

export const programs: readonly ReleasedProgram[] = [
	absurd,
	badger,
	beanstalkd,
	buntdb,
	canopydb,
	dEngine,
	dbos,
	dbosGo,
	docket,
	duckdb,
	duroxide,
	etcd,
	fjall,
	garage,
	h2,
	hiqlite,
	jgroupsRaft,
	kafka,
	kvrocks,
	ladybug,
	litestream,
	lmdb,
	mariadb,
	medusa,
	meilisearch,
	mongodb,
	nats,
	nedb,
	nsq,
	oban,
	openraft,
	openworkflow,
	patroni,
	persistQueue,
	persy,
	pgAutoFailover,
	pgBoss,
	pogreb,
	postgresql,
	procrastinate,
	prometheus,
	pysyncobj,
	rabbitmq,
	radicale,
	raft,
	ratis,
	redb,
	redis,
	restate,
	river,
	rocksdict,
	seaweedfs,
	sidequest,
	sqlite,
	turso,
	valkey,
	zodb,
	zookeeper,
];

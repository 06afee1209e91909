import type { RestoreContext } from '../../../harness/model/index.ts';
import type { GatewayResponse } from './gateway.ts';

/**
 * Restores a cluster of one member (https://etcd.io/docs/v3.5/op-guide/recovery/), and reads all its keys. The member listens
 * only on Unix sockets in its folder. From 3.6 on, only `etcdutl` restores.
 */
const script = `
export ETCDCTL_API=3
"$(command -v etcdutl || command -v etcdctl)" snapshot restore snapshot.db --data-dir=data >&2 || exit
etcd --data-dir=data --listen-peer-urls=unix://peer:0 --listen-client-urls=unix://client:0 \\
	--advertise-client-urls=unix://client:0 --heartbeat-interval=10 --election-timeout=100 >&2 &
trap "kill -KILL $!; wait" EXIT
trap exit HUP INT TERM
while [ ! -S client:0 ] && kill -0 $!; do sleep 0.05; done
etcdctl --endpoints=unix://client:0 --dial-timeout=30s --command-timeout=30s get --prefix --write-out=json ''`;

type Host = Pick<RestoreContext, 'runOnHost'>;

/** Whether `etcd` and `etcdctl` on the host have this version. Another release may refuse the snapshot. */
export function canRestore({ runOnHost }: Host, version: string): boolean {
	const output = runOnHost('etcd --version; ETCDCTL_API=3 etcdctl version; true');
	return [`etcd Version: ${version}\n`, `etcdctl version: ${version}\n`].every((line) => output.includes(line));
}

/** Restores a snapshot on the host, and returns the value of each key. Throws if etcd refuses it. */
export function restoreSnapshot({ runOnHost }: Host, snapshot: Buffer): ReadonlyMap<string, string> {
	const { kvs = [] } = JSON.parse(runOnHost(script, { 'snapshot.db': snapshot })) as GatewayResponse;
	const textOf = (base64: string): string => Buffer.from(base64, 'base64').toString();
	return new Map(kvs.map(({ key, value = '' }) => [textOf(key), textOf(value)]));
}

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Answer } from './gateway.ts';

/**
 * Restores a cluster of one member (https://etcd.io/docs/v3.5/op-guide/recovery/), and reads all its keys. The member listens
 * only on Unix sockets in its folder. From 3.6 on, only `etcdutl` restores.
 */
const script = `
"$(command -v etcdutl || command -v etcdctl)" snapshot restore snapshot.db --data-dir=data >&2 || exit
etcd --data-dir=data --listen-peer-urls=unix://peer:0 --listen-client-urls=unix://client:0 \\
	--advertise-client-urls=unix://client:0 --heartbeat-interval=10 --election-timeout=100 >&2 &
trap "kill -KILL $!; wait" EXIT
trap exit HUP INT TERM
while [ ! -S client:0 ] && kill -0 $!; do sleep 0.05; done
etcdctl --endpoints=unix://client:0 --dial-timeout=30s --command-timeout=30s get --prefix --write-out=json ''`;

const timeoutMs = 60_000;

/** Whether `etcd` and `etcdctl` on the host have this version. Another release may refuse the snapshot. */
export function canRestore(version: string): boolean {
	const { stdout, signal } = inShell('etcd --version && etcdctl version', tmpdir());
	if (signal !== null) throw new Error(`\`etcd --version\` ended with ${signal}`);
	return [`etcd Version: ${version}\n`, `etcdctl version: ${version}\n`].every((line) => stdout?.includes(line));
}

/** Restores a snapshot on the host, and returns the value of each key. Throws if etcd refuses it. */
export function restoreSnapshot(snapshot: Buffer): ReadonlyMap<string, string> {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-etcd-'));
	try {
		writeFileSync(join(folder, 'snapshot.db'), snapshot);
		const { status, stdout, stderr, error } = inShell(script, folder);
		if (status !== 0) throw error ?? new Error(stderr.trim().split('\n').slice(-3).join(' '));
		const { kvs = [] } = JSON.parse(stdout) as Answer;
		const textOf = (base64: string): string => Buffer.from(base64, 'base64').toString();
		return new Map(kvs.map(({ key, value = '' }) => [textOf(key), textOf(value)]));
	} finally {
		rmSync(folder, { recursive: true });
	}
}

/** The call is synchronous, so no virtual time passes. The user's `ETCD_` variables must not point it to another cluster. */
function inShell(command: string, cwd: string) {
	const env = { PATH: process.env['PATH'], ETCDCTL_API: '3' };
	return spawnSync('sh', ['-c', command], { cwd, env, encoding: 'utf8', timeout: timeoutMs, maxBuffer: Infinity });
}

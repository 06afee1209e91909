import { existsSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, writeNewFile, writeReadable } from '../../../shared/host/access.ts';
import { nameServer } from '../../os/network/name-server.ts';
import { homeFolder, users } from '../../os/users.ts';
import { cpuInfo, cpuStatistics } from './cpu-files.ts';

/** Where a machine has the files that programs read instead of others. */
export const substitutesFolder = '/.faultline-machine';
/** The loader maps this file before the libraries, so its size decides their addresses. Zeros give it the same size on each host. */
const libraryCache = '/etc/ld.so.cache';
const libraryCacheSize = 1 << 20;
const memory = [
	'MemTotal:        8388608 kB',
	'MemFree:         6291456 kB',
	'MemAvailable:    6291456 kB',
	'Cached:                0 kB',
];
const noPressure = ['some', 'full'].map((kind) => `${kind} avg10=0.00 avg60=0.00 avg300=0.00 total=0\n`).join('');
const zeros = (names: string, separator: string): string => names.replaceAll(/(\w+) ?/g, `$1${separator}0\n`);

/**
 * The real table has the numbers of this run's mounts, and the name of its folder. Java parses it: one more digit moves the moment at which
 * it compiles a method, and so changes the order of its threads.
 */
const mounts = [
	{ folder: '/', type: 'ext4', source: '/dev/root' },
	{ folder: '/proc', type: 'proc', source: 'proc' },
	{ folder: '/sys', type: 'sysfs', source: 'sysfs' },
	...['/dev', '/dev/shm', '/run', '/tmp'].map((folder) => ({ folder, type: 'tmpfs', source: 'tmpfs' })),
];
const mountTable = mounts.map(({ folder, type, source }) => `${source} ${folder} ${type} rw 0 0\n`).join('');
const mountInfo = mounts
	.map(
		({ folder, type, source }, i) => `${i + 2} ${i === 0 ? 1 : 2} 0:${i + 1} / ${folder} rw - ${type} ${source} rw\n`,
	)
	.join('');

/** Files whose content depends on the host or the real time, with the content that programs find instead. */
const contents: Readonly<Record<string, string>> = {
	'/proc/self/statm': '10000 2500 1000 100 0 2000 0\n',
	'/proc/self/smaps': '',
	'/proc/self/smaps_rollup': '',
	'/proc/self/io': zeros('rchar wchar syscr syscw read_bytes write_bytes cancelled_write_bytes', ': '),
	'/proc/self/schedstat': '0 0 0\n',
	'/proc/self/wchan': '0',
	'/proc/self/oom_score': '666\n',
	'/proc/self/cgroup': '0::/\n',
	'/proc/self/cpuset': '/\n',
	'/proc/vmstat': `nr_free_pages 1572864\n${zeros('nr_dirty nr_writeback pgpgin pgpgout pswpin pswpout pgfault pgmajfault oom_kill', ' ')}`,
	'/proc/diskstats': '',
	'/proc/partitions': 'major minor  #blocks  name\n\n',
	'/proc/swaps': 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n',
	'/proc/pressure/cpu': noPressure,
	'/proc/pressure/io': noPressure,
	'/proc/pressure/memory': noPressure,
	'/proc/net/sockstat': 'sockets: used 0\nTCP: inuse 0 orphan 0 tw 0 alloc 0 mem 0\nUDP: inuse 0 mem 0\n',
	'/proc/version': 'Linux version 6.1.0 (faultline) (gcc) #1 SMP\n',
	'/proc/sys/kernel/osrelease': '6.1.0\n',
	'/proc/sys/kernel/version': '#1 SMP\n',
	'/proc/sys/kernel/random/entropy_avail': '256\n',
	'/proc/sys/fs/file-nr': '1024\t0\t1048576\n',
	'/proc/sys/fs/file-max': '1048576\n',
	'/proc/loadavg': '0.00 0.00 0.00 1/100 100\n',
	'/proc/stat': `${cpuStatistics}btime 1767224600\n`,
	'/proc/meminfo': `${memory.join('\n')}\n`,
	'/proc/cpuinfo': cpuInfo,
	'/proc/sys/vm/overcommit_memory': '1\n',
	'/etc/resolv.conf': `nameserver ${nameServer.ip}\n`,
	'/proc/net/if_inet6': '00000000000000000000000000000001 01 80 10 80       lo\n',
	'/proc/self/mountinfo': mountInfo,
	'/proc/self/mounts': mountTable,
	'/proc/mounts': mountTable,
	'/etc/mtab': mountTable,
	'/proc/cgroups': '#subsys_name\thierarchy\tnum_cgroups\tenabled\n',
};
const names: ReadonlyMap<string, string> = new Map(
	Object.keys(contents).map((path, i) => [path, `${substitutesFolder}/${i}`]),
);

const userFiles: Readonly<Record<string, readonly string[]>> = {
	'etc/passwd': users.map(({ name, id, home, shell }) => `${name}:x:${id}:${id}::${home}:${shell}`),
	'etc/group': [...users.map(({ name, id }) => `${name}:x:${id}:`), 'nogroup:x:65534:'],
};

/** Returns the path of the file with the fixed content of another one, if there is one. */
export function fixedFileFor(path: string): string | undefined {
	return names.get(path);
}

/** @param root the folder with the files of a new machine */
export function writeSubstitutes(root: string): void {
	makeFolder(root, substitutesFolder);
	for (const [path, name] of names) writeNewFile(root + name, contents[path]!);
}

/** Replaces host files that installations change. Images have their own. */
export function writeHostFiles(root: string): void {
	for (const [path, lines] of Object.entries(userFiles)) writeReadable(root, path, `${lines.join('\n')}\n`);
	makeFolder(root, homeFolder);
	if (!existsSync(libraryCache)) return;
	const cache = readFileSync(libraryCache);
	writeReadable(root, libraryCache, cache);
	truncateSync(join(root, libraryCache), Math.max(cache.length, libraryCacheSize));
}

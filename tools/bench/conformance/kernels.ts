import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { findInPath } from '../../../harness/runtimes/shared/host/search-path.ts';
import { whyNoLinuxSimulation } from '../../../harness/runtimes/simulation/linux/index.ts';

/** Linux or the simulation. */
export interface ConformanceKernel {
	/** Passes `start` the command line that runs `command` there. Its stdout has both outputs of `command`. */
	run<Result>(command: readonly string[], start: (commandLine: readonly string[]) => Promise<Result>): Promise<Result>;
}

/** The tests write here. In the simulation, this folder is on the simulated disk and `/tmp` is not. */
const scratchFolder = '/var/tmp';

/** Go is not in this PATH, so tests that would compile a program skip. */
function withEnvironment(command: readonly string[], folder: string): readonly string[] {
	const variables = ['PATH=/usr/sbin:/usr/bin', 'HOME=/root', 'TZ=UTC', `TMPDIR=${folder}`];
	return ['sh', '-c', 'exec "$@" 2>&1', 'sh', 'env', '-i', ...variables, ...command];
}

export function whyNoComparison(): string | undefined {
	if (process.getuid?.() !== 0) return 'the suites run as root';
	const missing = ['unshare', 'setpriv', 'ip'].find((program) => findInPath(program) === undefined);
	return missing === undefined ? whyNoLinuxSimulation() : `\`${missing}\` is not installed`;
}

/** The shell stays as PID 1, which ignores signals that the tests expect to be fatal. */
const isolate = `set -e
ip link set lo up
hostname localhost
for folder in /run /dev/shm /sys/fs/cgroup; do mount -t tmpfs tmpfs $folder; done
setpriv --bounding-set -sys_time,-sys_boot,-sys_module "$@"
exit $?`;
const namespaces = ['--net', '--mount', '--uts', '--ipc', '--pid', '--fork', '--kill-child', '--mount-proc'];

/** The host's kernel. The tests have only loopback, their own processes and their own scratch folder, and cannot set the clock. */
export const linux: ConformanceKernel = {
	async run(command, start) {
		// The name is short, because the path of a Unix socket has at most 107 bytes.
		const folder = mkdtempSync(join(scratchFolder, 'fl-'));
		try {
			chmodSync(folder, 0o1777);
			return await start(['unshare', ...namespaces, 'sh', '-c', isolate, 'sh', ...withEnvironment(command, folder)]);
		} finally {
			rmSync(folder, { recursive: true, force: true });
		}
	},
};

/** @param faultline the path of the bundled `faultline.js` */
export function simulation(faultline: string): ConformanceKernel {
	const exec = [process.execPath, faultline, 'exec', '--seed', '1', '--time-limit', '5m', '--'];
	return { run: (command, start) => start([...exec, ...withEnvironment(command, scratchFolder)]) };
}

import { makeFolder, writeNewFile } from '../../../shared/host/access.ts';
import { allCpus, cpuCount } from '../process/processors.ts';

const cpus = Array.from({ length: cpuCount }, (_, cpu) => cpu);
const cpuRange = `0-${cpuCount - 1}`;

function describeCpu(cpu: number): string {
	const fields = [
		`processor\t: ${cpu}`,
		'model name\t: Simulated',
		'cpu MHz\t\t: 1000.000',
		'physical id\t: 0',
		`siblings\t: ${cpuCount}`,
		`core id\t\t: ${cpu}`,
		`cpu cores\t: ${cpuCount}`,
	];
	return `${fields.join('\n')}\n\n`;
}

/** The content of `/proc/cpuinfo`. */
export const cpuInfo: string = cpus.map(describeCpu).join('');

/** The lines about CPUs in `/proc/stat`. */
export const cpuStatistics: string = ['cpu ', ...cpus.map((cpu) => `cpu${cpu}`)]
	.map((name) => `${name}${' 0'.repeat(10)}\n`)
	.join('');

function topologyOf(cpu: number): Readonly<Record<string, string | number>> {
	return {
		core_id: cpu,
		physical_package_id: 0,
		thread_siblings: (1 << cpu).toString(16),
		thread_siblings_list: cpu,
		core_siblings: allCpus.toString(16),
		core_siblings_list: cpuRange,
	};
}

/** Writes `/sys/devices/system/cpu`: one socket, with one thread on each core. A machine has no cgroup files, and so no CPU quota. */
export function writeCpuFiles(root: string): void {
	const write = (path: string, files: Readonly<Record<string, string | number>>): void => {
		const folder = makeFolder(root, `/sys/devices/system/cpu/${path}`);
		for (const [name, value] of Object.entries(files)) writeNewFile(`${folder}/${name}`, `${value}\n`);
	};
	write('', { online: cpuRange, possible: cpuRange, present: cpuRange, kernel_max: cpuCount - 1 });
	for (const cpu of cpus) write(`cpu${cpu}/topology`, topologyOf(cpu));
}

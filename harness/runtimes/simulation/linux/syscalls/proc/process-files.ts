import { readProcFile } from '../../kernel/proc-file.ts';
import type { Process, Thread } from '../../process/process.ts';
import { allCpus } from '../../process/processors.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { ProcessPath } from './proc-path.ts';

/** Removes from a file of proc_pid(5) what depends on the host's load, memory or counters. */
type Filter = (real: string, program: ProgramState, reader: Thread, path: ProcessPath) => string;

/** Lines of `status` that depend only on what the program has done. */
const keptStatus =
	/^(Name|Umask|Tgid|Ngid|Pid|PPid|TracerPid|[UG]id|FDSize|Groups|NS\w+|Vm(Peak|Size|Lck|Pin|Data|Stk|Exe|Lib)|CoreDumping|Threads|Sig(Pnd|Blk|Ign|Cgt)|ShdPnd|Cap\w+|NoNewPrivs|Seccomp)$/;
const kilobytes = (count: number): string => `${String(count).padStart(8)} kB`;
/** The resident size agrees with `statm`. Lines that are neither kept nor fixed are left out. */
const fixedStatus: Readonly<Record<string, string>> = {
	VmHWM: kilobytes(10_000),
	VmRSS: kilobytes(10_000),
	RssAnon: kilobytes(6000),
	RssFile: kilobytes(4000),
	RssShmem: kilobytes(0),
	VmPTE: kilobytes(100),
	VmSwap: kilobytes(0),
	HugetlbPages: kilobytes(0),
	SigQ: '0/31711',
	Mems_allowed: '00000000,00000001',
	Mems_allowed_list: '0',
	voluntary_ctxt_switches: '0',
	nonvoluntary_ctxt_switches: '0',
};
const states = { Z: 'Z (zombie)', R: 'R (running)', S: 'S (sleeping)', T: 'T (stopped)' } as const;

/** `USER_HZ` is 100. */
const nanosPerTick = 1e7;

function processOf({ processes }: ProgramState, { pid }: ProcessPath): Process | undefined {
	return [...processes.values()].find(({ namespacePid }) => namespacePid === pid);
}

/** The kernel reports all threads as stopped by the tracer. */
function stateOf(real: string, program: ProgramState, reader: Thread, path: ProcessPath): string {
	if (real.startsWith('Z')) return states.Z;
	if (path.tid === reader.namespacePid) return states.R;
	return processOf(program, path)?.isStopped ? states.T : states.S;
}

const status: Filter = (real, program, reader, path) =>
	real.replaceAll(/^(\w+):\t(.*)\n/gm, (line, name: string, value: string) => {
		const other =
			name === 'State'
				? stateOf(value, program, reader, path)
				: (fixedStatus[name] ?? idsOf(program, name, path) ?? cpusOf(program, name, path));
		return other !== undefined ? `${name}:\t${other}\n` : keptStatus.test(name) ? line : '';
	});

/** On a single-user machine, the kernel would show the IDs of the host's user. */
function idsOf(program: ProgramState, name: string, path: ProcessPath): string | undefined {
	if (!program.machine.hasOneUser || !['Uid', 'Gid', 'Groups'].includes(name)) return undefined;
	if (name === 'Groups') return ' ';
	const credentials = processOf(program, path)?.credentials;
	const { real = 0, effective = 0, saved = 0 } = credentials?.[name === 'Uid' ? 'user' : 'group'] ?? {};
	return [real, effective, saved, effective].join('\t');
}

function cpusOf({ threads }: ProgramState, name: string, { tid }: ProcessPath): string | undefined {
	if (!name.startsWith('Cpus_allowed')) return undefined;
	const mask = [...threads.values()].find(({ namespacePid }) => namespacePid === tid)?.affinity ?? allCpus;
	if (name === 'Cpus_allowed') return mask.toString(16);
	const bits = [...mask.toString(2)].reverse().join('');
	const ranges = [...bits.matchAll(/1+/g)].map(({ index, 0: { length } }) =>
		length === 1 ? index : `${index}-${index + length - 1}`,
	);
	return ranges.join();
}

/** `ps`, `pgrep` and `ss` need the ID, name, relatives and start time of a process. CPU times and sizes are fixed. */
const stat: Filter = (real, program, reader, path) => {
	const nameEnd = real.lastIndexOf(')') + 1;
	const fields = real.slice(nameEnd + 1).split(' ');
	const state = stateOf(fields[0]!, program, reader, path)[0];
	const relatives = fields.slice(1, 4).join(' ');
	const threads = fields[17];
	const startTicks = Math.floor((processOf(program, path)?.startedAt ?? 0) / nanosPerTick);
	const usage = `0 -1 4194560 ${'1000 '.repeat(8)}20 0 ${threads} 0 ${startTicks} 10000000 2500${' 0'.repeat(28)}`;
	return `${real.slice(0, nameEnd)} ${state} ${relatives} ${usage}\n`;
};

/** The column of the path in `maps`. */
const pathColumn = 73;

/** Shows the same device and inode numbers as `stat`, and paths as the program sees them. */
const maps: Filter = (real, { machine }) =>
	real.replaceAll(/^(\S+ \S+ \S+) (\w+):(\w+) ([1-9]\d*) +(.*)$/gm, (_, range, major, minor, inode, path: string) => {
		const high = BigInt(`0x${major}`);
		const low = BigInt(`0x${minor}`);
		const device = (high << 8n) | (low & 0xffn) | ((low >> 8n) << 20n);
		const stable = machine.identities.identify({ device, inode: BigInt(inode) });
		const columns = `${range} 00:${stable.device.toString(16).padStart(2, '0')} ${stable.inode} `;
		return columns.padEnd(pathColumn) + path.replace(machine.root, '').replace(/\/#\d+ /, `/#${stable.inode} `);
	});

const filters: ReadonlyMap<string, Filter> = new Map(Object.entries({ status, stat, maps }));

/** Returns the content of a file that is the kernel's in part. Returns undefined for other files, and if the process has ended. */
export function filteredProcessFile(program: ProgramState, reader: Thread, path: ProcessPath): string | undefined {
	const filter = filters.get(path.name);
	if (filter === undefined) return undefined;
	let real: string;
	try {
		real = readProcFile(`${reader.process.root}${path.folder}/${path.name}`);
	} catch {
		return undefined;
	}
	return filter(real, program, reader, path);
}

import { existsSync, readFileSync } from 'node:fs';
import type { ProcessorIdentity } from '../../../model/index.ts';

const cpuinfo = '/proc/cpuinfo';
/** The flags by which libraries and JIT compilers choose their code. Other flags describe the kernel or the hypervisor. */
const selectsCode =
	/^(s?sse|avx|amx|fma|f16c|bmi|abm|adx|v?aes|v?pclmul|sha|gfni|popcnt|movbe|movdir|erms|fsr|xsave|clflushopt|clwb|serialize)/;

/** The host's CPU, as proc_cpuinfo(5) shows it. Undefined on other systems than Linux. */
export function hostProcessor(): ProcessorIdentity | undefined {
	if (!existsSync(cpuinfo)) return undefined;
	const text = readFileSync(cpuinfo, 'latin1');
	const field = (name: string): string => new RegExp(`^${name}\\s*: (.*)$`, 'm').exec(text)?.[1] ?? '';
	const flags = field('flags').split(' ');
	return {
		model: `${field('vendor_id')} family ${field('cpu family')} model ${field('model')}`,
		features: flags.filter((flag) => selectsCode.test(flag)).sort(),
	};
}

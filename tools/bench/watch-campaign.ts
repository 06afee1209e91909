import { mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { loadLibC } from '../../harness/runtimes/shared/linux-abi/libc.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { bundleCommandLine } from './command-line.ts';

const scratch = resolve('node_modules/.cache/faultline/campaigns');
const pollMs = 100;

/** One default campaign. */
export interface WatchedCampaign {
	/** The path of `faultline.js`. */
	readonly build: string;
	/** The arguments that name the system. */
	readonly system: readonly string[];
	readonly firstSeed: number;
	readonly cpuSecondsMax: number;
	/** Fills the folder in which it runs. */
	prepare?(folder: string): Promise<void>;
}

/** The path of the `faultline.js` to measure: `FAULTLINE_BENCH_BUILD`, or a bundle of the checkout. */
export async function buildToMeasure(): Promise<string> {
	await bundleCommandLine(scratch);
	return resolve(process.env['FAULTLINE_BENCH_BUILD'] ?? join(scratch, 'faultline.js'));
}

/**
 * Runs the campaign in a new folder until it prints a line that `isLast` accepts, or has used up its CPU time. Returns all that
 * it printed, and the CPU time of its process tree at that moment.
 *
 * @throws if the campaign ends by itself
 */
export async function watchCampaign(
	{ build, system, firstSeed, cpuSecondsMax, prepare }: WatchedCampaign,
	isLast: (line: string) => boolean,
): Promise<{ lines: string[]; cpuSeconds: number }> {
	const problem = loadLibC();
	if (problem !== undefined) throw new Error(problem);
	const extent = ['--jobs', '1', '--seeds', `${firstSeed}..`, '--budget', '24h'];
	const cwd = mkdtempSync(join(scratch, 'campaign-'));
	await prepare?.(cwd);
	const cpuMs = measureProcessTree();
	const child = execa(process.execPath, [build, 'campaign', ...system, ...extent], { cwd, all: true, reject: false });
	const lines: string[] = [];
	let cpuSeconds: number | undefined;
	const end = (): void => {
		if (cpuSeconds !== undefined) return;
		cpuSeconds = Math.round(cpuMs(false) / 100) / 10;
		child.kill('SIGINT');
		setTimeout(() => child.kill('SIGKILL'), 10_000).unref();
	};
	const poll = setInterval(() => cpuMs(false) > cpuSecondsMax * 1000 && end(), pollMs);
	try {
		for await (const line of child.iterable({ from: 'all' })) {
			lines.push(line);
			if (isLast(line)) end();
		}
	} finally {
		clearInterval(poll);
		cpuMs();
		rmSync(cwd, { recursive: true, force: true });
	}
	if (cpuSeconds === undefined) throw new Error(`The campaign of \`${system[0]}\` ended early:\n${lines.join('\n')}`);
	return { lines, cpuSeconds };
}

/** The last line that counts the runs of a campaign. */
export function progressOf(lines: readonly string[]): string | null {
	return lines.findLast((line) => /\d+ (valid|runs?)\b/.test(line)) ?? null;
}

import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { execa } from 'execa';
import type { Measurement } from './measurement.ts';
import { buildToMeasure, progressOf, watchCampaign } from './watch-campaign.ts';

/** The command of each program, and its options. `--bug` after the command enables its bug. */
const programs: Readonly<Record<string, readonly [command: string, ...options: string[]]>> = {
	history: ['python3 -S rotating_store.py', '--workload', 'store'],
	outage: ['python3 -S compacting_set.py', '--workload', 'g-set', '--runtime', 'sim', '--nodes', '3'],
	slow: ['python3 -S flushing_store.py', '--workload', 'store'],
	stall: ['./tickets', '--port', '8080', '--client', 'tickets-client.mjs', '--workload', 'unique-ids'],
};

const chosen = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',') ?? Object.keys(programs);
const forms = process.env['FAULTLINE_BENCH_MUTANTS']?.split(',') ?? ['bug'];
const cpuSecondsMax = Number(process.env['FAULTLINE_BENCH_SECONDS'] ?? 300);

const isFailure = (line: string): boolean => line.startsWith('✗');

/**
 * Bugs that need a long history, a long outage, a slow file operation or a stall: the CPU time until the default campaign announces each. A bug that is not
 * announced within the limit has an infinite time, which JSON prints as null.
 */
export async function* bench(): AsyncGenerator<Measurement> {
	const build = await buildToMeasure();
	const common = { build, firstSeed: 1, cpuSecondsMax, prepare: (folder: string) => install(folder, build) };
	for (const name of chosen) {
		const [command, ...options] = programs[name] ?? [];
		if (command === undefined) throw new Error(`Expected one of ${Object.keys(programs).join(', ')}, got \`${name}\``);
		for (const hasBug of forms.map((form) => form !== 'none')) {
			const system = [hasBug ? `${command} --bug` : command, ...options];
			const { lines, cpuSeconds } = await watchCampaign({ ...common, system }, isFailure);
			const line = lines.find(isFailure) ?? null;
			const evidence = { limit: cpuSecondsMax, line, progress: progressOf(lines) };
			const seconds = line !== null && cpuSeconds <= cpuSecondsMax ? cpuSeconds : Number.POSITIVE_INFINITY;
			yield hasBug
				? { bench: `deep-bugs/${name}`, value: seconds, unit: 'CPU s', ...evidence }
				: { bench: `deep-bugs/${name}/correct`, value: line === null ? 0 : 1, unit: 'accused', ...evidence };
		}
	}
}

/** The client imports the library of the build that is measured. */
async function install(folder: string, build: string): Promise<void> {
	cpSync(resolve('tools/bench/deep-bugs'), folder, { recursive: true });
	await execa('cc', ['-O1', '-g', '-pthread', 'tickets.c', '-o', 'tickets'], { cwd: folder });
	const library = build.endsWith('/dist/bin/faultline.js') ? join(dirname(build), '../..') : resolve('.');
	mkdirSync(join(folder, 'node_modules'));
	symlinkSync(library, join(folder, 'node_modules/faultline'));
}

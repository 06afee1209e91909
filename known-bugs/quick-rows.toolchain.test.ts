import { join } from 'node:path';
import { expect, inject, it } from 'vitest';
import { whyNoLinuxSimulation } from '../harness/runtimes/simulation/linux/index.ts';
import { releaseOf } from './measure/releases.ts';
import { search } from './measure/search.ts';
import { measureProcessTree } from './measure/tree-cpu-time.ts';
import type { Bug } from './program.ts';
import { programs } from './programs/index.ts';

/** Rows whose releases are small, with the fault that shows each bug. */
const quickRows = [
	['beanstalkd-compaction', 'when n1 reaches "serving unlink binlog.N": kill'],
	['nsq-1542', 'when n1 reaches "serving write jobs.diskqueue.N.dat" 3 times: kill'],
	['rocksdict-open', 'when n1 reaches "recovery create db/rocksdict-config.json": kill'],
] as const;

it.for(quickRows)('a schedule shows %s', async ([id, schedule], { skip }) => {
	const program = programs.find(({ rows }) => rows.some((row) => row.id === id))!;
	const bug = program.rows.find((row) => row.id === id) as Bug;
	const obstacle = whyNoLinuxSimulation() ?? whyNoCpuTime();
	skip(obstacle !== undefined, obstacle);
	await releaseOf(program, bug.version).catch((error: Error) => {
		skip(process.env['FAULTLINE_REQUIRE_REGISTRY'] !== '1', `The release cannot be installed: ${error.message}`);
		throw error;
	});

	const commandLine = join(inject('programs'), 'faultline.js');
	const result = await search(program, {
		version: bug.version,
		bugs: [bug],
		cpuSecondsMax: 60,
		aim: [
			'--schedule',
			schedule,
			'--nodes=1',
			'--steps=60',
			'--concurrency=1',
			'--fault-points=off',
			'--shrink-budget=0s',
		],
		commandLine,
	});

	expect([...result.found.keys()], `The runs are in ${result.folder}`).toEqual([id]);
});

function whyNoCpuTime(): string | undefined {
	try {
		measureProcessTree()();
		return undefined;
	} catch (error) {
		return (error as Error).message;
	}
}

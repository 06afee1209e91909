import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { type FaultPointReport, findByName } from '../../harness/model/index.ts';
import { loadLibC } from '../../harness/runtimes/shared/linux-abi/libc.ts';
import { readJournal } from '../../known-bugs/measure/journal.ts';
import { cacheFolder, releaseOf } from '../../known-bugs/measure/releases.ts';
import { measureProcessTree } from '../../known-bugs/measure/tree-cpu-time.ts';
import { installFromPypi } from '../../known-bugs/packages.ts';
import type { ReleasedProgram } from '../../known-bugs/program.ts';
import { docket } from '../../known-bugs/programs/docket/index.ts';
import { jgroupsRaft } from '../../known-bugs/programs/jgroups-raft/index.ts';
import { pgBoss } from '../../known-bugs/programs/pg-boss/index.ts';
import { type Measurement, median } from './measurement.ts';
import {
	type AccountedJob,
	countFaultsAfterProgress,
	countPairs,
	jobsIn,
	type Note,
	secondsOf,
	sharesOf,
} from './search/account.ts';

/** A server of the host, or a program whose release is installed first. */
type Program = Pick<ReleasedProgram, 'name' | 'campaign'> | ReleasedProgram;

const outbox: ReleasedProgram = {
	name: 'outbox',
	campaign: [resolve('tools/bench/search/outbox/outbox.faultline.ts')],
	definition: [],
	install: (version, folder) => installFromPypi(folder, `psycopg2-binary==${version}`),
	rows: [{ id: 'outbox', kind: 'hunt', version: '2.9.13' }],
};
const servers = ['etcd', 'postgresql', 'nats', 'zookeeper'].map((name) => ({
	name,
	campaign: [name, '--runtime', 'sim'],
}));
const programs: readonly Program[] = [...servers, outbox, jgroupsRaft, docket, pgBoss];

const chosen = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',').map((name) => findByName(programs, name, 'program'));
const secondsMax = Number(process.env['FAULTLINE_BENCH_SECONDS'] ?? 300);
const firstSeed = process.env['FAULTLINE_BENCH_FIRST_SEED'] ?? '1';
const shrinkBudget = process.env['FAULTLINE_BENCH_SHRINK_BUDGET'];
const pollMs = 50;

interface MeasuredCampaign {
	readonly jobs: readonly AccountedJob[];
	readonly reports: readonly FaultPointReport[];
	readonly cpuSeconds: number;
}

/** What the default campaign gets done in its CPU time, and where that time goes. It measures the result of `npm run build`. */
export async function* bench(): AsyncGenerator<Measurement> {
	const obstacle = loadLibC();
	if (obstacle !== undefined) throw new Error(obstacle);
	mkdirSync(cacheFolder, { recursive: true });
	const counts: number[] = [];
	for (const program of chosen ?? programs) {
		const folder = mkdtempSync(join(cacheFolder, 'search-'));
		const campaign = await runCampaign(program, folder).finally(() => rmSync(folder, { recursive: true }));
		if (chosen !== undefined) yield* campaign.jobs.map((job) => jobRow(program.name, job));
		const row = campaignRow(program.name, campaign);
		counts.push(row.value);
		yield row;
	}
	yield { bench: 'search/median', value: median(counts), unit: 'runs with faults' };
}

/** The campaign's own budget is wall time, so this function interrupts it when it has used that much CPU time. */
async function runCampaign(program: Program, cwd: string): Promise<MeasuredCampaign> {
	const release = 'rows' in program ? await releaseOf(program, program.rows[0]!.version) : undefined;
	const env = release === undefined ? {} : { PATH: `${release}/bin:${process.env['PATH']}` };
	const command = ['--require', resolve('tools/bench/search/probe.cjs'), resolve('dist/bin/faultline.js'), 'campaign'];
	const limits = ['--jobs', '1', '--seeds', `${firstSeed}..`, '--budget', `${secondsMax}s`];
	if (shrinkBudget !== undefined) limits.push('--shrink-budget', shrinkBudget);
	const cpuMs = measureProcessTree();
	const campaign = execa(process.execPath, [...command, ...program.campaign, ...limits], { cwd, env, reject: false });
	const samples = [{ atMs: Date.now(), cpuSeconds: 0 }];
	for (let hasEnded = false; !hasEnded && samples.at(-1)!.cpuSeconds < secondsMax;) {
		hasEnded = (await Promise.race([campaign, sleep(pollMs)])) !== undefined;
		samples.push({ atMs: Date.now(), cpuSeconds: cpuMs(false) / 1000 });
	}
	const cpuSeconds = cpuMs() / 1000;
	campaign.kill('SIGINT');
	const { stdout, stderr } = await campaign;
	const lines = readJournal(join(cwd, 'runs/journal.jsonl'));
	if (!lines.some((line) => line.type === 'run' && line.run.result !== 'error'))
		throw new Error(`The campaign of ${program.name} has no verdict:\n${stdout}\n${stderr}`);
	const notes = readFileSync(join(cwd, 'notes.jsonl'), 'utf8')
		.split('\n')
		.slice(0, -1)
		.flatMap((line): Note[] => {
			const note = JSON.parse(line);
			const sample = samples.find(({ atMs }) => atMs >= note.atMs);
			return sample === undefined ? [] : [{ ...note, ...sample }];
		});
	const reports = lines.flatMap((line) => (line.type === 'faultPoints' ? [line.report] : []));
	return { jobs: jobsIn(notes, cpuSeconds), reports, cpuSeconds };
}

function campaignRow(name: string, { jobs, reports, cpuSeconds }: MeasuredCampaign): Measurement {
	const withFaults = jobs.filter(({ run }) => run !== undefined && run.injections.length > 0);
	const pairs = countPairs(jobs, reports);
	const kinds = jobs.map((job) => [job.kind, secondsOf(job)] as const);
	const phases = jobs.filter(({ run }) => run !== undefined).flatMap((job) => [...job.phases]);
	return {
		bench: `search/${name}`,
		value: withFaults.length,
		unit: 'runs with faults',
		cpuSeconds: Math.round(cpuSeconds),
		notValid: jobs.filter(({ run }) => run !== undefined && run.valid !== true).length,
		workloads: new Set(withFaults.map(({ options }) => options?.workload)).size,
		faultsAfterProgress: jobs.reduce((sum, job) => sum + countFaultsAfterProgress(job), 0),
		pairs,
		pairsPerSecond: Number((pairs / cpuSeconds).toFixed(2)),
		longestJobSeconds: Math.round(Math.max(...jobs.map(secondsOf))),
		percentByJob: sharesOf(kinds, cpuSeconds),
		percentByPhaseOfRuns: sharesOf(phases, cpuSeconds),
	};
}

function jobRow(name: string, job: AccountedJob): Measurement {
	const { kind, options, run, phases } = job;
	return {
		bench: `search/${name}/${kind}`,
		value: Number(secondsOf(job).toFixed(1)),
		unit: 'CPU s',
		...(options && { seed: options.seed, workload: options.workload, nodes: options.nodeCount }),
		...(run && { valid: run.valid, successes: run.successes.length, faults: run.injections.length }),
		percentByPhase: sharesOf([...phases], secondsOf(job)),
	};
}

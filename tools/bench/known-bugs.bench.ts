import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import type { CampaignLine } from '../../harness/campaign/journal/records.ts';
import { type CampaignRun, describeCoverage, findByName, placeCoverageOf } from '../../harness/model/index.ts';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import { type KnownProgram, knownPrograms } from './known-bugs/programs.ts';
import type { Measurement } from './measurement.ts';
import { measureProcessTree } from './tree-cpu-time.ts';

const installed = resolve(process.env['FAULTLINE_BENCH_PROGRAMS'] ?? 'node_modules/.cache/faultline/known-bugs');
const budgetSeconds = Number(process.env['FAULTLINE_BENCH_CPU_SECONDS'] ?? 120);
const pollMs = 500;

/** The CPU time that the default campaign needs to find a known bug of a released program: known-bugs/README.md. */
export async function* bench(): AsyncGenerator<Measurement> {
	const reason = whyNoLinuxSimulation();
	if (reason !== undefined) throw new Error(reason);
	const all = Object.entries(knownPrograms(installed)).map(([name, program]) => ({ name, ...program }));
	const chosen = process.env['FAULTLINE_BENCH_SYSTEMS']?.split(',').map((name) => findByName(all, name, 'program'));
	await execa('sh', ['tools/bench/known-bugs/install.sh', installed], { stdout: 2, stderr: 2 });
	for (const program of chosen ?? all) yield await measure(program.name, program);
}

async function measure(name: string, { campaign, signs }: KnownProgram): Promise<Measurement> {
	const folder = mkdtempSync(join(installed, `${name}-`));
	const journal = join(folder, 'runs/journal.jsonl');
	const showsBug = (run: CampaignRun): boolean => signs?.every((sign) => sign.test(textOf(run))) ?? false;
	const cpuMs = measureProcessTree();
	// The budget of a campaign is real time, so this benchmark ends it.
	const child = execa(
		process.execPath,
		[resolve('dist/bin/faultline.js'), 'campaign', ...campaign, '--budget', '10h', '--jobs', '1'],
		{ cwd: folder, env: { PATH: `${installed}/bin:${process.env['PATH']}` }, reject: false },
	);
	const isOver = (): boolean => cpuMs(false) > budgetSeconds * 1000 || failuresIn(linesOf(journal)).some(showsBug);
	while (!isOver()) {
		const ended = await Promise.race([child, sleep(pollMs)]);
		if (ended !== undefined) throw new Error(`The campaign of ${name} ended early: ${ended.stderr}`);
	}
	const seconds = Math.round(cpuMs() / 1000);
	child.kill('SIGINT');
	await child;
	const lines = linesOf(journal);
	return {
		bench: `known-bugs/${name}`,
		value: seconds,
		unit: 'CPU seconds',
		...(signs && { found: failuresIn(lines).some(showsBug) }),
		...summaryOf(lines),
		runs: join(folder, 'runs'),
	};
}

function summaryOf(lines: readonly CampaignLine[]) {
	const [places] = placeCoverageOf(lines.flatMap((line) => (line.type === 'places' ? [line.report] : [])));
	const random = failuresIn(lines).filter(({ options }) => options.steps === undefined);
	return {
		findingsAtPlaces: places?.failures.length ?? 0,
		anomaliesOfRandomFaults: [...new Set(random.flatMap(({ anomalies }) => anomalies.map(({ type }) => type)))],
		undecidedTrials: places?.undecided.length ?? 0,
		covered: places === undefined ? null : describeCoverage(places),
	};
}

/** The last line may be incomplete. */
function linesOf(journal: string): readonly CampaignLine[] {
	const lines = existsSync(journal) ? readFileSync(journal, 'utf8').split('\n').slice(0, -1) : [];
	return lines.map((line) => JSON.parse(line));
}

function failuresIn(lines: readonly CampaignLine[]): readonly CampaignRun[] {
	return lines.flatMap((line) => (line.type === 'run' && line.run.result === 'invalid' ? [line.run] : []));
}

function textOf({ replay, anomalies }: CampaignRun): string {
	return [replay, ...anomalies.map(({ type, message }) => `${type}: ${message}`)].join('\n');
}

import { cpSync, existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { chooseReporters } from '../../campaign/choose-reporters.ts';
import { Journal } from '../../campaign/journal/journal.ts';
import { checkMergeable, differentPrograms, mergeRecords } from '../../campaign/journal/merge.ts';
import { type CampaignRecord, readRecord } from '../../campaign/journal/read-record.ts';
import { type CampaignRun, type CampaignSummary, UsageError } from '../../model/index.ts';
import { withConfig } from '../../options/config.ts';
import { parseDurationMs, parseList } from '../../options/parse.ts';
import { processSpace } from '../../runtimes/shared/host/process-identity.ts';
import { endCampaign } from '../campaign/campaign-end.ts';
import { recordAndPrint } from '../campaign/campaign-findings.ts';
import { createShrinker, shrinkRest } from '../campaign/campaign-shrink.ts';
import type { CommandEnvironment } from '../command.ts';
import type { Output } from '../print/output.ts';

interface MergeOptions {
	readonly out: string;
	readonly reporter: string | undefined;
	readonly 'shrink-budget': string | undefined;
	readonly findings: string | undefined;
	readonly config: string | undefined;
	readonly json: boolean;
	readonly debug: boolean;
}

/** Merges the blobs of a sharded campaign, and ends as the whole campaign would. Returns its exit code. */
export async function mergeShards(
	paths: readonly string[],
	args: MergeOptions,
	environment: CommandEnvironment,
): Promise<number> {
	const { output } = environment;
	const [first, ...others] = paths.flatMap(blobsIn).map(readRecord) as [CampaignRecord, ...CampaignRecord[]];
	checkMergeable([first, ...others]);
	const different = differentPrograms([first, ...others]);
	if (different !== undefined) output.note(`Between the shards, ${different}. Were all built from the same source?`);
	const moved = (record: CampaignRecord): CampaignRecord => withFolders(record, args.out, output);
	const { header, summary } = mergeRecords([moved(first), ...others.map(moved)]);
	const loaded = await withConfig(environment.registry, args.config ?? summary.runs[0]?.options.config);
	const { config, registry } = loaded;
	const names = args.reporter === undefined ? [] : parseList('--reporter', args.reporter);
	const budgetMs = parseDurationMs('--shrink-budget', args['shrink-budget'] ?? config.shrinkBudget ?? '60s');
	const reporters = chooseReporters(names, args.out, registry, output);
	keepJournal(args.out, header, summary);
	for (const reporter of reporters) reporter.onBegin?.({ runs: summary.runs.length, jobs: 1, budgetMs: null, header });
	for (const run of summary.runs) for (const reporter of reporters) reporter.onRunEnd?.(run);
	const shrunk = await shrinkRest(summary.runs, createShrinker(budgetMs, output), { registry, output });
	const folder = args.findings ?? config.findings;
	const record = async () =>
		folder === undefined ? undefined : recordAndPrint(summary, shrunk, { registry, folder, output });
	return endCampaign(summary, { ...args, reporters, registry, output, shrunk, record });
}

/**
 * Returns the blobs of a path: the file itself, or all blobs in the folder and its subfolders, because CI servers put
 * the files of each job into a separate folder.
 */
function blobsIn(path: string): readonly string[] {
	if (!existsSync(path)) throw new UsageError(`Expected a folder with blobs, got \`${path}\`: it does not exist`);
	if (!statSync(path).isDirectory()) return [path];
	const found = readdirSync(path, { recursive: true, encoding: 'utf8' })
		.filter((name) => /^blob(-\d+-of-\d+)?\.jsonl$/.test(basename(name)))
		.map((name) => join(path, name))
		.sort();
	if (found.length > 0) return found;
	throw new UsageError(
		`Expected blobs in \`${path}\`, found none. To create one: \`npx faultline campaign --shard 1/3 --reporter blob\``,
	);
}

/** Copies the folders of failing runs, which are beside their blob, to the folder of the reports. */
function withFolders(record: CampaignRecord, out: string, output: Output): CampaignRecord {
	return { ...record, runs: record.runs.map((run) => withFolder(run, dirname(record.file), out, output)) };
}

function withFolder(run: CampaignRun, from: string, out: string, output: Output): CampaignRun {
	const { directory } = run;
	if (directory === null) return run;
	const name = directory.split(/[\\/]/).at(-1)!;
	const there = resolve(from, name);
	const here = resolve(out, name);
	if (['', '.', '..'].includes(name) || !existsSync(there)) {
		output.note(`The folder ${name} is missing beside its blob in ${from}, so reports link to its old path.`);
		return run;
	}
	if (there !== here) cpSync(there, here, { recursive: true });
	return { ...run, directory: here, text: run.text?.replaceAll(directory, here) ?? null };
}

/** Writes a journal, so that `--last-failed --out` works with merged campaigns. */
function keepJournal(out: string, header: Parameters<typeof Journal.begin>[1], summary: CampaignSummary): void {
	const journal = Journal.begin(out, header, { space: processSpace(), pid: process.pid, startedAt: '' });
	for (const run of summary.runs) journal.append(run, summary.millis);
	for (const report of summary.faultPointReports ?? []) journal.faultPoints(report, summary.millis);
	journal.end(summary.millis);
	journal.close();
}

import { type BuildChanges, describeChanges } from '../../controller/store/identity/changes.ts';
import {
	type CampaignHeader,
	type CampaignRun,
	type CampaignSummary,
	type FaultPointFailure,
	type FaultPointReport,
	faultPointCoverageOf,
	faultPointsMix,
	type Shard,
	UsageError,
} from '../../model/index.ts';
import { changedBuilds, joinChanges } from '../plan/builds.ts';
import { runKey } from '../plan/plan.ts';
import type { CampaignRecord } from './read-record.ts';

/** A campaign that was merged from its shards. */
export interface MergedCampaign {
	readonly header: CampaignHeader;
	readonly summary: CampaignSummary;
}

/**
 * Throws a `UsageError` for blobs that cannot be merged: from different versions, from different campaigns, or with
 * the same shard twice.
 */
export function checkMergeable(records: readonly CampaignRecord[]): void {
	const [first, ...others] = records;
	for (const other of others) checkSameCampaign(first!, other);
	assertNoDuplicates(records);
}

/**
 * Merges the blobs of a campaign's shards, which `checkMergeable` has accepted. If a shard is missing, the others are
 * reported, but the campaign does not pass.
 */
export function mergeRecords(records: readonly [CampaignRecord, ...CampaignRecord[]]): MergedCampaign {
	const [first] = records;
	const faultPointReports = records
		.flatMap((record) => record.faultPointReports)
		.map(({ isInShard: _, ...report }) => report);
	return {
		header: { ...first.header, shard: null },
		summary: {
			runs: withFirstFailures(
				records.flatMap((record) => record.runs),
				faultPointReports,
			),
			...(faultPointReports.length > 0 && { faultPointReports }),
			// The shards ran at the same time.
			millis: Math.max(...records.map(({ millis }) => millis)),
			thresholds: first.header.thresholds,
			missing: [...missingShards(records), ...unfinishedShards(records)],
		},
	};
}

/** Each shard has a run for each failure at a fault point that it met. The whole campaign would only have run the first. */
function withFirstFailures(runs: readonly CampaignRun[], reports: readonly FaultPointReport[]): readonly CampaignRun[] {
	const keysOf = (failures: readonly FaultPointFailure[]): Set<string> =>
		new Set(failures.map(({ options }) => JSON.stringify(options)));
	const all = keysOf(reports.flatMap(({ failures }) => failures));
	const firsts = keysOf(faultPointCoverageOf(reports).flatMap(({ failures }) => failures));
	return runs.filter(({ mix, options }) => {
		const key = JSON.stringify(options);
		return mix !== faultPointsMix || !all.has(key) || firsts.delete(key);
	});
}

function checkSameCampaign(a: CampaignRecord, b: CampaignRecord): void {
	const before = a.header.versions.faultline;
	const after = b.header.versions.faultline;
	if (before !== after) {
		throw new UsageError(
			`Expected blobs from one version of Faultline: ${a.file} is from version ${before}, ${b.file} from version ${after}. Run all shards with the same version.`,
		);
	}
	if (a.header.plan !== b.header.plan) {
		throw new UsageError(
			`Expected blobs of one campaign: ${a.file} has the plan ${a.header.plan}, ${b.file} has ${b.header.plan}. ` +
				'Their options differ. Run all shards from the same commit with the same options except `--shard`.',
		);
	}
	const { definition } = buildChanges(a, b);
	if (definition.length > 0) {
		throw new UsageError(
			`Expected blobs of one commit: between ${a.file} and ${b.file}, ${describeChanges({ program: [], definition })}. Run all shards from the same commit.`,
		);
	}
	if (a.header.shard?.of !== b.header.shard?.of) {
		throw new UsageError(
			`Expected the same number of shards in all blobs: ${a.file} is ${shardName(a.header.shard)}, ${b.file} ${shardName(b.header.shard)}`,
		);
	}
}

/**
 * The programs that differ between shards, as text. This is not an error, because not every compiler produces reproducible
 * builds across hosts.
 */
export function differentPrograms([first, ...others]: readonly CampaignRecord[]): string | undefined {
	const program = others.flatMap((other) => buildChanges(first!, other).program);
	return describeChanges({ program, definition: [] });
}

function buildChanges(a: CampaignRecord, b: CampaignRecord): BuildChanges {
	return joinChanges(changedBuilds(a.header.builds ?? {}, b.header.builds ?? {}).values());
}

/** Checks that no shard or run occurs twice, because duplicates would skew every count. */
function assertNoDuplicates(records: readonly CampaignRecord[]): void {
	const files = new Map<string, string>();
	const runs = new Map<string, string>();
	for (const { file, header, runs: own } of records) {
		const name = shardName(header.shard);
		const before = files.get(name);
		if (before !== undefined) throw new UsageError(`Expected each shard once: ${before} and ${file} are both ${name}`);
		files.set(name, file);
		for (const run of own.filter(({ mix }) => mix !== faultPointsMix)) rejectDuplicate(run, file, runs);
	}
}

function rejectDuplicate(run: CampaignRun, file: string, seen: Map<string, string>): void {
	const key = runKey(run);
	const before = seen.get(key);
	if (before !== undefined) {
		throw new UsageError(`Expected each run once: ${run.system} with seed ${run.seed} is in ${before} and in ${file}`);
	}
	seen.set(key, file);
}

function missingShards(records: readonly CampaignRecord[]): string[] {
	const of = records[0]?.header.shard?.of ?? 1;
	const there = new Set(records.map(({ header }) => header.shard?.index ?? 1));
	const missing = Array.from({ length: of }, (_, i) => i + 1).filter((index) => !there.has(index));
	return missing.map((index) => `There is no blob of ${shardName({ index, of })}`);
}

function unfinishedShards(records: readonly CampaignRecord[]): string[] {
	return records
		.filter(({ ended }) => !ended)
		.map(({ file, header }) => `${shardName(header.shard)} did not finish: ${file} is incomplete`);
}

function shardName(shard: Shard | null): string {
	return shard === null ? 'a whole campaign' : `shard ${shard.index}/${shard.of}`;
}

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeChanges } from '../controller/store/identity/changes.ts';
import { versions } from '../controller/store/versions.ts';
import { type CampaignHeader, type CampaignRun, type PlannedRun, type Registry, UsageError } from '../model/index.ts';
import { countOf } from '../model/support/words.ts';
import { identify, isAlive, processSpace } from '../runtimes/shared/host/process-identity.ts';
import { Journal, journalName } from './journal/journal.ts';
import { lastFailed } from './journal/last-failed.ts';
import { type CampaignRecord, readRecord } from './journal/read-record.ts';
import type { Controller } from './journal/records.ts';
import { changedBuilds, currentBuilds, identifyBuilds, joinChanges, programKey } from './plan/builds.ts';
import { codeIdentity } from './plan/code-identity.ts';
import { runKey } from './plan/plan.ts';
import { planIdentity } from './plan/plan-identity.ts';
import type { ResolvedCampaign } from './plan/resolved-campaign.ts';
import type { EarlierRuns } from './scheduler/campaign-state.ts';

/** A new or resumed campaign. */
export interface CampaignSession {
	readonly header: CampaignHeader;
	/** Absent if the campaign stores nothing. */
	readonly journal?: Journal;
	/** The finished runs of the interrupted campaign; empty for a new campaign. */
	readonly earlier: EarlierRuns;
}

export interface SessionOptions {
	readonly campaign: ResolvedCampaign;
	/** Entry files of Faultline's own code, which runs the simulations. */
	readonly code: readonly string[];
	/** The systems of the campaign. Runs of a different build of a system are not resumed. */
	readonly registry: Registry;
	/** Selects the failed runs of the last campaign to repeat; `null` to run the whole plan. */
	readonly again: ((run: PlannedRun) => boolean) | null;
	/** Applies the current `allow` and `forbid` to a run that is repeated. */
	readonly decide?: (run: PlannedRun) => PlannedRun;
	/** Starts over instead of resuming an interrupted campaign. */
	readonly fresh: boolean;
	/** Prints a note for the user, for example that a campaign resumes. */
	readonly note: (text: string) => void;
}

/**
 * Starts a campaign's journal, or resumes an interrupted campaign of the same plan in `--out`. Runs whose program has been rebuilt
 * are repeated. Throws a `UsageError` if that campaign is still running.
 */
export async function openSession(options: SessionOptions): Promise<CampaignSession> {
	const { campaign, note } = options;
	// Compute the slow part first: a running campaign may finish meanwhile.
	const code = await Promise.all(options.code.map(codeIdentity));
	const record = readJournal(options);
	const fresh = await headerOf(options, code, record);
	const controller = thisController();
	const isSame = record?.header.plan === fresh.plan && isEqual(record.header.shard, fresh.shard);
	if (record === undefined || record.ended || options.fresh || !isSame) {
		if (record?.ended === false) note(whyStartOver(record, options.fresh));
		return {
			header: fresh,
			journal: Journal.begin(campaign.out, fresh, controller),
			earlier: { runs: new Map(), faultPointReports: [], millis: 0 },
		};
	}
	if (isRunning(record)) {
		throw new UsageError(
			`The same campaign is already running with this \`--out\` (process ${record.controller.pid}): wait for it, or choose another --out`,
		);
	}
	const builds = await currentBuilds(record.header.builds ?? {}, fresh.builds ?? {});
	const header = { ...fresh, builds };
	const changed = changedBuilds(record.header.builds ?? {}, builds);
	const runs = record.runs.filter((run) => isWorthKeeping(run) && !changed.has(programKey(run.options)));
	const faultPointReports = record.faultPointReports.filter(({ options }) => !changed.has(programKey(options)));
	const kept = {
		...record,
		header,
		runs,
		faultPointReports,
		millis: Math.round(record.millis * shareOf(runs, record.runs)),
	};
	note(
		`Resuming the campaign in ${record.file}, which stopped after ${countOf(record.runs.length, 'run')}. Use --fresh to start over.`,
	);
	const outdated = record.runs.filter((run) => changed.has(programKey(run.options))).length;
	if (outdated > 0) {
		note(
			`Since then, ${describeChanges(joinChanges(changed.values()))}: ${countOf(outdated, 'run')} will be repeated.`,
		);
	}
	return {
		header,
		journal: Journal.continue(campaign.out, kept, controller),
		earlier: { runs: new Map(kept.runs.map((run) => [runKey(run), run])), faultPointReports, millis: kept.millis },
	};
}

/**
 * Returns undefined without a journal. Also returns undefined if this version cannot read the journal, unless the
 * call requires it.
 */
function readJournal({ campaign, again, note }: SessionOptions): CampaignRecord | undefined {
	const file = join(campaign.out, journalName);
	if (!existsSync(file)) {
		if (again === null) return undefined;
		throw new UsageError(
			`Expected an earlier campaign in \`${campaign.out}\` for \`--last-failed\`: there is no ${file}`,
		);
	}
	try {
		return readRecord(file);
	} catch (error) {
		if (again !== null) throw error;
		note(`${(error as Error).message}. This campaign starts over.`);
		return undefined;
	}
}

async function headerOf(
	options: SessionOptions,
	code: readonly string[],
	record: CampaignRecord | undefined,
): Promise<CampaignHeader> {
	const { matrices, shard, thresholds } = options.campaign;
	const { again, decide = (run) => run } = options;
	const only = again === null || record === undefined ? null : lastFailed(record, again).map(decide);
	const plan = planIdentity({ version: versions.faultline, code, matrices: only === null ? matrices : [], only });
	const builds = await identifyBuilds(matrices, only, options.registry);
	return {
		format: 1,
		plan,
		builds,
		versions,
		shard,
		thresholds: onlyThresholds(thresholds, only),
		only,
	};
}

/** `runsMin` cannot exceed the number of runs to repeat, and these runs need not reach every assertion. */
function onlyThresholds(thresholds: CampaignHeader['thresholds'], only: readonly PlannedRun[] | null) {
	return only === null
		? thresholds
		: { ...thresholds, runsMin: Math.min(thresholds.runsMin, only.length), reachedShareMin: 0 };
}

function whyStartOver(record: CampaignRecord, wanted: boolean): string {
	const { file, runs, controller } = record;
	if (isRunning(record)) {
		return `Another campaign is running with this --out (process ${controller.pid}), so this one cannot be resumed if it is interrupted. Use a different --out for each campaign.`;
	}
	if (wanted) return `Starting over, without the ${countOf(runs.length, 'run')} in ${file}.`;
	return `${file} belongs to another campaign, which stopped after ${countOf(runs.length, 'run')}: its options or version differ. This campaign starts over.`;
}

/** The time of runs that are repeated does not count against the budget. */
function shareOf(kept: readonly CampaignRun[], all: readonly CampaignRun[]): number {
	return all.length === 0 ? 0 : kept.length / all.length;
}

/** A run that ended with an error may succeed now. A failure is kept only if its folder still exists. */
function isWorthKeeping({ result, directory }: CampaignRun): boolean {
	return result !== 'error' && (directory === null || existsSync(directory));
}

function isRunning({ ended, controller }: CampaignRecord): boolean {
	return !ended && controller.space === processSpace() && isAlive(controller);
}

function thisController(): Controller {
	const identity = identify(process.pid) ?? { pid: process.pid, startedAt: '' };
	return { space: processSpace(), ...identity };
}

function isEqual(a: unknown, b: unknown): boolean {
	return JSON.stringify(a) === JSON.stringify(b);
}

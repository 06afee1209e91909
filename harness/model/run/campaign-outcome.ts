import type { ReviewItem, Validity } from '../checker/verdict.ts';
import { countOf } from '../support/words.ts';
import { countAssertions } from './assertions.ts';
import type { CampaignResult, CampaignRun, CampaignSummary, Thresholds } from './campaign.ts';
import { describeCoverage, type FaultPointCoverage, faultPointCoverageOf } from './fault-point-search.ts';
import { delayOf } from './recovery-limit.ts';

/** The thresholds of a campaign that sets none: no unknown run, no error, at least one run. */
export const defaultThresholds: Thresholds = { unknownShareMax: 0, errorShareMax: 0, runsMin: 1, okShareMin: 0 };

/** Counts runs by result. */
export function countResults(runs: Iterable<CampaignRun>): Record<CampaignResult, number> {
	const counts = { valid: 0, invalid: 0, unknown: 0, error: 0 };
	for (const run of runs) counts[run.result]++;
	return counts;
}

/** A verdict as a word. The value of `valid` is Jepsen's, and `'unknown'` is truthy. */
export function resultOf(valid: Validity): Exclude<CampaignResult, 'error'> {
	if (valid === 'unknown') return 'unknown';
	return valid ? 'valid' : 'invalid';
}

/** The closing line: `12 valid, 1 invalid, 0 unknown`. */
export function closingLine(runs: Iterable<CampaignRun>): string {
	const { valid, invalid, unknown, error } = countResults(runs);
	return `${valid} valid, ${invalid} invalid, ${unknown} unknown${error > 0 ? `, ${error} could not run` : ''}`;
}

/** A behavior of one system that runs of a campaign leave to review. */
export interface BehaviorToReview {
	/** Its example in `run`. */
	readonly item: ReviewItem;
	/** The run with the lowest seed that has this very item. One that has no anomaly comes first. */
	readonly run: CampaignRun;
	readonly runs: readonly CampaignRun[];
}

/**
 * Each behavior once. The longest delay stands for the shorter ones, because accepting it accepts them too. The result does not depend
 * on the order in which runs with different seeds ended.
 */
export function behaviorsToReview(all: readonly CampaignRun[]): readonly BehaviorToReview[] {
	const rank = ({ result }: CampaignRun): number => (result === 'invalid' ? 1 : 0);
	const sorted = all
		.filter(({ toReview }) => toReview !== undefined)
		.sort((a, b) => rank(a) - rank(b) || Number(BigInt(a.seed) - BigInt(b.seed)));
	const secondsOf = ({ behavior }: ReviewItem): number => delayOf(behavior)?.seconds ?? 0;
	const groups = new Map<string, BehaviorToReview & { readonly runs: CampaignRun[] }>();
	for (const run of sorted) {
		for (const item of run.toReview ?? []) {
			const key = JSON.stringify([run.system, delayOf(item.behavior)?.subject ?? item.behavior]);
			const group = groups.get(key);
			if (group === undefined || secondsOf(item) > secondsOf(group.item))
				groups.set(key, { item, run, runs: [...new Set([run, ...(group?.runs ?? [])])] });
			else if (!group.runs.includes(run)) group.runs.push(run);
		}
	}
	return [...groups.values()];
}

/** A reason why a campaign does not pass. */
export interface Shortfall {
	readonly exitCode: 1 | 2 | 255;
	/** The reason as a sentence without a full stop. */
	readonly message: string;
	/** The closing line already shows this shortfall. */
	readonly obvious?: boolean;
}

/**
 * A campaign's exit code. An error (255) takes precedence over a failure (1), and a failure over an unknown result
 * (2).
 */
export function campaignExitCode(summary: CampaignSummary): 0 | 1 | 2 | 255 {
	const codes = shortfallsOf(summary).map(({ exitCode }) => exitCode);
	return ([255, 1, 2] as const).find((code) => codes.includes(code)) ?? 0;
}

/** All reasons why a campaign does not pass; empty if it passes. */
export function shortfallsOf({
	runs,
	thresholds,
	missing,
	lacksFaults = false,
	faultPointReports = [],
}: CampaignSummary): readonly Shortfall[] {
	const { unknownShareMax, errorShareMax, runsMin, okShareMin } = thresholds;
	const counts = countResults(runs);
	const shareOf = (count: number): number => (runs.length === 0 ? 0 : count / runs.length);
	const nondeterministic = runs.filter((run) => run.nondeterministic === true).length;
	const notRun = counts.error - nondeterministic;
	const okShare = okShareOf(runs);
	const toReview = behaviorsToReview(runs).length;
	const shortfalls: (Shortfall | false)[] = [
		...missing.map((message) => ({ exitCode: 255, message }) as const),
		nondeterministic > 0 && {
			exitCode: 255,
			message: `${countOf(nondeterministic, 'run')} ${nondeterministic === 1 ? 'was' : 'were'} not deterministic: the same seed gave two different results`,
		},
		shareOf(notRun) > errorShareMax && {
			exitCode: 255,
			message: `${countOf(notRun, 'run')} could not run${tolerance(notRun, runs.length, errorShareMax)}`,
			obvious: errorShareMax === 0,
		},
		counts.invalid > 0 && {
			exitCode: 1,
			message: `${countOf(counts.invalid, 'run')} found an anomaly`,
			obvious: true,
		},
		toReview > 0 && {
			exitCode: 2,
			message: `${countOf(toReview, 'behavior')} ${toReview === 1 ? 'is' : 'are'} to review: accept or forbid ${toReview === 1 ? 'it' : 'each'}`,
		},
		shareOf(counts.unknown) > unknownShareMax && {
			exitCode: 2,
			message: `${countOf(counts.unknown, 'run')} ended without a verdict${tolerance(counts.unknown, runs.length, unknownShareMax)}`,
			obvious: unknownShareMax === 0,
		},
		runs.length < runsMin && {
			exitCode: 2,
			message: `${countOf(runs.length, 'run')} finished, expected at least ${runsMin}`,
		},
		lacksFaults && runs.length > 0 && { exitCode: 2, message: 'No run with faults finished within the budget' },
		okShare < okShareMin && {
			exitCode: 2,
			message: `${percent(okShare)} of the operations succeeded, expected at least ${percent(okShareMin)}`,
		},
		missedAssertions(runs, thresholds),
		...faultPointCoverageOf(faultPointReports).map(untriedFaultPoints),
	];
	return shortfalls.filter((shortfall) => shortfall !== false);
}

function missedAssertions(runs: readonly CampaignRun[], { reachedShareMin = 0 }: Thresholds): Shortfall | false {
	if (reachedShareMin === 0) return false;
	const assertions = countAssertions(runs);
	if (assertions.length === 0)
		return { exitCode: 2, message: 'No run reached an assertion, because the program has none' };
	const reached = assertions.filter((assertion) => assertion.reached > 0).length;
	const message = `The runs reached ${reached} of ${countOf(assertions.length, 'assertion')}, expected at least ${percent(reachedShareMin)}`;
	return reached / assertions.length < reachedShareMin && { exitCode: 2, message };
}

/** Only for fault points that were asked for. By default they get a share of the budget, and the coverage says how far it reached. */
function untriedFaultPoints(coverage: FaultPointCoverage): Shortfall | false {
	const { test, mode, obstacle, isComplete, isInShard, undecided } = coverage;
	if (mode !== 'default' && obstacle !== undefined)
		return { exitCode: 2, message: `No fault point of ${test} was tried` };
	const message = `Expected a verdict for all trials at the fault points of ${test}: ${describeCoverage(coverage)}`;
	return mode === 'all' && (!(isComplete || isInShard) || undecided.length > 0) && { exitCode: 2, message };
}

/** The share of successful operations in all runs; 0 without operations. */
function okShareOf(runs: readonly CampaignRun[]): number {
	let ok = 0;
	let all = 0;
	for (const { operations } of runs) {
		ok += operations.ok;
		all += operations.ok + operations.fail + operations.info;
	}
	return all === 0 ? 0 : ok / all;
}

/** The threshold, if it is above zero. */
function tolerance(count: number, runs: number, shareMax: number): string {
	return shareMax === 0 ? '' : `: ${percent(count / runs)} of all runs, expected at most ${percent(shareMax)}`;
}

function percent(share: number): string {
	return `${Number((share * 100).toFixed(2))}%`;
}

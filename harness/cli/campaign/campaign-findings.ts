import { cleanRunsNeeded } from '../../campaign/findings/clean-runs.ts';
import type { Finding } from '../../campaign/findings/finding-files.ts';
import { recordCampaign } from '../../campaign/findings/record-campaign.ts';
import { firstOfEachKind, type ShrunkFailure } from '../../campaign/shrink-failures.ts';
import { type CampaignSummary, commandLine, describeConfirmation, faultPointsMix } from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import type { PostProcessing } from '../agents/campaign-outcomes.ts';
import type { CommandEnvironment } from '../command.ts';
import { interruptible } from '../lifecycle/interrupt.ts';
import type { Output } from '../print/output.ts';

export interface RecordingEnvironment extends Pick<CommandEnvironment, 'registry' | 'output'> {
	/** The folder of the findings. */
	readonly folder: string;
}

/** Updates the folder of findings after a campaign, and prints what has changed. */
export async function recordAndPrint(
	summary: CampaignSummary,
	failures: readonly ShrunkFailure[],
	{ registry, folder, output }: RecordingEnvironment,
): Promise<PostProcessing['findings']> {
	const left = firstOfEachKind(summary.runs).length - failures.filter(({ toReview }) => toReview === undefined).length;
	if (left > 0)
		output.note(
			`${countOf(left, 'kind')} of failures not recorded in ${folder}: a finding needs a shrunk run. If time ran out, increase --shrink-budget`,
		);
	const onSymptom = (type: string, id: string): void =>
		output.line(`\`${type}\` counts as a symptom of ${id}: it occurs in every run of that finding.`);
	const changed = await interruptible(output.note, () =>
		recordCampaign(summary, failures, { folder, registry, onSymptom }),
	);
	if (!output.short) printFindings(changed, folder, output);
	return { folder, changed };
}

/** Prints the findings that a campaign has changed, and what to do about a new one. */
function printFindings(changed: readonly Finding[], folder: string, output: Output): void {
	output.line();
	output.line(changed.length === 0 ? `Findings in ${folder}: no change` : `Findings in ${folder}:`);
	for (const finding of changed) {
		output.line(`  ${formatFinding(finding)}`);
		for (const line of conclusionsOf(finding)) output.line(`         ${line.replace(/[\p{Cc}\p{Cf}]/gu, ' ')}`);
	}
	const fresh = changed.find(({ finding }) => finding.state === 'new' || finding.state === 'back');
	if (fresh === undefined) return;
	const { id } = fresh.finding;
	const inFolder = folder === 'findings' ? [] : ['--findings', folder];
	output.line(`after a fix  ${commandLine('verify', id, ...inFolder)}`);
}

/** The cause of a finding that is not fixed, or else its first wrong answer, and the result of its trial on Linux. */
function conclusionsOf({ finding: { state, diagnosis } }: Finding): readonly string[] {
	if (diagnosis === undefined || state === 'fixed') return [];
	const { headline, likelyCause, confirmation } = diagnosis;
	const code = likelyCause?.code === undefined ? '' : `  ${likelyCause.code}`;
	const cause = likelyCause === undefined ? headline : `Likely cause: ${likelyCause.text}${code}`;
	return confirmation === undefined ? [cause] : [cause, describeConfirmation(confirmation)];
}

/** `new    raft-stale-read-3fa2b1c0  in 3 of 20 runs` */
export function formatFinding({ finding }: Finding): string {
	const { state, id, rate, cleanRuns, first } = finding;
	const commit = first.commit === undefined ? '' : ` (${first.commit.slice(0, 8)})`;
	const isAtFaultPoint = finding.test.mix === faultPointsMix && finding.test.options.schedule !== undefined;
	const share = isAtFaultPoint
		? `at ${finding.shape[0] ?? 'a fault point'}`
		: `in ${rate.shown} of ${countOf(rate.runs, 'run')}`;
	const since = `since ${first.at.slice(0, 10)}${commit}`;
	const pause =
		cleanRuns === 0 ? '' : `; not in the last ${cleanRuns}, fixed after ${cleanRunsNeeded(rate)} without it`;
	const words = {
		new: share,
		known: `${share}, ${since}${pause}`,
		fixed: `${countOf(cleanRuns, 'run')} without it`,
		back: `${share}, although it was fixed`,
	};
	return `${state.padEnd(5)}  ${id}  ${words[state]}`;
}

import { dirname, join, relative } from 'node:path';
import { titledAnomaly } from '../../harness/model/checker/anomaly-title.ts';
import {
	type CampaignAnomaly,
	type CampaignFinding,
	type CampaignRun,
	type CampaignSummary,
	commandLine,
	describeSystem,
	describeTriggeredFault,
	faultPointCoverageOf,
	findingsOf,
	mainAnomaly,
} from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { storyLines } from '../terminal/story.ts';
import type { TerminalOptions } from '../terminal/terminal-options.ts';
import { escapeControl, legible } from '../text/format-value.ts';
import { reviewChoices, reviewReasons, reviewTitle } from '../verdict/to-review.ts';

/** The number of other faults and other anomalies that a finding names. */
const namedMax = 3;
/** In characters. */
const lineMax = 1_000;

/** A finding in the words that the terminal, the HTML page and GitHub show. */
export interface DescribedFinding {
	readonly finding: CampaignFinding;
	/** `Stale read` */
	readonly title: string;
	/** `raft, mutant stale-reads` */
	readonly subject: string;
	/** `20 of 20 runs` */
	readonly count: string;
	/** `Seed 1, shrunk from 283 operations and 4 faults to 2 and 0.` */
	readonly example: string;
	/** Lines that are formatted for a terminal. */
	readonly story: readonly string[];
	/** Sentences that follow the story. */
	readonly notes: readonly string[];
	readonly replay: string;
	/** The path of the report, or of the folder with the logs if the test could not run. Undefined if nothing was stored. */
	readonly path: string | undefined;
}

/** The findings of a campaign, anomalies first. */
export function describeFindings(summary: CampaignSummary, options: TerminalOptions): readonly DescribedFinding[] {
	const atFaultPoints = faultPointCoverageOf(summary.faultPointReports ?? []).flatMap(({ failures }) => failures);
	return findingsOf(summary).map((finding) => {
		const { run, runs, runsOfSystem, smallest, item } = finding;
		const same =
			run.fault && atFaultPoints.find(({ options }) => JSON.stringify(options) === JSON.stringify(run.options));
		const fault = run.fault && `after ${describeTriggeredFault(run.fault)}`;
		const notes = [
			...(item === undefined ? [] : [...reviewReasons(item), ...reviewChoices(item)]),
			...sentenceWith('It also occurs after', same?.others ?? []),
			...sentenceWith('Other anomalies in these runs:', item === undefined ? otherAnomaliesOf(runs) : []),
			...(run.whyNotStored === undefined ? [] : [`The run was not stored. ${run.whyNotStored}`]),
		];
		const folder = smallest === undefined ? run.directory : dirname(smallest.file);
		return {
			finding,
			title: escapeControl(titleOf(finding)),
			subject: escapeControl(subjectOf(finding)),
			count: `${runs.length} of ${countOf(runsOfSystem, 'run')}`,
			example: escapeControl(`${[`Seed ${run.seed}`, fault, smallest?.extent].filter(Boolean).join(', ')}.`),
			story: storyOf(finding, options),
			notes: notes.map(escapeControl),
			replay: escapeControl(replayOf(finding)),
			path: folder === null ? undefined : shortPath(run.result === 'error' ? folder : join(folder, 'report.html')),
		};
	});
}

function titleOf({ result, run, runs, item }: CampaignFinding): string {
	if (item !== undefined) return reviewTitle(item);
	if (result === 'error') return run.nondeterministic ? 'Not deterministic' : 'Could not run';
	if (run.knownBug !== undefined) return `Known bug: ${run.knownBug.title}`;
	const anomaly = mainAnomaly(run);
	if (anomaly === undefined) return result === 'unknown' ? 'No verdict' : 'Invalid';
	if (anomaly.behavior !== undefined) return `Forbidden: ${anomaly.behavior}`;
	const isCommon = runs.every((other) => mainAnomaly(other)?.kind === anomaly.kind);
	return titledAnomaly(isCommon ? anomaly : { type: anomaly.type, message: '' }).title;
}

function subjectOf({ run: { system, options, mutant, runtime }, item }: CampaignFinding): string {
	if (item !== undefined) return system;
	return [describeSystem(options), mutant && `mutant ${mutant}`, runtime !== 'sim' && runtime]
		.filter(Boolean)
		.join(', ');
}

/** The story of the smallest run. Without one, the verdict of the run as `faultline run` prints it. */
function storyOf({ run, smallest, item }: CampaignFinding, options: TerminalOptions): readonly string[] {
	if (smallest?.run.story !== undefined) return storyLines(smallest.run.story, options);
	if (item !== undefined) return item.anomaly.message.split('\n').map((line) => legible(line, lineMax));
	const text = (run.text ?? run.reason ?? '').replace(/^(replay|report) {2}.*$/gm, '').trimEnd();
	return text.split('\n').map(escapeControl);
}

/** The command line cannot replay a run whose system exists only in a program that calls the library. */
function replayOf({ run: { replay, directory, result }, smallest }: CampaignFinding): string {
	const stored = smallest?.file ?? (result === 'error' ? null : directory);
	return stored !== null && replay.startsWith(commandLine()) ? commandLine('replay', shortPath(stored)) : replay;
}

function otherAnomaliesOf(runs: readonly CampaignRun[]): readonly string[] {
	const nameOf = ({ type, behavior = type, checker }: CampaignAnomaly): string => `${behavior} (${checker})`;
	const others = runs.flatMap((run) => run.anomalies.map(nameOf).filter((name) => name !== nameOf(mainAnomaly(run)!)));
	return [...new Set(others)];
}

function sentenceWith(start: string, names: readonly string[]): readonly string[] {
	const more = names.length > namedMax ? `, and ${names.length - namedMax} more` : '';
	return names.length === 0 ? [] : [`${start} ${names.slice(0, namedMax).join(', ')}${more}.`];
}

function shortPath(path: string): string {
	const short = relative('.', path);
	return short.startsWith('..') ? path : short;
}

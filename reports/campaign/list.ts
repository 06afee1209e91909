import { Chalk, type ChalkInstance } from 'chalk';
import {
	behaviorsToReview,
	type CampaignReporterChoice,
	type CampaignResult,
	type CampaignRun,
	countPlaces,
	describeSkipped,
	describeUnsimulated,
	mergeUnsimulated,
	type PlaceCount,
	PlaceTally,
	placeCoverageOf,
} from '../../harness/model/index.ts';
import { formatSeconds } from '../text/format.ts';
import { escapeControl } from '../text/format-value.ts';
import { behaviorLines } from '../verdict/to-review.ts';
import { describePlaceCoverage } from './describe-places.ts';
import { describeResult, describeTest, isToReview } from './describe-run.ts';

/** For campaigns up to this size, valid runs are listed too. */
const namedMax = 100;
/** The maximum number of failures with a witness. A campaign over mutants has hundreds. */
const detailedMax = 10;

const marks: Readonly<Record<CampaignResult, string>> = { valid: '✓', invalid: '✗', unknown: '?', error: '!' };

/** A line for each run that is not valid, with an explanation and the command that replays it. */
export const list: CampaignReporterChoice = {
	name: 'list',
	description: 'each failure with its witness and the command that replays it, in the terminal',
	create({ color, write, isDiagnosedLater }) {
		const chalk = new Chalk({ level: color ? 1 : 0 });
		let named = false;
		let failures = 0;
		const reviewReasons = new Set<string | null>();
		const completed = new Set<string>();
		const tally = new PlaceTally();
		const announced = new Set<string>();
		// The end of the campaign explains each behavior once.
		const writeToReview = (run: CampaignRun): void => {
			if (named || !reviewReasons.has(run.reason)) write(describeLine(run, chalk));
			reviewReasons.add(run.reason);
		};
		return {
			onBegin: ({ runs }) => {
				named = runs !== null && runs <= namedMax;
			},
			onFound(run) {
				if (isToReview(run)) writeToReview(run);
				else write(`${describeLine(run, chalk)}  (recording it)\n    replay  ${escapeControl(run.replay)}`);
				announced.add(run.replay);
			},
			onWithdrawn(run) {
				write(`  ${describeTest(run)}, seed ${escapeControl(run.seed)} has its cause at an earlier place`);
			},
			onRunEnd(run) {
				if (isToReview(run)) {
					if (!announced.has(run.replay)) writeToReview(run);
				} else if (run.result !== 'valid') {
					const isDetailed = !isDiagnosedLater?.(run) && failures++ < detailedMax;
					write(describeFailure(run, isDetailed, announced.has(run.replay) && run.result !== 'error', chalk));
				} else if (named) write(describeLine(run, chalk));
			},
			onPlaces(reports) {
				for (const { test, isComplete } of tally.update(reports)) {
					if (!isComplete || completed.has(test)) continue;
					completed.add(test);
					write(chalk.dim(escapeControl(`All trials at the places of ${test} have run. Random faults get the rest.`)));
				}
			},
			onEnd({ runs, placeReports = [] }) {
				for (const coverage of placeCoverageOf(placeReports))
					write(describePlaceCoverage(coverage).map(escapeControl).join('\n'));
				for (const line of describeSkipped(runs)) write(escapeControl(line));
				const places = countPlaces(runs);
				if (places.length > 0) write(describePlaces(places, chalk));
				const unsimulated = describeUnsimulated(mergeUnsimulated(runs.flatMap((run) => run.unsimulated ?? [])));
				if (unsimulated !== undefined) write(chalk.dim(escapeControl(unsimulated)));
				for (const behavior of behaviorsToReview(runs))
					write(chalk.yellow(behaviorLines(behavior).map(escapeControl).join('\n')));
			},
		};
	},
};

function describePlaces(places: readonly PlaceCount[], chalk: ChalkInstance): string {
	const missed = places.filter(({ reached }) => reached === 0);
	const head = `Places reached: ${places.length - missed.length} of ${places.length}${missed.length === 0 ? '' : '. No run reached:'}`;
	const lines = missed.map(({ system, place }) => `  ${chalk.yellow('○')} ${escapeControl(`${system}: ${place}`)}`);
	return [head, ...lines].join('\n');
}

function describeLine(run: CampaignRun, chalk: ChalkInstance): string {
	const paint = { valid: chalk.green, invalid: chalk.red, unknown: chalk.yellow, error: chalk.red }[run.result];
	const time = chalk.dim(formatSeconds(run.millis * 1e6));
	const result = run.result === 'valid' ? '' : `  ${paint(describeResult(run))}`;
	return `${paint(marks[run.result])} ${describeTest(run)}, seed ${escapeControl(run.seed)}${result}  ${time}`;
}

/** @param isAnnounced whether its line and its replay command have been printed */
function describeFailure(run: CampaignRun, detailed: boolean, isAnnounced: boolean, chalk: ChalkInstance): string {
	const state = run.directory === null ? 'was not recorded, because the budget ran out' : 'is recorded';
	const lines = [
		isAnnounced ? `  ${describeTest(run)}, seed ${escapeControl(run.seed)} ${state}` : describeLine(run, chalk),
	];
	if (detailed && run.text !== null) lines.push(...run.text.split('\n').map(escapeControl));
	const told = detailed && run.text?.includes(run.replay) === true;
	if (!told && !isAnnounced) lines.push(`replay  ${escapeControl(run.replay)}`);
	if (!told && run.directory !== null) lines.push(`folder  ${escapeControl(run.directory)}`);
	return lines.map((line, index) => (index === 0 || line === '' ? line : `    ${line}`)).join('\n');
}

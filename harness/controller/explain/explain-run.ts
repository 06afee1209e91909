import type { Anomaly, StoryStep, Verdict } from '../../model/index.ts';
import { nameAnsweringNodes } from './answering-nodes.ts';
import { type AskNode, askNodes, withRows } from './ask-nodes.ts';
import { buildStory, firstAnomaly } from './build-story.ts';
import { addStories } from './missed/add-stories.ts';
import { nameSeparatingFaults } from './name-separating-faults.ts';
import { operationsOf, readReplies } from './read-replies.ts';
import type { StorySource } from './story-source.ts';

/** A run with its recordings. */
export interface ExplainedRun extends StorySource {
	/** The lines of the trace; none if it was not kept. */
	readonly trace: () => Iterable<string>;
	/** Whether the run followed a scenario. Others are too long for a story of the whole run. */
	readonly isScenario: boolean;
	/** Absent if the run cannot be replayed exactly. */
	readonly ask?: AskNode | undefined;
}

export interface Explanation {
	/** The results with explained anomalies. */
	readonly checkers: Verdict['checkers'];
	/** The steps to the first anomaly, for runs of a scenario; otherwise empty. */
	readonly story: readonly StoryStep[];
}

/** Explains the anomalies of a run: which node gave each answer, and what happened before. */
export async function explainRun(run: ExplainedRun): Promise<Explanation> {
	const first = firstAnomaly(run.checkers);
	if (first === undefined) return { checkers: run.checkers, story: [] };
	const { checkers, story } = await explain(run, first);
	return { checkers: withSummaries(checkers, run.checkers), story };
}

async function explain(run: ExplainedRun, first: Anomaly): Promise<Explanation> {
	const { checkers, isScenario, ask } = run;
	const operations = operationsOf(run);
	const sampled = readReplies(operations, run.trace());
	const rows = ask === undefined ? [] : await askNodes(first, sampled, ask);
	const trace = () => withRows(run.trace(), rows);
	const named = nameAnsweringNodes(checkers, rows.length === 0 ? sampled : readReplies(operations, trace()));
	const whole = isScenario ? buildStory(run, trace()) : undefined;
	if (whole?.isWhole) return { checkers: nameSeparatingFaults(named, run), story: whole.steps };
	const told = addStories(checkers, named, run, trace());
	const story = whole === undefined ? [] : (firstAnomaly(told)?.story ?? whole.steps);
	return { checkers: nameSeparatingFaults(told, run), story };
}

/** Keeps the checker's own message of each anomaly whose message has been extended. */
function withSummaries(explained: Verdict['checkers'], plain: Verdict['checkers']): Verdict['checkers'] {
	return Object.fromEntries(
		Object.entries(explained).map(([name, result]) => {
			const anomalies = result.anomalies.map((anomaly, i) => {
				const summary = plain[name]?.anomalies[i]?.message ?? anomaly.message;
				return summary === anomaly.message ? anomaly : { summary, ...anomaly };
			});
			return [name, { ...result, anomalies }];
		}),
	);
}

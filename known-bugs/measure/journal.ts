import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CampaignLine } from '../../harness/campaign/journal/records.ts';
import type { CampaignRun } from '../../harness/model/index.ts';
import { wordsOfSpec } from '../../harness/model/run/replay-command.ts';
import type { Bug } from '../program.ts';

/** The lines of a journal that a campaign is still writing. Its last line may be incomplete. */
export function readJournal(file: string): readonly CampaignLine[] {
	const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
	return lines.map((line) => JSON.parse(line));
}

export function runsIn(lines: readonly CampaignLine[]): readonly CampaignRun[] {
	return lines.flatMap((line) => (line.type === 'run' ? [line.run] : []));
}

type ShownRun = Pick<CampaignRun, 'replay' | 'anomalies' | 'toReview' | 'directory'>;

/** A run without a folder has neither faults nor logs in its text, so it cannot show that a line is absent. */
export function bugsShownBy(run: ShownRun, bugs: readonly Bug[]): readonly Bug[] {
	const text = textOf(run);
	const isDecidable = ({ source }: RegExp): boolean => run.directory !== null || !source.includes('(?!');
	return bugs.filter(({ symptoms }) => symptoms.every((symptom) => isDecidable(symptom) && symptom.test(text)));
}

/** Whether a run without a folder has the anomalies of one of the bugs, so that its faults and logs may show it. */
export function mayShowAny(run: ShownRun, bugs: readonly Bug[]): boolean {
	const text = textOf(run);
	const isOfAnomaly = ({ source }: RegExp): boolean => source.startsWith('^') && !/log: |fault: |\(\?!/.test(source);
	return bugs.some(({ symptoms }) => symptoms.filter(isOfAnomaly).every((symptom) => symptom.test(text)));
}

/** The text against which the symptoms of a bug are matched: see `Bug.symptoms`. */
function textOf({ replay, anomalies, toReview = [], directory }: ShownRun): string {
	const linesOf = (kind: string, file: string): readonly string[] =>
		readFileSync(file, 'utf8')
			.split('\n')
			.map((line) => `${kind}: ${line}`);
	const nodes = directory === null ? undefined : join(directory, 'nodes');
	const logs = nodes && existsSync(nodes) ? readdirSync(nodes).filter((name) => name.endsWith('.log')) : [];
	return [
		`replay: ${replay.replace(/--spec (\S+)/, (_, token: string) => spelledOut(token))}`,
		...[...anomalies, ...toReview.map(({ anomaly }) => anomaly)].map(({ type, message }) => `${type}: ${message}`),
		...(directory === null ? [] : linesOf('fault', join(directory, 'faults.jsonl'))),
		...logs.flatMap((name) => linesOf('log', join(nodes!, name))),
	].join('\n');
}

function spelledOut(spec: string): string {
	return wordsOfSpec(spec)
		.map(([name, value]) => `--${name} ${value} `)
		.join('');
}

/** `lost-write after kill at serving rename state.json`, `unknown with partition,crash` */
export function describeRun(run: CampaignRun): string {
	const { workload, fault, options } = run;
	const how = fault
		? `after ${fault.effect} at ${fault.at.phase} ${fault.at.call} ${fault.at.target}`
		: 'in a random run';
	return `${whatFailed(run)} ${how} (${workload}, nodes: ${options.nodeCount})`;
}

function whatFailed({ result, anomalies, toReview }: CampaignRun): string {
	if (result === 'invalid') return [...new Set(anomalies.map(({ type }) => type))].join(' and ');
	return toReview === undefined ? result : `\`${toReview.map(({ behavior }) => behavior).join(', ')}\` to review`;
}

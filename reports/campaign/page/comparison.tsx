/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import type { JSX } from 'preact';
import { type CampaignBaseline, type CampaignRun, countResults } from '../../../harness/model/index.ts';
import { NumberCell, Section, Table } from '../../page/layout.tsx';
import { formatCount, formatDuration } from '../../text/format.ts';
import { describeResult } from '../describe-run.ts';
import { ReportLink } from './findings.tsx';
import { conditionOf, results, subjectOf, testOf, wordOf } from './matrix.tsx';

/** The maximum number of named runs on each side. */
const namedMax = 50;

interface ComparisonProps {
	readonly runs: readonly CampaignRun[];
	readonly millis: number;
	readonly baseline: CampaignBaseline;
}

/** The changes since an earlier campaign: runs of the same test with the same seed, before and now. */
export function Comparison({ runs, millis, baseline }: ComparisonProps): JSX.Element {
	const earlier = new Map(baseline.runs.map((run) => [keyOf(run), run]));
	const both = runs.flatMap((run) => {
		const old = earlier.get(keyOf(run));
		return old === undefined ? [] : [{ run, old }];
	});
	const worse = both.filter(({ run, old }) => old.result === 'valid' && run.result !== 'valid');
	const better = both.filter(({ run, old }) => old.result !== 'valid' && run.result === 'valid');
	const counts = countResults(runs);
	const countsBefore = countResults(baseline.runs);
	return (
		<Section id="comparison" title={`Compared with ${baseline.name}`}>
			<p>
				{formatCount(both.length)} runs are in both, by test and seed; {formatCount(runs.length - both.length)} are new,
				and {formatCount(baseline.runs.length - both.length)} are in the earlier campaign only.
			</p>
			<Table columns={['Runs', 'Before', 'Now']}>
				{results.map((result) => (
					<Row title={wordOf(result)} before={formatCount(countsBefore[result])} now={formatCount(counts[result])} />
				))}
				<Row title="wall time" before={formatDuration(baseline.millis * 1e6)} now={formatDuration(millis * 1e6)} />
			</Table>
			<Changes title="Valid before, and not any more" tone="invalid" changed={worse} />
			<Changes title="Not valid before, and valid now" tone="valid" changed={better} />
		</Section>
	);
}

function Row({ title, before, now }: { title: string; before: string; now: string }) {
	return (
		<tr>
			<th scope="row">{title}</th>
			<NumberCell label="before">{before}</NumberCell>
			<NumberCell label="now">{now}</NumberCell>
		</tr>
	);
}

interface Change {
	readonly run: CampaignRun;
	readonly old: CampaignRun;
}

function Changes({ title, tone, changed }: { title: string; tone: string; changed: readonly Change[] }) {
	if (changed.length === 0) return <p>{title}: none.</p>;
	return (
		<details class={tone} open>
			<summary>
				{title}: <b>{formatCount(changed.length)}</b>
			</summary>
			<ul>
				{changed.slice(0, namedMax).map(({ run, old }) => (
					<li>
						{testOf(run)}, seed {run.seed}: {describeResult(old)} → {describeResult(run)} <ReportLink run={run} />
					</li>
				))}
				{changed.length > namedMax && <li>and {formatCount(changed.length - namedMax)} more</li>}
			</ul>
		</details>
	);
}

/** The identity of a run in both campaigns. */
function keyOf(run: CampaignRun): string {
	return JSON.stringify([subjectOf(run), conditionOf(run), run.seed]);
}

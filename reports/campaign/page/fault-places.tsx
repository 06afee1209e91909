/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import type { JSX } from 'preact';
import {
	type CampaignRun,
	type CampaignSummary,
	type CoveredPlace,
	describeCoverage,
	type PlaceCoverage,
	type PlaceFailure,
	placeCoverageOf,
	placePhases,
	replayCommand,
} from '../../../harness/model/index.ts';
import { Section, Table } from '../../page/layout.tsx';
import { Command, Text } from '../../page/text.tsx';
import { titleOfFailure } from '../describe-places.ts';
import { ReportLink } from './run-details.tsx';

/** The places of each test, the faults that were tried there, and those that failed. */
export function FaultPlaces({ summary }: { summary: CampaignSummary }): JSX.Element | null {
	const tests = placeCoverageOf(summary.placeReports ?? []);
	if (tests.length === 0) return null;
	return (
		<Section id="fault-places" title="Faults at places">
			{tests.map((coverage) => (
				<Coverage coverage={coverage} runs={summary.runs} />
			))}
		</Section>
	);
}

function Coverage({ coverage, runs }: { coverage: PlaceCoverage; runs: readonly CampaignRun[] }) {
	const { test, obstacle, places, failures, undecided, isComplete } = coverage;
	if (obstacle !== undefined) {
		return (
			<p>
				<b>{test}</b>: no place was tried. <Text text={obstacle} />
			</p>
		);
	}
	return (
		<>
			<p>
				<b>{test}</b>: {describeCoverage(coverage)}. {isComplete ? 'No trial is left.' : 'More trials are left.'}
			</p>
			{failures.map((failure) => (
				<Failure failure={failure} run={runs.find(({ options }) => isSame(options, failure.options))} />
			))}
			{undecided.map(({ reason, replay }) => (
				<details class="unknown">
					<summary>
						No verdict: <Text text={reason.split('\n', 1).join('')} />
					</summary>
					<Command command={replay} />
				</details>
			))}
			<details>
				<summary>All places of {test}</summary>
				<Table columns={['Phase', 'Call', 'Target', 'Stack', 'Tried', 'Not tried']}>
					{places.toSorted(byName).map((place) => (
						<Row {...place} />
					))}
				</Table>
			</details>
		</>
	);
}

function Failure({ failure, run }: { failure: PlaceFailure; run: CampaignRun | undefined }) {
	return (
		<details class="invalid">
			<summary>
				<b>{titleOfFailure(failure)}</b>
			</summary>
			{run !== undefined && (
				<p>
					<ReportLink run={run} />
				</p>
			)}
			<Command command={run?.replay ?? replayCommand(failure.options)} />
			{failure.others.length > 0 && <p>Also after {failure.others.join(', ')}.</p>}
		</details>
	);
}

function Row({ phase, call, target, sender, stack, effects, tried }: CoveredPlace) {
	const left = effects.filter((effect) => !tried.includes(effect));
	return (
		<tr>
			<td data-label="Phase">{phase}</td>
			<td data-label="Call">{sender === undefined ? call : `${call} of ${sender}`}</td>
			<th scope="row">{target}</th>
			<td data-label="Stack">
				<small>{stack.join(' < ')}</small>
			</td>
			<td data-label="Tried">{tried.join(', ')}</td>
			<td data-label="Not tried" class={left.length > 0 ? 'unknown' : undefined}>
				{left.join(', ')}
			</td>
		</tr>
	);
}

function byName(a: CoveredPlace, b: CoveredPlace): number {
	const [first, second] = [a, b].map(({ target, call }) => `${target} ${call}`) as [string, string];
	return placePhases.indexOf(a.phase) - placePhases.indexOf(b.phase) || Number(first > second) - Number(first < second);
}

function isSame(a: unknown, b: unknown): boolean {
	return JSON.stringify(a) === JSON.stringify(b);
}

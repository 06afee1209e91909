/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import {
	type CampaignFinding,
	type CampaignOrigin,
	type CampaignRun,
	type CampaignSummary,
	closingLine,
	shortfallsOf,
} from '../../../harness/model/index.ts';
import { countOf } from '../../../harness/model/support/words.ts';
import { scripts } from '../../html/page.generated.ts';
import { renderPage } from '../../page/render-page.tsx';
import { Command, Text } from '../../page/text.tsx';
import { formatCount, formatDuration } from '../../text/format.ts';
import { type DescribedFinding, describeFindings } from '../describe-finding.ts';
import { Assertions } from './assertions.tsx';
import { Comparison } from './comparison.tsx';
import { FaultPoints } from './fault-points.tsx';
import { Findings, findingStyle } from './findings.tsx';
import { Flaky, Slowest } from './flaky-and-slow.tsx';
import { Coverage } from './matrix.tsx';
import { RunsTable } from './runs-table.tsx';

const navigationStyle = `
nav { display: flex; flex-wrap: wrap; gap: 4px 20px; margin: 16px 0 0; }
nav a { margin: 0; }
`;

/** The page of a campaign. Links to reports are relative to the campaign's output folder, which contains the page. */
export function campaignPage(summary: CampaignSummary): string {
	const { runs, baseline, millis } = summary;
	const findings = describeFindings(summary, { color: false });
	// The navigation needs the `Section` that each component returns.
	const sections = [
		Findings({ findings }),
		baseline === undefined ? null : Comparison({ runs, millis, baseline }),
		Coverage({ summary }),
		FaultPoints({ summary }),
		Assertions({ runs }),
		Flaky({ runs }),
		RunsTable({ runs }),
		Slowest({ runs }),
	].filter((section) => section !== null);
	const headline = headlineOf(summary, findings);
	const body = (
		<>
			<Header summary={summary} {...headline} />
			<nav aria-label="Sections">
				{sections.map(({ props }) => (
					<a href={`#${props.id}`}>{props.title}</a>
				))}
			</nav>
			<main>{sections}</main>
		</>
	);
	const style = findingStyle + navigationStyle;
	return renderPage({ title: `Faultline campaign: ${headline.text}`, body, style, script: scripts.filterRuns });
}

interface Headline {
	readonly text: string;
	readonly tone: Exclude<CampaignRun['result'], 'error'>;
}

/** `Stale read in 20 of 20 runs`, `3 findings`, or `No findings in 63 runs`. */
function headlineOf(summary: CampaignSummary, findings: readonly DescribedFinding[]): Headline {
	const [first] = findings;
	if (first === undefined) {
		const text = `No findings in ${countOf(summary.runs.length, 'run')}`;
		return shortfallsOf(summary).length === 0
			? { text, tone: 'valid' }
			: { text: `Incomplete. ${text}`, tone: 'unknown' };
	}
	const isRed = ({ result }: CampaignFinding): boolean => result === 'invalid' || result === 'error';
	const text = findings.length === 1 ? `${first.title} in ${first.count}` : `${formatCount(findings.length)} findings`;
	return { text, tone: findings.some(({ finding }) => isRed(finding)) ? 'invalid' : 'unknown' };
}

function Header({ summary, text, tone }: { summary: CampaignSummary } & Headline) {
	const { runs, millis, origin } = summary;
	const reasons = shortfallsOf(summary).filter(({ obvious = false }) => !obvious);
	return (
		<header class={tone}>
			<h1>{text}</h1>
			<p>
				{countOf(runs.length, 'run')} in {formatDuration(millis * 1e6)}: {closingLine(runs)}.
			</p>
			{reasons.map(({ message }) => (
				<p>
					<Text text={message} />.
				</p>
			))}
			<p class="origin">
				{seedsOf(runs)}
				{origin !== undefined && ` · ${originOf(origin)}`}
			</p>
			{origin !== undefined && <Command command={origin.command} />}
		</header>
	);
}

/** `2026-12-17 19:30 UTC · Faultline 0.1.0, Node.js v20.19.0` */
function originOf({ endedAt, versions }: CampaignOrigin): string {
	return `${endedAt.slice(0, 16).replace('T', ' ')} UTC · Faultline ${versions.faultline}, Node.js ${versions.node}`;
}

/** `Seeds 1 to 200`, or their number. */
function seedsOf(runs: readonly CampaignRun[]): string {
	const seeds = [...new Set(runs.map(({ seed }) => seed))].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
	const first = seeds[0];
	const last = seeds.at(-1);
	if (first === undefined || last === undefined) return 'No seed';
	if (first === last) return `Seed ${first}`;
	const isRange = /^\d+$/.test(first + last) && BigInt(last) - BigInt(first) === BigInt(seeds.length - 1);
	return isRange ? `Seeds ${first} to ${last}` : `${formatCount(seeds.length)} seeds from ${first} to ${last}`;
}

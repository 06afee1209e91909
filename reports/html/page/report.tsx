import { Text } from '../../page/text.tsx';
import { formatCount, formatDuration } from '../../text/format.ts';
import type { ReportData } from '../report-data.ts';
import { Checkers } from './anomalies/checkers.tsx';
import { Coverage, ServerErrors } from './api-tables.tsx';
import { Contents } from './elements/contents.tsx';
import { CopyCommand } from './elements/copy-command.tsx';
import { MessageParts } from './elements/moment-link.tsx';
import { FaultTable } from './fault-table.tsx';
import { Faults } from './faults-context.ts';
import { mainAnomaly, useLinkTarget } from './link-target.ts';
import { SequencePanel } from './messages/sequence-panel.tsx';
import { OperationTable } from './operation-table.tsx';
import { Conclusions } from './story/conclusions.tsx';
import { Story } from './story/story.tsx';
import { RunOverTime } from './timeline/run-over-time.tsx';
import { Operations, useOperations } from './use-operations.ts';

/** The whole page, from the verdict to the details. */
export function Report({ data }: { data: ReportData }) {
	const place = useLinkTarget(data);
	const main = mainAnomaly(data);
	const operations = useOperations(data.operations);
	const trace = data.trace !== null && data.trace.trace.participants.length > 0 ? data.trace.trace : null;
	return (
		<Operations.Provider value={operations}>
			<Faults.Provider value={data.faults}>
				<MessageParts.Provider value={trace?.parts ?? null}>
					<Contents />
					<Verdict data={data} />
					{place?.unknown !== undefined && <p class="note place">{place.unknown}</p>}
					<main>
						{data.story !== null && <Story story={data.story} />}
						{data.story?.isOwn === false && (
							<section aria-labelledby="this-run">
								<h2 id="this-run">The original run</h2>
								<Summary data={data} />
							</section>
						)}
						<Checkers data={data} />
						{data.coverage !== null && <Coverage coverage={data.coverage} />}
						{data.serverErrors.length > 0 && <ServerErrors errors={data.serverErrors} />}
						{trace !== null && (
							<SequencePanel
								trace={trace}
								place={place?.isInEvents ? null : place}
								begin={main?.moment ?? null}
								witness={main?.witness ?? undefined}
							/>
						)}
						<RunOverTime data={data} moment={place?.moment ?? null} />
						<OperationTable total={data.operations.total} />
						<FaultTable data={data} />
						<Facts data={data} />
					</main>
					<footer>Made by Faultline. This page is self-contained and works offline.</footer>
				</MessageParts.Provider>
			</Faults.Provider>
		</Operations.Provider>
	);
}

function Verdict({ data }: { data: ReportData }) {
	return (
		<header class={`verdict ${data.validity}${data.story === null ? '' : ' explained'}`}>
			<div class="title-line">
				<p class="run-name">{data.title}</p>
				<h1>
					<span class="badge" aria-hidden="true">
						{{ valid: '✓', invalid: '✗', unknown: '?' }[data.validity]}
					</span>
					{{ valid: 'Valid', invalid: 'Invalid', unknown: 'Unknown' }[data.validity]}
				</h1>
			</div>
			{data.finding !== null && (
				<p class="finding">
					<Text text={data.finding} />
				</p>
			)}
			{data.cause !== null && (
				<p class="cause">
					<Text text={data.cause} />
				</p>
			)}
			{data.story !== null && <Conclusions story={data.story} />}
			{data.story?.isOwn !== false && <Summary data={data} />}
		</header>
	);
}

function Summary({ data }: { data: ReportData }) {
	const { ok, fail, info } = data.counts;
	return (
		<>
			<p class="summary">
				<Text text={data.summary} />
			</p>
			{data.loggedErrors.map((line) => (
				<p key={line} class="summary">
					{line}
				</p>
			))}
			<dl class="counts">
				<Count name="succeeded (ok)" value={formatCount(ok)} />
				<Count name="failed (fail)" value={formatCount(fail)} />
				<Count name="unknown outcome (info)" value={formatCount(info)} />
				<Count name="faults injected" value={formatCount(data.faults.length)} />
				<Count name="duration" value={formatDuration(data.duration)} />
			</dl>
			<CopyCommand command={data.replay} deterministic={data.deterministic} />
		</>
	);
}

function Count({ name, value }: { name: string; value: string }) {
	return (
		<div>
			<dt>{name}</dt>
			<dd>{value}</dd>
		</div>
	);
}

function Facts({ data }: { data: ReportData }) {
	return (
		<section aria-labelledby="facts">
			<h2 id="facts">Options</h2>
			<dl class="facts">
				{data.facts.map(([name, value]) => (
					<div key={name}>
						<dt>{name}</dt>
						<dd>{value}</dd>
					</div>
				))}
			</dl>
		</section>
	);
}

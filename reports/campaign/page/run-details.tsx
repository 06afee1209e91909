/** @jsxRuntime automatic */
/** @jsxImportSource preact */

import type { JSX } from 'preact';
import type { CampaignRun } from '../../../harness/model/index.ts';
import { Command } from '../../page/text.tsx';

/** The terminal report of a run, without the path of its folder, and the command that replays it. */
export function RunDetails({ run: { text, reason, replay } }: { run: CampaignRun }): JSX.Element {
	return (
		<>
			<pre>{(text ?? reason ?? '').replace(/^report {2}.*$\n?/m, '').trimEnd()}</pre>
			<Command command={replay} />
		</>
	);
}

/** A link to the report of a run, if it was kept. The page is in the folder that contains the runs' folders. */
export function ReportLink({ run: { directory, result } }: { run: CampaignRun }): JSX.Element | null {
	if (directory === null || result === 'error') return null;
	const folder = directory.split(/[\\/]/).findLast((part) => part !== '') ?? '';
	return <a href={`./${encodeURIComponent(folder.replace(/\p{Cs}/gu, '\ufffd'))}/report.html`}>report</a>;
}

import { inflateSync } from 'node:zlib';
import type { RunRecord } from '../../harness/model/index.ts';
import { escapeHtml, jsonForScript } from '../text/escape.ts';
import { collect } from './collect.ts';
import { packedPage } from './page.generated.ts';
import type { ReportData } from './report-data.ts';

/**
 * The report of a run as one HTML file that opens from disk and sends no requests. The run is embedded as data. A
 * content security policy allows only the page's own scripts.
 */
export function html(run: RunRecord): string {
	const data = collect(run);
	return inflateSync(Buffer.from(packedPage, 'base64'))
		.toString()
		.replace('<title>Faultline</title>', () => `<title>${escapeHtml(`${data.validity}: ${data.title}`)}</title>`)
		.replace('<!--faultline:data-->', () => embed(data));
}

function embed(data: ReportData): string {
	return `<script type="application/json" id="run-data">${jsonForScript(data)}</script>
		<noscript>
			<h1>${escapeHtml(data.validity)}: ${escapeHtml(data.title)}</h1>
			<p>${escapeHtml(data.summary)}</p>
			<p>${escapeHtml(data.replay)}</p>
			<p>The charts need JavaScript; this file is self-contained.</p>
		</noscript>`;
}

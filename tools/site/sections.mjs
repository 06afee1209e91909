import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const site = fileURLToPath(new URL('.', import.meta.url));
export const root = fileURLToPath(new URL('../..', import.meta.url));
export const reportsFolder = `${site}.cache/reports`;

/** The pages whose sections have a report, with the exit codes that their commands may have. */
export const pagesWithReports = {
	'tools/site/pages/gallery.md': { exitCodes: [0, 1], link: 'Open the report' },
	'docs/bugs-found.md': { exitCodes: [1], link: 'Open the report of the run' },
};

/** Splits a page at its headings. The name of a section is also that of its report. A section without a `command` has no report. */
export function sectionsOf(page) {
	const [introduction, ...texts] = readFileSync(`${root}${page}`, 'utf8').split(/^(?=## )/m);
	const sections = texts.map((text) => ({
		text,
		name: text.slice(3, text.indexOf('\n')).toLowerCase().replaceAll(/\W+/g, '-'),
		command: /```sh\n([^`]*npx faultline [^`]+)\n```/.exec(text)?.[1],
	}));
	return { introduction, sections };
}

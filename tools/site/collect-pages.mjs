// Copies the Markdown files of the repository, the reports and the API reference to content/, from which VitePress builds the site.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pagesWithReports, reportsFolder, root, sectionsOf, site } from './sections.mjs';

const content = `${site}content`;
const sources = process.env.SITE_SOURCES;
const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
	cwd: root,
	encoding: 'utf8',
}).split('\n');
const pages = files.filter(
	(file) => file.endsWith('.md') && !/(^|\/)(fixtures|testing)\/|^tools\/site\/README/.test(file),
);

for (const [folder, command] of [
	[reportsFolder, 'reports'],
	[`${root}dist/api`, 'api'],
])
	if (!existsSync(folder)) throw new Error(`Expected ${folder}: run \`npm run ${command}\` first`);
rmSync(content, { recursive: true, force: true });
for (const page of pages) {
	const target = `${content}/${placeOf(page)}`;
	mkdirSync(posix.dirname(target), { recursive: true });
	writeFileSync(
		target,
		withSiteLinks(page, page in pagesWithReports ? withReports(page) : readFileSync(`${root}${page}`, 'utf8')),
	);
}
cpSync(`${root}docs/images`, `${content}/docs/images`, { recursive: true });
cpSync(reportsFolder, `${content}/public/runs`, { recursive: true });
cpSync(`${root}dist/api`, `${content}/public/api`, { recursive: true });

function placeOf(file) {
	return file === 'README.md'
		? 'overview.md'
		: file.replace(/^tools\/site\/pages\//, '').replace(/README\.md$/, 'index.md');
}

function withReports(page) {
	const { link } = pagesWithReports[page];
	const { introduction, sections } = sectionsOf(page);
	const shown = sections.filter(
		({ name, command }) => command === undefined || existsSync(`${reportsFolder}/${name}.html`),
	);
	const texts = shown.map(({ text, name, command }) => {
		if (command === undefined) return text;
		const withSeed = text.replace(command, () => readFileSync(`${reportsFolder}/${name}.txt`, 'utf8'));
		// With a target, VitePress leaves the link to the browser, and does not add the path of the site.
		const address = `${process.env.SITE_BASE ?? '/'}runs/${name}.html`;
		return `${withSeed.trimEnd()}\n\n[${link}](${address}){target="_self"}\n\n`;
	});
	return introduction + texts.join('');
}

/** Links to pages and images stay in the site. Links to sources lead to the repository. */
function withSiteLinks(page, text) {
	return text.replaceAll(
		/\[((?:[^[\]]|\[[^\]]*\])*)\]\((?![a-z]+:|[#/])([^)\s#]+)(#[^)\s]*)?\)/g,
		(_, label, path, hash = '') => {
			const file = posix.join(posix.dirname(page), path).replace(/\/$/, '');
			const known = [file, `${file}/README.md`].find((one) => pages.includes(one) || one.startsWith('docs/images/'));
			if (known !== undefined)
				return `[${label}](./${posix.relative(posix.dirname(placeOf(page)), placeOf(known))}${hash})`;
			return sources === undefined ? label : `[${label}](${sources}/${file}${hash})`;
		},
	);
}

import { posix } from 'node:path';

/** A relative link or picture. */
export interface MarkdownLink {
	/** The target, as a path from the root of the repository. */
	readonly path: string;
	readonly anchor?: string;
}

/** The relative links and pictures of a Markdown file. Links inside code do not count. */
export function linksOf(document: string, markdown: string): readonly MarkdownLink[] {
	const prose = withoutCodeBlocks(markdown).replaceAll(/`[^`\n]*`/g, 'code');
	const targets = [...prose.matchAll(/\]\(([^)\s]+)[^)]*\)/g)].map(([, target]) => target!);
	return targets
		.filter((target) => !/^[a-z]+:/.test(target))
		.map((target) => {
			const [file, anchor] = target.split('#');
			const path = file ? posix.join(posix.dirname(document), file).replace(/\/$/, '') : document;
			return anchor === undefined ? { path } : { path, anchor };
		});
}

/** The anchors that GitHub and npm give to the headings of a Markdown file. */
export function anchorsOf(markdown: string): ReadonlySet<string> {
	const anchors = new Set<string>();
	for (const [, heading] of withoutCodeBlocks(markdown).matchAll(/^#+ (.+)/gm)) {
		const slug = heading!
			.replaceAll(/\]\([^)]*\)/g, '')
			.toLowerCase()
			.replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
			.replaceAll(' ', '-');
		let anchor = slug;
		for (let i = 1; anchors.has(anchor); i++) anchor = `${slug}-${i}`;
		anchors.add(anchor);
	}
	return anchors;
}

/** Inline code that looks like a relative path: `harness/cli/run-cli.ts`, `systems/servers/`. Globs and placeholders do not count. */
export function quotedPathsOf(markdown: string): readonly string[] {
	const quoted = [...withoutCodeBlocks(markdown).matchAll(/`([^`]+)`/g)].map(([, code]) => code!);
	return quoted.filter((code) => /^[\w.][\w.-]*\/[\w./-]*$/.test(code));
}

function withoutCodeBlocks(markdown: string): string {
	return markdown.replaceAll(/^ *```.*?^ *```$/gms, '');
}

import { posix } from 'node:path';

/** A relative link or picture. */
interface MarkdownLink {
	/** The target, as a path from the root of the repository. */
	readonly path: string;
	readonly anchor?: string;
}

/** Returns the text of a Markdown file. */
type Read = (document: string) => string;

/** Links whose target is not among `files`, or lacks the anchor, as `document → target`. */
export function deadLinks(files: readonly string[], textOf: Read): readonly string[] {
	const targets = withFolders(files);
	const hasAnchor = (path: string, anchor: string) => path.endsWith('.md') && anchorsOf(textOf(path)).has(anchor);
	return documentsOf(files).flatMap((document) =>
		linksOf(document, textOf(document))
			.filter(({ path, anchor }) => !targets.has(path) || (anchor !== undefined && !hasAnchor(path, anchor)))
			.map(({ path, anchor }) => `${document} → ${path}${anchor === undefined ? '' : `#${anchor}`}`),
	);
}

/**
 * Quoted source paths that match no file or folder. A path may leave out its leading folders. Other paths, such as `net/http` or those
 * in a user's project, are not checked.
 */
export function stalePaths(files: readonly string[], textOf: Read): readonly string[] {
	const suffixes = new Set([...withFolders(files)].flatMap(suffixesOf));
	const isSource = /^(checkers|examples|harness|library|nemeses|reports|systems|tools)\/|^[^.].*\.(tsx?|c|h)$/;
	const exists = (path: string) => suffixes.has(path.replace(/\/$/, ''));
	return documentsOf(files).flatMap((document) =>
		quotedPathsOf(textOf(document))
			.filter((path) => isSource.test(path) && !exists(path))
			.map((path) => `${document} → ${path}`),
	);
}

export function documentsOf(files: readonly string[]): readonly string[] {
	return files.filter((file) => file.endsWith('.md'));
}

function withFolders(files: readonly string[]): ReadonlySet<string> {
	return new Set(files.flatMap((file) => file.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'))));
}

function suffixesOf(path: string): readonly string[] {
	return path.split('/').map((_, i, parts) => parts.slice(i).join('/'));
}

/** The relative links and pictures of a Markdown file. Links inside code do not count. */
function linksOf(document: string, markdown: string): readonly MarkdownLink[] {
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
function anchorsOf(markdown: string): ReadonlySet<string> {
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
function quotedPathsOf(markdown: string): readonly string[] {
	const quoted = [...withoutCodeBlocks(markdown).matchAll(/`([^`]+)`/g)].map(([, code]) => code!);
	return quoted.filter((code) => /^[\w.][\w.-]*\/[\w./-]*$/.test(code));
}

function withoutCodeBlocks(markdown: string): string {
	return markdown.replaceAll(/^ *```.*?^ *```$/gms, '');
}

import type { Family, SyscallRow } from './row.ts';

const supports = ['simulated', 'passed', 'partial', 'refused'] as const;

/** The generated part of `docs/syscalls.md`, in Markdown. */
export function referenceOf(table: readonly Family[]): string {
	const rows = table.flatMap((family) => family.rows);
	const counts = supports.map((support) => {
		const names = rows.filter((row) => row.support === support).flatMap((row) => row.names);
		return `${names.length} ${support}`;
	});
	return [`The syscalls of x86-64: ${counts.join(', ')}.`, ...table.map(sectionOf)].join('\n\n');
}

function sectionOf({ title, rows }: Family): string {
	return [`## ${title}`, '', '| syscalls | support | notes |', '| --- | --- | --- |', ...rows.map(lineOf)].join('\n');
}

function lineOf(row: SyscallRow): string {
	const note = row.isQuiet ? `${row.note} Verdicts do not list this.` : row.note;
	return `| ${row.names.map((name) => `\`${name}\``).join(', ')} | ${supportOf(row)} | ${note.replaceAll('|', '\\|')} |`;
}

function supportOf({ support, answer }: SyscallRow): string {
	if (support !== 'refused') return support;
	return answer === 'end' ? 'ends the run' : `refused: \`${answer}\``;
}

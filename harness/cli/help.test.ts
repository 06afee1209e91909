import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { commands } from './commands/index.ts';
import { callCli } from './testing/call-cli.ts';
import { referenceOf } from './testing/reference.ts';

const page = readFileSync(new URL('../../docs/cli.md', import.meta.url), 'utf8');

async function printed(...words: readonly string[]): Promise<string> {
	const { stdout, exitCode } = await callCli(words);
	expect(exitCode).toBe(0);
	return stdout;
}

const optionsIn = (help: string) =>
	[...help.matchAll(/^(?: {2}| {6}| {2}-\w, )--([\w-]+) {2}/gm)].map(([, name]) => name);

describe.each(commands.map(({ usage }) => usage.split(' ')[0]!))('%s', (command) => {
	it('--help shows at most 15 options, and --help-all among them', async () => {
		const options = optionsIn(await printed(command, '--help'));
		expect(options).toContain('help-all');
		expect(options.length).toBeLessThanOrEqual(15);
	});

	it('--help-all names the program, and the same options as docs/cli.md', async () => {
		const help = await printed(command, '--help-all');
		expect(help).toContain(`npx faultline ${command}`);
		expect(help).not.toContain('$0');

		const section = page.split('\n### ').find((text) => text.startsWith(`faultline ${command}\n`)) ?? '';
		const documented = [...section.matchAll(/^\| `--([\w-]+)`/gm)].map(([, name]) => name);
		const common = ['color', 'debug', 'help', 'help-all', 'version'];
		expect(new Set(optionsIn(help))).toEqual(new Set([...documented, ...common]));
	});
});

it('options are written with hyphens', () => {
	expect(commands.flatMap(({ options }) => Object.keys(options)).filter((name) => /[^a-z-]/.test(name))).toEqual([]);
});

it('the help uses the terms of the glossary', () => {
	const coined =
		/\b(?:places?|tours?|strikes?|struck|lives|slices?|suspicions?|sketch(?:es)?|variants?|diagnos\w+)\b/gi;
	expect(referenceOf(commands).match(coined) ?? []).toEqual([]);
});

it('docs/cli.md is up to date: `npx tsx tools/scripts/cli-reference.ts` writes it', () => {
	expect(page.split(/^<!-- generated: .* -->$/m)[1]).toBe(`\n\n${referenceOf(commands)}\n`);
});

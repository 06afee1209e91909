import { appendFileSync, existsSync, lstatSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { writeFileOf } from '../../campaign/write-file.ts';
import { quoted } from '../../model/index.ts';
import { type Command, defineCommand, flag, type TextOption } from '../command.ts';
import { exitCodes } from '../exit-codes.ts';
import { exampleFile, filesFor, skillsFor } from '../init/files.ts';
import type { NewFile } from '../init/new-file.ts';
import { dependsOn, findRepository, type Repository } from '../init/repository.ts';
import { findTargets, type InitTarget } from '../init/targets.ts';
import { workflowFor } from '../init/workflow.ts';
import type { Output } from '../print/output.ts';

export const init: Command = defineCommand({
	usage: 'init',
	description: 'Set up a project: a config, an example with a bug, and a CI workflow',
	options: {
		yes: { ...flag('Accept the defaults without prompting'), alias: 'y' },
		// The value is optional.
		agent: {
			type: 'string',
			describe: 'Write only a skill for coding agents, optionally to this folder [default: .agents/skills]',
		} as TextOption,
	},
	examples: [
		['$0 init', 'in the folder of a service, or in the root of a monorepo'],
		['$0 init --agent', 'teaches coding agents the workflow'],
	],
	async run({ yes, agent }, { output }) {
		const repository = findRepository();
		if (agent !== undefined) {
			write(skillsFor(agent || undefined, repository), output);
			return exitCodes.valid;
		}
		const found = await findTargets(output);
		const asks = !yes && process.stdin.isTTY === true && output.live;
		for (const { folder, found: what } of found) output.line(`found ${folder === '.' ? '' : `in ${folder}: `}${what}`);
		const question = found.length === 1 ? 'Test it?' : 'Test them?';
		const targets = found.length > 0 && (!asks || (await askYesNo(question))) ? found : [];
		const wantsWorkflow = !asks || (await askYesNo('Write a workflow for GitHub Actions?'));
		write([...filesFor(targets, repository), ...(wantsWorkflow ? [workflowFor(targets, repository)] : [])], output);
		ignoreRuns(output);
		output.line(nextSteps(targets, repository));
		return exitCodes.valid;
	},
});

async function askYesNo(question: string): Promise<boolean> {
	const terminal = createInterface({ input: process.stdin, output: process.stdout });
	try {
		return !/^n/i.test(await terminal.question(`${question} [Y/n] `));
	} finally {
		terminal.close();
	}
}

/** Never overwrites a file or follows a symlink. */
function write(files: readonly NewFile[], output: Output): void {
	for (const { path, text, purpose } of files) {
		if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) {
			output.line(`kept  ${path}: it exists`);
			continue;
		}
		writeFileOf('a new file', path, text, () => mkdirSync(dirname(path), { recursive: true }));
		output.line(`wrote ${path}: ${purpose}`);
	}
}

function ignoreRuns(output: Output): void {
	const before = existsSync('.gitignore') ? readFileSync('.gitignore', 'utf8') : '';
	if (/^\/?runs\/?$/m.test(before)) return;
	appendFileSync('.gitignore', `${before === '' || before.endsWith('\n') ? '' : '\n'}runs/\n`);
	output.line('wrote .gitignore: runs/ has the results');
}

function nextSteps(targets: readonly InitTarget[], repository: Repository): string {
	const install = dependsOn('faultline', repository)
		? []
		: [`${repository.manager.add} faultline   # the config and CI need it`];
	const own = targets.map(({ folder, setup }) => {
		const builds = setup.filter((step) => step.startsWith('go build'));
		const steps = [...builds, 'npx faultline run'].join(' && ');
		return `${folder === '.' ? steps : `(cd ${quoted(folder)} && ${steps})`}   # tests your own code`;
	});
	const guide = 'npx faultline docs getting started   # how to test your own code';
	return ['\nNext:', ...install, `npx faultline run ./${exampleFile}   # finds a bug`, ...own, guide].join('\n  ');
}

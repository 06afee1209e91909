import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { whyNoLinuxSimulation } from '../../harness/runtimes/simulation/linux/index.ts';
import { optimizeLate } from '../../tools/scripts/node-options.ts';
import { hasRegistry, type Installation, readersInstallation } from './installation.ts';
import { type Example, examplesOf, pages } from './markdown-examples.ts';
import { checkout } from './packed-package.ts';
import { type ExampleStep, type PageGroup, type PagePlan, plans, stepOf } from './page-plans.ts';

const isRequired = process.env['FAULTLINE_REQUIRE_SERVERS'] === '1';

/** Declares a test for each example of these pages that `plans` does not exclude. The examples of a page run in order, in their own folder. */
export function testPages(group: PageGroup): void {
	for (const page of pages) {
		const plan = plans[page] ?? {};
		if ((plan.group ?? 'start') !== group) continue;
		const steps = examplesOf(page).map((example) => [example, stepOf(example, plan)] as const);
		const runnable = steps.filter(([, { notRun }]) => notRun === undefined);
		if (runnable.length === 0) continue;
		describe.skipIf(!hasRegistry)(page, () => {
			let reader: Reader;
			beforeAll(async () => {
				const installation = await readersInstallation();
				reader = new Reader(join(installation.project, 'pages', basename(page, '.md')), installation);
				reader.prepare(plan);
			});
			for (const [example, step] of runnable) {
				it(example.text.split('\n')[0] as string, async ({ skip }) => {
					const reason = isRequired ? undefined : whatIsMissing(step);
					if (reason !== undefined) skip(reason);
					const { exitCode, all } = await reader.follow(example, step);
					expect(exitCode, all).toBe(step.exitCode ?? 0);
					if (step.prints !== undefined) expect(all).toContain(step.prints);
				});
			}
			if (runnable.some(([{ language }]) => language === 'ts')) {
				it('has TypeScript that type-checks', async () => expect(await reader.typeErrors()).toBe(''));
			}
		});
	}
}

function whatIsMissing({ needs = [] }: ExampleStep): string | undefined {
	const missing = needs.find((program) => spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0);
	if (missing !== undefined) return `${missing} is not installed`;
	return needs.length > 0 ? whyNoLinuxSimulation() : undefined;
}

/** `npx` itself takes half a second to find the program. The pages about the installation use the real one. */
const quickNpx = `npx() { program=$1; shift; node ${optimizeLate.join(' ')} "$PAGE/node_modules/.bin/$program" "$@"; }`;

/** Does what a reader of a page does: types its commands into one shell, and saves its code in files. */
class Reader {
	readonly #home: string;
	readonly #installation: Installation;
	readonly #modules: string[] = [];
	#folder: string;
	#prelude = '';

	constructor(home: string, installation: Installation) {
		this.#home = home;
		this.#folder = home;
		this.#installation = installation;
	}

	prepare({ installs, files = {} }: PagePlan): void {
		mkdirSync(this.#home, { recursive: true });
		for (const [name, text] of Object.entries(files)) writeFileSync(join(this.#home, name), text);
		if (installs) return;
		const packages = join(this.#installation.project, 'node_modules');
		symlinkSync(packages, join(this.#home, 'node_modules'));
		cpSync(join(packages, 'faultline/examples'), join(this.#home, 'examples'), { recursive: true });
		this.#prelude = quickNpx;
	}

	follow(
		{ language, text }: Example,
		step: ExampleStep,
	): Promise<{ readonly exitCode?: number; readonly all: string }> {
		if (language === 'sh') return this.#type(step.before, adapted(text, step));
		if (language !== 'ts' && step.saveAs === undefined) throw new Error(`page-plans.ts needs a step for:\n${text}`);
		const name = step.saveAs ?? `example-${this.#modules.length}.ts`;
		writeFileSync(join(this.#folder, name), text + (step.append ?? ''));
		if (language === 'ts') this.#modules.push(join(this.#folder, name));
		return this.#type(step.before, step.run ?? `npx tsx ${name}`);
	}

	async typeErrors(): Promise<string> {
		const config = join(this.#home, 'tsconfig.examples.json');
		const base = join(this.#installation.project, 'tsconfig.json');
		writeFileSync(
			config,
			JSON.stringify({ extends: base, compilerOptions: { skipLibCheck: true }, files: this.#modules }),
		);
		const compiler = join(checkout, 'node_modules/@typescript/native/bin/tsc');
		return (await execa(process.execPath, [compiler, '-p', config], { all: true, reject: false })).all;
	}

	async #type(
		before: string | undefined,
		command: string,
	): Promise<{ readonly exitCode?: number; readonly all: string }> {
		const lastFolder = `${this.#home}.folder`;
		const script = ['set -eo pipefail', `trap 'pwd >"${lastFolder}"' EXIT`, this.#prelude, before ?? '', command].join(
			'\n',
		);
		const env = {
			PAGE: this.#home,
			ARCHIVE: this.#installation.archive,
			CI: '',
			GITHUB_STEP_SUMMARY: '',
			NO_COLOR: '1',
		};
		const shell = execa('bash', ['-c', script], {
			cwd: this.#folder,
			env,
			stdin: 'ignore',
			all: true,
			reject: false,
			detached: true,
		});
		// A command that hangs ends with the test. It is a child of the shell, so the signal goes to the process group.
		const timer = setTimeout(() => process.kill(-(shell.pid as number), 'SIGINT'), 580_000);
		const result = await shell.finally(() => clearTimeout(timer));
		this.#folder = readFileSync(lastFolder, 'utf8').trim();
		return result;
	}
}

/** The command with the step's replacements and options, and with a fixed seed. */
function adapted(command: string, { replace = {}, options = '' }: ExampleStep): string {
	let text = command;
	for (const [from, to] of Object.entries(replace)) text = text.replace(from, () => to);
	for (const [name] of options.matchAll(/--[\w-]+/g)) text = text.replace(new RegExp(` ${name} \\S+`), '');
	const seed = /^npx faultline run\b/.test(text) && !`${text} ${options}`.includes('--seed') ? '--seed 1' : '';
	// Each thread would load and compile Faultline again.
	const jobs = /^npx faultline campaign\b/.test(text) && !text.includes('--repros') ? '--jobs 1' : '';
	return [text, options, seed, jobs].join(' ');
}

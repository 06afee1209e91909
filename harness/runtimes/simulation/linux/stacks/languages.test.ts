import {
	copyFileSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readFileSync,
	rmSync,
	symlinkSync,
	utimesSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { addSecretVariables, describeStack, framesToShow } from '../../../../model/index.ts';
import { hasNodeVersions, nodeOfVersion, nodeVersions } from '../../../fixtures/node-versions.ts';
import { python, whyNoPython } from '../fixtures/python.ts';
import { runPrograms } from '../fixtures/run-programs.ts';
import { type ResolvedStack, StackResolver } from './stack-resolver.ts';

const fixture = (name: string): string => fileURLToPath(new URL(`fixtures/${name}`, import.meta.url));
// A machine has its own `/tmp`.
const caches = resolve('node_modules/.cache');
mkdirSync(caches, { recursive: true });
const folder = mkdtempSync(join(caches, 'faultline-stacks-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.unstubAllEnvs());

const pathOf = (command: string): string | undefined =>
	(process.env['PATH'] ?? '')
		.split(':')
		.map((one) => join(one, command))
		.find(existsSync);

function lacks(command: string): boolean {
	if (pathOf(command) === undefined) console.log(`A test of stacks is skipped: there is no ${command}`);
	return pathOf(command) === undefined;
}

const hasNodes = await hasNodeVersions();

let builds = 0;
async function build(compiler: string, ...args: readonly string[]): Promise<string> {
	const output = join(folder, `store${++builds}`);
	await execa(compiler, [...args.slice(0, -1), '-o', output, args.at(-1)!]);
	return output;
}

/** The stacks of the calls that create or write a file. */
async function stacksOf(
	command: readonly string[],
	{ file = 'state', call = 'write', readsSources = false, afterRun = () => {} } = {},
): Promise<readonly ResolvedStack[]> {
	using resolver = new StackResolver({ readsSources });
	const ids: number[] = [];
	await runPrograms({
		commands: [command],
		dataFolder: '/data',
		faultPointObserver: {
			visit: ({ faultPoint, capture }) =>
				faultPoint.call === call && faultPoint.target === file && ids.push(resolver.add(capture())),
		},
	});
	afterRun();
	const stacks = await resolver.resolve();
	return ids.map((id) => stacks[id]!);
}

/** The two lines of a fixture that end in `inner` and `outer`. */
function linesOf(file: string, inner: string, outer: string): string {
	const lines = readFileSync(fixture(file), 'utf8').split('\n');
	const at = (mark: string): string => `${basename(file)}:${lines.findIndex((line) => line.endsWith(` ${mark}`)) + 1}`;
	return `${inner} (${at('inner')}) ← ${outer} (${at('outer')})`;
}

const shown = (stack: ResolvedStack | undefined): string | undefined => describeStack(stack?.frames, 2);

describe.skipIf(whyNoPython)('the stack of a call', () => {
	const others = ['3.9.18', '3.10.13', '3.12.1', '3.13.0', '3.14', '3.15'].map(
		(version) => `${homedir()}/.pyenv/versions/${version}/bin/python`,
	);

	it.each([python, ...others.filter(existsSync)])(
		'has the lines of %s, above its standard library',
		async (executable) => {
			const [stack] = await stacksOf([executable, fixture('store.py')]);
			expect(stack!.frames).toContainEqual(expect.objectContaining({ function: 'dump', origin: 'runtime' }));
			expect(shown(stack)).toBe(linesOf('store.py', 'säve', 'put'));
			expect(stack!.frames.filter(({ source }) => source !== undefined)).toEqual([]);
		},
	);

	it.skipIf(lacks('go'))('has the inlined functions of a stripped Go program', async () => {
		const [stack] = await stacksOf([await build('go', 'build', '-ldflags=-s -w', fixture('store.go'))], {
			call: 'create',
		});
		expect(shown(stack)).toBe(linesOf('store.go', 'main.save', 'main.put'));
	});

	it.skipIf(lacks('g++'))('has the lines of C++', async () => {
		const [stack] = await stacksOf([await build('g++', '-g', '-O1', '-w', fixture('store.cpp'))]);
		expect(shown(stack)).toBe(linesOf('store.cpp', 'shop::Store::save', 'shop::put'));
	});

	it('names an executable as it was started, not after the target of the symlink', async () => {
		const link = join(folder, 'linked-copy');
		symlinkSync('/bin/dd', link);
		const [stack] = await stacksOf(['/bin/sh', '-c', `${link} if=/etc/passwd of=state; echo done; sleep 1000`]);
		expect(stack!.frames.map(({ address }) => address)).toContainEqual(expect.stringContaining('linked-copy+0x'));
		expect(JSON.stringify(stack)).not.toMatch(/\bdd[ +]/);
	});

	it.skipIf(lacks('rustc'))('has the lines of Rust', async () => {
		const [stack] = await stacksOf([await build('rustc', '-g', '-O', fixture('store.rs'))]);
		expect(shown(stack)).toBe(linesOf('store.rs', 'store::Store::save', 'store::put'));
	});

	it.skipIf(!hasNodes).each(nodeVersions)('has the lines of Node.js %i, interpreted and compiled', async (version) => {
		const node = await nodeOfVersion(version);
		for (const flags of [[], ['--always-sparkplug']]) {
			const [stack] = await stacksOf([node, ...flags, fixture('store.mjs')]);
			expect(shown(stack)).toBe(linesOf('store.mjs', 'save', 'put'));
		}
	});

	it('says why an asynchronous call of Node.js has no line', async () => {
		const [stack] = await stacksOf([process.execPath, fixture('store.mjs')], { file: 'later' });
		expect([shown(stack), stack!.gaps]).toEqual([undefined, [expect.stringContaining('asynchronous')]]);
	});

	it('has no line of a script that a loader has compiled from its file', async () => {
		const code = `function save() { require('fs').writeFileSync('state', 'x') } save(); console.log('done'); setTimeout(save, 1e6)`;
		const load = `require('vm').runInThisContext(process.argv[1], process.argv[2])`;
		const [stack] = await stacksOf([process.execPath, '-e', load, code, fixture('store.mjs')]);
		expect([describeStack(stack!.frames), stack!.gaps]).toEqual([
			'save (store.mjs)',
			[expect.stringMatching(/^Scripts that/)],
		]);
	});

	it.skipIf(lacks('javac'))('has the lines of Java, interpreted and compiled', async () => {
		await execa('javac', ['-d', folder, fixture('Store.java')]);
		const stacks = await stacksOf([pathOf('java')!, '-Xbatch', '-cp', folder, 'Store']);
		expect(stacks.map(shown)).toEqual(Array(400).fill(linesOf('Store.java', 'Store.save', 'Store.put')));
	});

	describe.skipIf(lacks('gcc') || lacks('addr2line'))('in C', () => {
		const expected = linesOf('store.c', 'save', 'put');
		const gcc = (...flags: readonly string[]): Promise<string> =>
			build('gcc', '-O1', '-w', ...flags, fixture('store.c'));

		it.each([[[]], [['-static']]])('has inlined functions, built with %j', async (flags) => {
			const [stack] = await stacksOf([await gcc('-g', ...flags)]);
			expect([shown(stack), stack!.gaps]).toEqual([expected, []]);
		});

		it('has lines with binutils alone, and for an executable that only the machine has', async () => {
			const tools = mkdtempSync(join(folder, 'tools-'));
			copyFileSync(pathOf('addr2line')!, join(tools, 'addr2line'));
			const command = ['/bin/sh', '-c', `cp ${await gcc('-g')} copy; exec ./copy`];
			const [stack] = await stacksOf(command, { afterRun: () => void vi.stubEnv('PATH', tools) });
			expect(shown(stack)).toBe(expected);
		});

		it('has functions without a reader, and says what is missing', async () => {
			const [stack] = await stacksOf([await gcc('-g')], { afterRun: () => void vi.stubEnv('PATH', folder) });
			expect(shown(stack)).toMatch(/^put \(store\d+\+0x\w+\) ← main /);
			expect(stack!.gaps).toEqual([expect.stringContaining('needs `llvm-addr2line` or `addr2line`')]);
		});

		it('has no line without debug information, and no name of another function if it is stripped', async () => {
			const [stack] = await stacksOf([await gcc('-s', '-rdynamic', '-fno-toplevel-reorder')]);
			const own = stack!.frames.filter(({ origin }) => origin === undefined);
			expect(own.map((frame) => [frame.function, frame.line])).toEqual([
				[undefined, undefined],
				['main', undefined],
			]);
			expect(stack!.gaps).toEqual([expect.stringMatching(/^store\d+ lacks debug information/)]);
			const [bare] = await stacksOf([await gcc('-s')]);
			expect([shown(bare), bare!.gaps]).toEqual([undefined, [expect.stringContaining('has no symbols')]]);
		});

		it('has masked source lines if they are allowed, unless the source has changed or is gone', async () => {
			addSecretVariables({ API_TOKEN: 'always_inline)) void' });
			const source = join(folder, 'store.c');
			copyFileSync(fixture('store.c'), source);
			const command = [await build('gcc', '-g', '-w', source)];
			const innermost = async () => framesToShow((await stacksOf(command, { readsSources: true }))[0]!.frames)[0]!;
			const { firstLine, lines } = (await innermost()).source!;
			expect(lines[9 - firstLine]).toBe('\tfflush(file); // inner');
			expect(lines[7 - firstLine]).toMatch(/\(\(\$\{API_TOKEN\} save/);
			utimesSync(source, new Date(), new Date(Date.now() + 60_000));
			expect(await innermost()).not.toHaveProperty('source');
			rmSync(source);
			expect(await innermost()).toEqual({ function: 'save', file: source, line: 9, address: expect.any(String) });
		});
	});
});

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { agent } from 'std-env';
import type { SystemChoice } from '../../model/index.ts';
import { configFiles } from '../../options/config.ts';
import { skill } from '../agents/skill.ts';
import type { NewFile } from './new-file.ts';
import { dependsOn, manifestIn, pathFrom, type Repository } from './repository.ts';
import type { InitTarget } from './targets.ts';

/** The system with a planted bug. */
export const exampleFile = 'lazy-register.faultline.ts';

/** A config beside each service, and the example with its test. A Compose file needs no config. */
export function filesFor(targets: readonly InitTarget[], repository: Repository): readonly NewFile[] {
	const services = targets.filter(({ system }) => system !== undefined);
	const test = runnerTestOf(exampleFile, repository);
	return [
		...(targets.length === 0
			? [configIn('.', undefined)]
			: services.map(({ folder, system }) => configIn(folder, system))),
		{ path: exampleFile, text: example, purpose: 'a system with a bug, to see a finding' },
		...(test === undefined ? [] : [test]),
	];
}

/** The skill for coding agents: in `folder`, or where agents look for it in the root of the repository. */
export function skillsFor(folder: string | undefined, { root }: Repository): readonly NewFile[] {
	// Most agents read `.agents`. Claude Code reads only its own folder.
	const hasOwn = agent === 'claude' || ['.claude', 'CLAUDE.md'].some((name) => existsSync(join(root, name)));
	const usual = ['.agents', ...(hasOwn ? ['.claude'] : [])].map((name) => pathFrom('.', join(root, name, 'skills')));
	return (folder === undefined ? usual : [folder]).map((one) => ({
		path: posix.join(one, 'faultline', 'SKILL.md'),
		text: skill,
		purpose: 'the workflow, for coding agents',
	}));
}

function configIn(folder: string, system: SystemChoice | undefined): NewFile {
	const [first, systems] =
		system === undefined
			? [
					`import register from './${exampleFile}';\n`,
					'[register], // Has a bug. Replace it by your own system: npx faultline docs getting started',
				]
			: ['', `[${serverText(system)}],`];
	// A new config in TypeScript would hide an existing one in JavaScript.
	const paths = configFiles.map((name) => posix.join(folder, name));
	const text = `import { defineConfig, type FaultlineConfig } from 'faultline';
${first}
const config: FaultlineConfig = defineConfig({
	systems: ${systems}
	seeds: '1..63',
	budget: '10m',
});

export default config;
`;
	return {
		path: paths.find((path) => existsSync(path)) ?? paths[0]!,
		text,
		purpose: 'what a campaign tests',
	};
}

function serverText({ system, server }: SystemChoice): string {
	const fields = Object.entries({ command: system, ...server }).map(
		([name, value]) => `${name}: ${typeof value === 'string' ? quote(value) : value}`,
	);
	return `{ ${fields.join(', ')} }`;
}

function quote(text: string): string {
	return `'${text.replaceAll(/[\\']/g, '\\$&')}'`;
}

const example = `import { defineSystem, type Message, type System } from 'faultline';
import { mix, repeat } from 'faultline/generator';

/** A register with a bug: each node answers by itself, and tells the others later. */
const register: System = defineSystem({
	name: 'lazy-register',
	createNode(node) {
		let value = 0;
		return (message: Message<{ type: string; value: number }>) => {
			const { type } = message.body;
			if (type !== 'read') value = message.body.value;
			if (type === 'write') for (const peer of node.peers) node.send(peer, { type: 'gossip', value });
			if (type !== 'gossip') node.reply(message, { type: \`\${type}_ok\`, value });
		};
	},
	operations: () => mix([repeat({ f: 'read', value: null }), repeat((_, i) => ({ f: 'write', value: i + 1 }))]),
	check: [{ checker: 'linearizability', options: { model: 'register', initial: 0 } }],
	nemeses: ['partition'],
});

export default register;
`;

/** A test for the project's test runner that expects the bug of the example; none without Vitest, Jest or `node --test`. */
function runnerTestOf(example: string, repository: Repository): NewFile | undefined {
	const purpose = 'the example in your test runner';
	if (dependsOn('vitest', repository)) return { path: 'lazy-register.test.ts', text: forVitest(example), purpose };
	const manifest = manifestIn('.');
	// Jest cannot load ES modules without a flag, so its test calls the CLI.
	if (dependsOn('jest', repository)) {
		const head = manifest.type === 'module' ? importOfSpawn : "const { spawnSync } = require('node:child_process');";
		const check = "expect(stdout).toContain('INVALID');";
		return { path: 'lazy-register.test.js', text: withCommandLine(example, head, check), purpose };
	}
	if (!/\b(node|tsx)\b.* --test\b/.test(manifest.scripts?.test ?? '')) return undefined;
	const head = `import assert from 'node:assert';\n${importOfSpawn}\nimport { test } from 'node:test';`;
	const check = 'assert.match(stdout, /INVALID/);';
	return { path: 'lazy-register.test.mjs', text: withCommandLine(example, head, check), purpose };
}

const importOfSpawn = "import { spawnSync } from 'node:child_process';";

function forVitest(example: string): string {
	return `import { run } from 'faultline';
import { expect, test } from 'vitest';
import system from './${example.replace(/\.ts$/, '.js')}';

// For a system that must be correct: assertValid(await run({ system })).
test('Faultline finds the bug of the register', { timeout: 60_000 }, async () => {
	const { verdict } = await run({ system, time: '5s', seed: 1 });
	expect(verdict.valid).toBe(false);
});
`;
}

function withCommandLine(example: string, head: string, check: string): string {
	return `${head}

test('Faultline finds the bug of the register', () => {
	const { stdout } = spawnSync('npx faultline run ./${example} --time 5s --seed 1', { shell: true, encoding: 'utf8' });
	${check}
});
`;
}

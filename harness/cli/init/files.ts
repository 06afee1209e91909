import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { agent } from 'std-env';
import type { SystemChoice } from '../../model/index.ts';
import { configFiles } from '../../options/config.ts';
import { skill } from '../agents/skill.ts';
import type { NewFile } from './new-file.ts';
import { pathFrom, type Repository } from './repository.ts';
import { runnerTestOf } from './runner-test.ts';
import type { Target } from './targets.ts';

/** The system with a planted bug. */
export const exampleFile = 'lazy-register.faultline.ts';

/** A config beside each service, and the example with its test. A Compose file needs no config. */
export function filesFor(targets: readonly Target[], repository: Repository): readonly NewFile[] {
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

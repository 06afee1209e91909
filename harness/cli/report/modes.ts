import { UsageError } from '../../model/index.ts';

const modes = ['open', 'serve', 'merge'] as const;

/** The flag that selects what `faultline report` does. Without one, it regenerates the report of a run. */
export type Mode = (typeof modes)[number];

/** The modes that use each option. */
const modesOfOption: Readonly<Record<string, readonly Mode[]>> = {
	port: ['open', 'serve'],
	reporter: ['merge'],
	out: ['merge'],
	'shrink-budget': ['merge'],
	json: ['merge'],
	findings: ['merge'],
	config: ['merge'],
};

/** Returns the selected mode. Throws a `UsageError` for several modes, an option of another mode, or a wrong number of paths. */
export function chooseMode(paths: readonly string[], args: Readonly<Record<string, unknown>>): Mode | undefined {
	const isGiven = (name: string): boolean => args[name] !== undefined && args[name] !== false;
	const given = modes.filter(isGiven);
	if (given.length > 1)
		throw new UsageError(`Expected at most one of ${flags(modes, ', ')}, got ${flags(given, ' and ')}`);
	const [mode] = given;
	for (const [option, users] of Object.entries(modesOfOption)) {
		if (isGiven(option) && !users.some((user) => user === mode))
			throw new UsageError(`Expected \`--${option}\` only with ${flags(users, ' or ')}`);
	}
	checkPaths(paths, mode);
	return mode;
}

function checkPaths(paths: readonly string[], mode: Mode | undefined): void {
	if (paths.length === 0 && mode === 'merge')
		throw new UsageError('Expected the folders of the shards: `faultline report --merge <paths..>`');
	if (paths.length > 1 && mode !== 'merge')
		throw new UsageError(`Expected one path, got ${paths.length}. Only \`--merge\` takes several`);
}

function flags(names: readonly string[], separator: string): string {
	return names.map((name) => `\`--${name}\``).join(separator);
}

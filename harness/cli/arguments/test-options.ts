import {
	durationWord,
	type KebabCase,
	type RunOption,
	type RunOptionName,
	runOptionEntries,
	wordOf,
} from '../../model/index.ts';
import type { TestOptionName } from '../../options/test-options.ts';
import { flag, type TextOption, text, textWithDefault } from '../command.ts';

/** `--env A --env B` becomes `--env A,B`. */
const repeatable = { coerce: (given: string | readonly string[]): string => [given].flat().join() };

const helpOfRunOptions = Object.fromEntries(
	runOptionEntries()
		.filter(([, { help }]) => help !== undefined)
		.map(([name, option]) => [wordOf(name), { ...text(helpOf(option)), ...(option.type === 'names' && repeatable) }]),
) as Record<KebabCase<RunOptionName>, TextOption>;

/** The options of `run`. A campaign has the same options. */
export const testOptions: Readonly<Record<TestOptionName, TextOption>> = {
	runtime: text('Where the nodes run: sim (the deterministic simulation), process or docker [default: sim]'),
	workload: text("What the clients do, and how it is checked [default: the system's own]"),
	nemesis: text(
		"The faults to inject: partition,crash; swarm (the seed picks some at random); none [default: the system's own]",
	),
	...helpOfRunOptions,
	mutant: text('Turn on a deliberate bug of the system, to see that the test finds it'),
};

/** A server is a command line with a port, and a client or a description. */
export const serverOptions: Readonly<
	Record<'port' | 'client' | 'openapi' | 'hints' | 'learn-from' | 'with', TextOption>
> = {
	port: text('Port of a server given as a command line: "java -jar orders.jar"'),
	client: text('Client for that server: a module that exports one, or a program: client.ts, "python3 client.py"'),
	openapi: text(
		'OpenAPI description, used if there is no --client: a file or a URL path [default: common paths such as /openapi.json]',
	),
	'learn-from': text('Learn the requests from a test command, a HAR file, or the file that --write has saved'),
	with: text('Servers that it needs: postgresql, redis or both. It gets DATABASE_URL and REDIS_URL'),
	hints: text('Hints that extend the OpenAPI description: items.sku = "ABC-1"; durable'),
};

function helpOf(option: RunOption): string {
	if (!('default' in option)) return option.help!;
	const value = option.type === 'duration' ? durationWord(option.default) : option.default;
	return `${option.help} [default: ${value}${option.hasOwnDefault ? ", or the system's own" : ''}]`;
}

export const acceptOption: { readonly accept: ReturnType<typeof flag> } = {
	accept: flag('Accept the behaviors to review as intended: write them into `allow` of faultline.config.ts'),
};

export const outOption: { readonly out: TextOption & { readonly default: string } } = {
	out: textWithDefault('runs', 'Output folder for runs'),
};

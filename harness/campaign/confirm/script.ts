import { simulatedOutputEnv } from '../../model/assertions/sdk-lines.ts';
import { limitOf } from '../../runtimes/simulation/linux/containment/limits.ts';
import { linkFolder } from '../../runtimes/simulation/linux/machine/path-links.ts';
import type { Plan } from './plan.ts';
import { exitCodes } from './run-script.ts';
import type { ReproStep } from './step.ts';

/** Where clients reach the program. */
export interface Endpoint {
	readonly address: string;
	/** 0 for a store on stdin and stdout. */
	readonly port: number;
}

/** The text of `reproduce.py`, and the long strings that it reads from `data.json`. */
export interface ReproScript {
	readonly text: string;
	readonly data: readonly string[];
}

/** A text in pieces. An object stands for the value of an environment variable. */
export type Pieces = readonly (string | { readonly secret: string })[];

/** What a script needs of a plan. */
export type ScriptPlan = Pick<Plan, 'steps' | 'launch' | 'bug' | 'controls' | 'damage'>;

export const archiveNames = { start: 'files.tar.gz', control: 'files-before.tar.gz' } as const;

const inlineLengthMax = 160;
const raceTries = 20;
/** These refer to files that only the simulation has. */
const simulationVariables = Object.keys(simulatedOutputEnv);

/**
 * Writes a plan as a Python script.
 *
 * @param hide replaces the secrets in a text
 */
export function scriptOf(
	plan: ScriptPlan,
	endpoint: Endpoint,
	hasFiles: boolean,
	hide: (text: string) => Pieces,
): ReproScript {
	const data = new Map<string, number>();
	const literal = (text: string): string => {
		if (text.length <= inlineLengthMax) return JSON.stringify(text);
		if (!data.has(text)) data.set(text, data.size);
		return `data(${data.get(text)})`;
	};
	const quote = (text: string): string =>
		hide(text)
			.map((piece) => (typeof piece === 'string' ? literal(piece) : `secret("${piece.secret}")`))
			.join(' + ');
	const control = plan.damage === undefined ? '' : `, control="${archiveNames.control}"`;
	const lines = [
		...(hasFiles ? [`program.unpack("${archiveNames.start}"${control})`] : []),
		...stepLines(plan.steps, quote),
	];
	const text = `#!/usr/bin/env python3
"""python3 reproduce.py [EXECUTABLE | COMMAND ...]

Runs the steps below on this Linux host, and again as a control. README.md describes the bug. The program gets its own
network and copies of the host's files. Exit code: ${exitCodes.bug} if the bug shows, ${exitCodes.noBug} if it does not, ${exitCodes.cannotTell} if the script cannot tell.
"""
import sys

sys.dont_write_bytecode = True
from lib.trials import data, main, secret


def steps(program):
    # ask(connection, request, recorded answer). The bug shows if every step with proof=True goes as recorded.
${lines.map((line) => `    ${line}\n`).join('')}

main(
    steps,
${settingLines(plan, endpoint, quote)
	.map((line) => `    ${line},\n`)
	.join('')})
`;
	return { text, data: [...data.keys()] };
}

type Quote = (text: string) => string;

function stepLines(steps: readonly ReproStep[], quote: Quote): readonly string[] {
	return steps.flatMap((step, index) => {
		const before = steps[index - 1];
		const after = steps[index + 1];
		if (isExchange(step, after)) return [];
		const [method, ...values] = callOf(step, quote);
		if (!isExchange(before, step)) return [`program.${method}(${values.join(', ')})`];
		return [`program.ask(${[...callOf(before!, quote).slice(1), ...values.slice(1)].join(', ')})`];
	});
}

function isExchange(first: ReproStep | undefined, second: ReproStep | undefined): boolean {
	return first?.do === 'send' && second?.do === 'expect' && first.connection === second.connection;
}

/** The name of the method, and its arguments. */
function callOf(step: ReproStep, quote: Quote): readonly string[] {
	const proof = 'isProof' in step && step.isProof ? ['proof=True'] : [];
	switch (step.do) {
		case 'sleep':
			return [step.do, `${step.seconds}`];
		case 'send':
		case 'expect':
			return [step.do, `${step.connection}`, quote(step.text), ...proof];
		case 'close':
			return [step.do, `${step.connection}`];
		case 'expect_exit':
			return [step.do, `${step.code}`, quote(step.message), `seconds=${step.seconds}`, ...proof];
		case 'kill_after':
		case 'fail': {
			const { syscall, error, paths, pattern, number } = step;
			return [
				...[step.do, quote(syscall), ...(error ? [quote(error.name)] : [])],
				...(paths.length > 0 ? [`paths=[${paths.map(quote).join(', ')}]`] : []),
				...(pattern !== '' && error === undefined ? [`pattern=${quote(pattern)}`] : []),
				`number=${number}`,
				...(error !== undefined && error.times > 1 ? [`times=${error.times}`] : []),
			];
		}
		default:
			return [step.do];
	}
}

function settingLines(
	{ launch, bug, controls }: ScriptPlan,
	{ address, port }: Endpoint,
	quote: Quote,
): readonly string[] {
	const dictionary = (entries: Iterable<readonly [string, string]>): string =>
		`{${[...entries].map(([name, value]) => `${quote(name)}: ${quote(value)}`).join(', ')}}`;
	const variables = Object.entries({ HOME: '/root', ...launch.env })
		.filter(([name]) => !simulationVariables.includes(name))
		.map(([name, value]) => [name, name === 'PATH' ? value.replace(`${linkFolder}:`, '') : value] as const);
	return [
		`bug=${quote(bug)}`,
		`controls=${dictionary(Object.entries(controls))}`,
		...(controls.overlap === undefined ? [] : [`tries=${raceTries}`]),
		`command=[${launch.args.map(quote).join(', ')}]`,
		`folder=${quote(launch.workingFolder)}`,
		`environment=${dictionary(variables)}`,
		`files=${dictionary(launch.provided)}`,
		`address=${quote(address)}`,
		`max_processes=${limitOf('processes')}`,
		`max_memory_mb=${limitOf('memoryMb')}`,
		...(port === 0 ? [] : [`port=${port}`]),
		...(launch.hasSamePids ? ['same_pids=True'] : []),
	];
}

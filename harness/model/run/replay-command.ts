/** The command that repeats a run. `--spec` has most of its options in one argument, so that a line of a log is enough. */
import { deflateSync, inflateSync } from 'node:zlib';
import { commandLine } from '../support/command-line.ts';
import { UsageError } from '../support/errors.ts';
import { type OptionWord, optionWords, type RunRecord, type TestOptions } from './run.ts';

/** These say what runs, and with which of the user's files and variables. A token from a stranger must not hide them. */
const visible: ReadonlySet<string> = new Set([
	...[
		'port',
		'client',
		'openapi',
		'learn-from',
		'hints',
		'with',
		'config',
		'compose',
		'image',
		'upgrade',
		'env',
		'env-file',
	],
	...['runtime', 'workload', 'mutant', 'seed'],
]);

/** Frequent phrases, for the compression (RFC 1950, section 2.2). A token names its dictionary by a checksum. */
const phrases = [
	'initial-sync on\0setting \0recovery-load off\0learning separate\0delays priorities\0heal quorum\0steps 60\0restarts off',
	'schedule when n1 reaches "serving write sync rename recovery answer" times: fail EIO; kill; power-failure; at 1s for',
	'partition,crash-one,crash-lost,pause,delay,loss,clock-step,clock-rewind,clock-setback,network,disk-',
	'nemesis fault-point-kill,fault-point-power-failure,fault-point-error,none\0idle-nemeses allowed',
	'nodes 3\0concurrency 10\0time 20s\0pace progress\0tried-faults ________\0recovery 10s\0rate 100\0operation-timeout 5s',
];
const textBytesMax = 1 << 20;

/** The command, or the library call, that reproduces this verdict. */
export function commandOf(run: RunRecord): string {
	const { source, call, repro, directory, options } = run;
	if (source !== undefined) return source.command;
	if (call !== undefined) return call;
	const file = repro ?? (isForRun(options) ? undefined : directory);
	return file === undefined ? replayCommand(options) : commandLine('replay', file);
}

/** Whether options of `faultline run` can express this test. Scenarios and shrunk delays need a file. */
function isForRun({ scenario, delays }: TestOptions): boolean {
	return scenario === undefined && delays?.kind !== 'constant';
}

/** The command that reruns the test. In the simulation the run is identical. */
export function replayCommand(options: TestOptions): string {
	const words = withSpec(optionWords(options)).flatMap(([name, value]) => [`--${name}`, value]);
	return commandLine('run', options.system, ...words);
}

/** Replaces the options that only choose the load and the faults by `--spec`. */
export function withSpec(words: readonly OptionWord[]): readonly OptionWord[] {
	const text = words.filter(([name]) => !visible.has(name)).map((word) => word.join(' '));
	const token = deflateSync(text.join('\0'), { dictionary: dictionary(), level: 9 }).toString('base64url');
	return [...words.filter(([name]) => visible.has(name)), ['spec', token]];
}

/** The options in a value of `--spec`. Throws a `UsageError` if it is damaged. */
export function wordsOfSpec(token: string): readonly OptionWord[] {
	const words = textOf(token)
		?.split('\0')
		.map((word): OptionWord => [word.slice(0, word.indexOf(' ')), word.slice(word.indexOf(' ') + 1)]);
	if (words !== undefined && !words.some(([name]) => visible.has(name))) return words;
	throw new UsageError(
		`Expected \`--spec\` as this version of Faultline has printed it, got \`${token}\`. Check that it is complete`,
	);
}

function dictionary(): Buffer {
	return Buffer.from(phrases.join('\0'));
}

function textOf(token: string): string | undefined {
	try {
		return inflateSync(Buffer.from(token, 'base64url'), {
			dictionary: dictionary(),
			maxOutputLength: textBytesMax,
		}).toString();
	} catch {
		return undefined;
	}
}

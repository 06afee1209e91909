import { commandLine, mergeUnsimulated, type UnsimulatedCall, UsageError } from '../../model/index.ts';
import type { ParsedSeeds } from '../../options/parse.ts';
import { CapturedOutput } from '../../runtimes/simulation/exec/captured-output.ts';
import type { CommandResult, SimulatedCommand } from '../../runtimes/simulation/exec/command.ts';
import { runCommand } from '../../runtimes/simulation/exec/run-command.ts';
import { exitCodes } from '../exit-codes.ts';
import type { Output } from '../print/output.ts';
import { startProgress } from '../print/progress.ts';
import { describeEnd, noteUnsimulated } from './describe-result.ts';
import { HostInput } from './standard-input.ts';

type Command = Omit<SimulatedCommand, 'seed' | 'readInput' | 'stdout' | 'stderr'>;

interface SeedsOptions {
	readonly output: Output;
	readonly hash: boolean;
	/** The values of `--env` and `--time-limit` as they were given, for the command that repeats a seed. */
	readonly envWords: readonly string[];
	readonly timeLimit: string | undefined;
}

interface SeedRun extends CommandResult {
	readonly seed: string;
	/** The last lines of stdout and stderr. */
	readonly tail: readonly string[];
}

const tailLines = 10;
const tailBytes = 8192;

/** Runs the command once for each seed, and lists the seeds that fail. Returns 1 if there are any. */
export async function execSeeds(
	command: Command,
	ranges: readonly ParsedSeeds[],
	options: SeedsOptions,
): Promise<number> {
	const { output, hash } = options;
	const input = new HostInput();
	const failed: SeedRun[] = [];
	let unsimulated: readonly UnsimulatedCall[] = [];
	let count = 0;
	let current = String(ranges[0]?.first);
	const progress = startProgress(output, () => `running seed ${current}: ${failed.length} of ${count} failed so far`);
	try {
		for (const seed of seedsOf(ranges)) {
			current = seed;
			const run = await runSeed(command, seed, input).catch((error) => {
				if (!(error instanceof UsageError || command.signal?.aborted))
					output.note(`faultline: seed ${seed} has no result: ${repeatCommand(command, { seed }, options)}`);
				throw error;
			});
			count++;
			unsimulated = mergeUnsimulated([...unsimulated, ...run.unsimulated]);
			if (hash) output.note(`faultline: seed ${seed}: trace hash ${run.traceHash}`);
			if (run.exitCode === 0) continue;
			failed.push(run);
			output.line(`seed ${seed}: ${describeEnd(run)}`);
		}
	} finally {
		progress.stop();
		input.close();
	}
	noteUnsimulated(output, unsimulated);
	output.line(`${failed.length} of ${count} ${count === 1 ? 'seed' : 'seeds'} failed.`);
	const [first] = failed;
	if (first === undefined) return exitCodes.valid;
	printLines(output, `The output of seed ${first.seed} ends with:`, first.tail);
	printLines(output, `The threads of seed ${first.seed}:`, first.threads);
	printLines(output, 'Repeat it:', [repeatCommand(command, first, options)]);
	return exitCodes.invalid;
}

function* seedsOf(ranges: readonly ParsedSeeds[]): Iterable<string> {
	if (ranges.some(({ last }) => last === null)) throw new UsageError('Expected `--seeds` to have a last seed: 1..200');
	for (const { first, last } of ranges) for (let seed = first; seed <= last!; seed++) yield String(seed);
}

async function runSeed(command: Command, seed: string, input: HostInput): Promise<SeedRun> {
	const both = new CapturedOutput(tailBytes);
	const result = await runCommand({ ...command, seed, readInput: input.fromStart(), stdout: both, stderr: both });
	return { ...result, seed, tail: both.lastLines(tailLines) };
}

function repeatCommand(
	{ args, timeLimitMs }: Command,
	{ seed, end }: Pick<SeedRun, 'seed'> & Partial<SeedRun>,
	{ envWords, timeLimit }: SeedsOptions,
): string {
	// A single seed has a different default limit.
	const limit = timeLimit ?? (end === 'time-limit' ? `${timeLimitMs / 1000}s` : undefined);
	const limitWords = limit === undefined ? [] : ['--time-limit', limit];
	return commandLine(
		'exec',
		'--seed',
		seed,
		...envWords.flatMap((word) => ['--env', word]),
		...limitWords,
		'--',
		...args,
	);
}

function printLines(output: Output, heading: string, lines: readonly string[]): void {
	if (lines.length > 0) output.line(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

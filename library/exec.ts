import type { Writable } from 'node:stream';
import { checkCrashes } from '../harness/campaign/fault-points/command/check-crashes.ts';
import { UsageError } from '../harness/model/index.ts';
import { type CheckOptions, parseCheckOptions } from '../harness/options/exec-check-options.ts';
import { parseSeed, parseTimeLimitMs } from '../harness/options/exec-options.ts';
import { CapturedOutput } from '../harness/runtimes/simulation/exec/captured-output.ts';
import type { CrashReport } from '../harness/runtimes/simulation/exec/check/report.ts';
import { type CommandResult, timeLimitMaxMs } from '../harness/runtimes/simulation/exec/command.ts';
import { inputBlocks, repeatable } from '../harness/runtimes/simulation/exec/input-blocks.ts';
import { runCommand } from '../harness/runtimes/simulation/exec/run-command.ts';

/** The options of `exec()`. */
export interface ExecOptions extends CheckOptions {
	/** Decides the schedule of threads and all random numbers. Default: 1. */
	readonly seed?: number | bigint | string;
	/** Variables in addition to PATH, HOME, HOSTNAME and TZ. The command inherits no others. */
	readonly env?: Readonly<Record<string, string>>;
	/** The virtual time after which the command is killed, such as `'90s'`. Default and maximum: 100 days. */
	readonly timeLimit?: string;
	/** The input of the command. A stream is read only as far as the command asks for it. Default: empty. */
	readonly stdin?: string | Uint8Array | AsyncIterable<string | Uint8Array>;
	/** Receives stdout while the command runs, instead of the result. It is not closed. */
	readonly stdout?: Writable;
	/** The same for stderr. */
	readonly stderr?: Writable;
	/** Kills the command. The promise then rejects with the reason of the signal. */
	readonly signal?: AbortSignal;
}

/** The result of `exec()`. */
export interface ExecResult extends CommandResult {
	/** The bytes that the command wrote to stdout. Empty if the options name a stream for them. */
	readonly stdout: Buffer;
	/** The same for stderr. */
	readonly stderr: Buffer;
	/** With `check`: the verdict on the states that the command can leave. The other fields describe a run without a fault. */
	readonly crashes?: CrashReport;
}

/**
 * Runs a command to its end on a simulated Linux machine, in virtual time. It starts in the current directory, and sees a
 * copy-on-write view of the host's files. Resolves for any exit code. Rejects with a `UsageError` if the program does not exist, and with a
 * `RuntimeError` if the host is not Linux on x86-64 or the simulation refuses a syscall.
 *
 * With `check`, it also rejects with a `UsageError` if the command or the check fails without a fault.
 *
 * ```ts
 * const { exitCode, stdout } = await exec(['./flaky.test', '-test.v'], { seed: 7 });
 * const { crashes } = await exec(['git', 'commit', '-m', 'x'], { data: '.git', check: 'git fsck' });
 * ```
 */
export async function exec(command: readonly string[], options: ExecOptions = {}): Promise<ExecResult> {
	const { seed = 1, env = {}, timeLimit, stdin = '', signal } = options;
	const [program, ...args] = Array.isArray(command) ? command : [];
	if (program === undefined)
		throw new UsageError(`Expected a command such as ['ls', '-l'], got ${JSON.stringify(command)}`);
	const blocks = inputBlocks(typeof stdin === 'string' || stdin instanceof Uint8Array ? [stdin] : stdin);
	const readInput = async (): Promise<Uint8Array | undefined> => (await blocks.next()).value;
	const common = { args: [program, ...args] as const, seed: parseSeed('seed', String(seed)), env, signal };
	const timeLimitMs = timeLimit === undefined ? undefined : parseTimeLimitMs('timeLimit', timeLimit);
	const checked = parseCheckOptions(options, (name) => name);
	const input = checked === undefined ? () => readInput : repeatable(readInput);
	const crashes = checked && (await checkCrashes({ ...common, ...checked, timeLimitMs, input }));
	signal?.throwIfAborted();
	const stdout = new CapturedOutput();
	const stderr = new CapturedOutput();
	const result = await runCommand({
		...common,
		timeLimitMs: timeLimitMs ?? timeLimitMaxMs,
		readInput: input(),
		stdout: options.stdout ?? stdout,
		stderr: options.stderr ?? stderr,
	});
	return { ...result, stdout: stdout.bytes, stderr: stderr.bytes, ...(crashes && { crashes }) };
}

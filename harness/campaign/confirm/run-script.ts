import { execa } from 'execa';
import { maskText, truncate } from '../../model/index.ts';
import { findInPath } from '../../runtimes/shared/host/search-path.ts';
import { untilControllerEnds } from '../../runtimes/shared/linux-network/server-network.ts';

/** The exit codes of `reproduce.py`, as in `python/trials.py`. They are those of `git bisect run`. */
export const exitCodes = { noBug: 0, bug: 1, unclear: 125, cannotTell: 125 } as const;

export interface ScriptResult {
	readonly outcome: keyof typeof exitCodes;
	/** Its last line, without the word for the outcome. */
	readonly text: string;
	/** All that it printed, with long lines shortened. Secrets are masked. */
	readonly output: string;
}

const timeoutMs = 90_000;
const lineLengthMax = 600;
const verdicts = { BUG: 'bug', 'NO BUG': 'noBug', UNCLEAR: 'unclear', 'CANNOT TELL': 'cannotTell' } as const;

/**
 * Runs `reproduce.py` as a maintainer would. The script isolates itself, and all its processes die with it, or with this process.
 *
 * @param variables the secrets that it needs
 */
export async function runScript(
	folder: string,
	variables: Readonly<Record<string, string>>,
	signal: AbortSignal,
): Promise<ScriptResult> {
	const missing = ['python3', untilControllerEnds[0]].find((tool) => findInPath(tool) === undefined);
	if (missing !== undefined) return { outcome: 'cannotTell', text: `the script needs ${missing}.`, output: '' };
	const [file, ...parameters] = [...untilControllerEnds, 'python3', 'reproduce.py'];
	const { PATH = '', HOME = '/' } = process.env;
	const { all, exitCode, timedOut } = await execa(file, parameters, {
		cwd: folder,
		env: { PATH, HOME, PYTHONUTF8: '1', ...variables },
		extendEnv: false,
		stdin: 'ignore',
		all: true,
		detached: true,
		timeout: timeoutMs,
		killSignal: 'SIGKILL',
		cancelSignal: signal,
		reject: false,
	});
	signal.throwIfAborted();
	const output = maskText(all).replaceAll(/[^\n]+/g, (line) => truncate(line, lineLengthMax));
	if (timedOut) return { outcome: 'cannotTell', text: `the script took more than ${timeoutMs / 1000} s.`, output };
	const last = output.slice(output.lastIndexOf('\n') + 1);
	const [, word, text = ''] = /^(BUG|NO BUG|UNCLEAR|CANNOT TELL): (.*)/.exec(last) ?? [];
	const outcome = word === undefined ? undefined : verdicts[word as keyof typeof verdicts];
	if (outcome !== undefined && exitCodes[outcome] === exitCode) return { outcome, text, output };
	return { outcome: 'cannotTell', text: `the script ended with \`${last}\`.`, output };
}

import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { UsageError } from '../../../model/index.ts';

/**
 * Runs a host command in the foreground, with this process's terminal and stdio. Ctrl-C goes only to the command.
 * Returns its exit code, as a shell does. Throws a `UsageError` if the program does not exist.
 */
export async function inForeground([file, ...args]: readonly [string, ...string[]], folder?: string): Promise<number> {
	const child = spawn(file, args, { stdio: 'inherit', ...(folder !== undefined && { cwd: folder }) });
	using _interrupts = interruptsFor(() => child.kill('SIGKILL'));
	return new Promise((resolve, reject) => {
		child.on('error', ({ message }) => reject(new UsageError(`\`${file}\` cannot start: ${message}`)));
		child.on('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal!]));
	});
}

/** A terminal sends Ctrl-C to the command too. Every other signal ends both. */
function interruptsFor(end: () => void): Disposable {
	const others = process.listeners('SIGINT');
	if (process.stdin.isTTY) process.removeAllListeners('SIGINT').on('SIGINT', ignore);
	process.prependListener('SIGTERM', end);
	if (!process.stdin.isTTY) process.prependListener('SIGINT', end);
	return {
		[Symbol.dispose]() {
			for (const listener of [ignore, end]) process.off('SIGINT', listener);
			process.off('SIGTERM', end);
			if (process.stdin.isTTY) for (const listener of others) process.on('SIGINT', listener);
		},
	};
}

function ignore(): void {}

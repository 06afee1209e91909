import { defect } from '../../runtimes/defect.ts';
import { removeOwnMachines } from '../../runtimes/simulation/linux/machine/folders.ts';
import { exitCodes } from '../exit-codes.ts';
import { ignoreEpipe } from '../print/output.ts';
import { printError } from '../print/print-error.ts';

/**
 * Runs the command of this process, and sets its exit code. Node.js exits with code 1 after an uncaught exception, which would mean
 * "invalid", and with code 13 if a promise can never settle. Both become 255.
 */
export async function runProcess(command: () => Promise<number>): Promise<void> {
	const fail = (error: unknown): void => {
		printError(error, { debug: true });
		process.exit(exitCodes.failed);
	};
	const stuck = (): void => fail(defect('Faultline is deadlocked: it is waiting for a promise that can never settle'));
	ignoreEpipe();
	process.once('exit', removeOwnMachines);
	process.on('uncaughtException', fail);
	process.on('beforeExit', stuck);
	process.exitCode = await command();
	process.off('beforeExit', stuck);
}

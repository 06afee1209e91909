import type { FileSystemName } from '../../../../model/index.ts';
import type { SimulatedCommand } from '../command.ts';
import type { CommandFault } from './command-fault.ts';

/** A command, and the way to judge the files that it leaves. */
export interface CrashTest extends Pick<SimulatedCommand, 'args' | 'seed' | 'env' | 'signal'> {
	/** A shell command that exits with 0 if the files are acceptable. */
	readonly check: string;
	/** The files and folders with the command's data. The paths are absolute, and only their last part may be a symlink. */
	readonly data: readonly string[];
	/** Whether the result must survive a power failure after a successful exit. */
	readonly durable: boolean;
	/** A shell command that exits with 0 if the result is there. Without one, the data is compared. */
	readonly result: string | undefined;
	/** Undefined for ext4 or XFS. */
	readonly fileSystem: FileSystemName | undefined;
	readonly sectorSize: number | undefined;
	/** How many calls at one fault point get each kind of crash. */
	readonly occurrences: number;
	/** The only trial. */
	readonly only: CommandFault | undefined;
	/** The virtual time after which a run hangs. Default: derived from the run without a fault. */
	readonly timeLimitMs: number | undefined;
	/** The parent of the folder for the states of findings. */
	readonly out: string;
	/** Returns a reader of the command's input, from its first byte. */
	input(): SimulatedCommand['readInput'];
	/** Called before each trial. */
	progress?(done: number, total: number, failed: number): void;
}

import { constants, existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { mayAccess } from '../../../shared/host/search-path.ts';
import type { Places } from './places.ts';

/** Python's compiled modules, and their folder. */
const bytecode = /\/__pycache__(\/[^/]+\.pyc)?$/;
/** The standard library and installed packages, which are compiled at their installation. */
const installed = /\/(lib(64)?\/(python|pypy)[\d.]+t?|(site|dist)-packages)\//;

/**
 * The environment of a program whose disk may lose data: a power failure may leave half of a compiled module, with which Python never
 * starts again. It still reads the installed ones.
 */
export const noBytecodeWrites = { PYTHONDONTWRITEBYTECODE: '1' } as const;

/**
 * Whether a path is bytecode that Python has left on the host when it ran a project there. A machine hides it, so that a run is the same
 * before and after that.
 */
export function isLeftoverBytecode(path: string, { changes, places }: MachineView): boolean {
	if (!bytecode.test(path) || installed.test(path)) return false;
	return existsSync(places.onHost(path)) && !existsSync(join(changes, path));
}

interface MachineView {
	/** The folder with the machine's own files. */
	readonly changes: string;
	readonly places: Places;
}

/** The bytecode of such a file is valid only as long as the file keeps its time. */
export function isInstalledSource(path: string): boolean {
	return path.endsWith('.py') && installed.test(path);
}

/**
 * Whether Python imports an installed module from its bytecode, without compiling it. A copy that does not keep the times of files
 * makes the bytecode stale.
 *
 * @param source the path of the module on the host
 */
export function hasCurrentBytecode(source: string): boolean {
	const version = /\/python(\d)\.(\d+)t?\//.exec(source)?.slice(1).join('');
	const file = join(dirname(source), '__pycache__', `${basename(source, '.py')}.cpython-${version}.pyc`);
	if (!mayAccess(file, constants.R_OK)) return false;
	// The header has four words: a magic number, flags, and the time and size of the source (PEP 552).
	const header = readFileSync(file);
	if (header.length < 16) return false;
	const isHashBased = header.readUInt32LE(4) !== 0;
	return isHashBased || header.readUInt32LE(8) === Math.floor(statSync(source).mtimeMs / 1000);
}

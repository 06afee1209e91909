import { existsSync } from 'node:fs';
import { join } from 'node:path';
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

import type { CutFile } from '../../../../model/index.ts';
import type { Directory } from '../../os/files/inode.ts';
import { listFiles } from '../../os/files/list-files.ts';

/** The files that the last power failure has made shorter. Reports the first time that a program opens each for reading. */
export class CutFiles {
	readonly #files = new Map<string, CutFile>();
	readonly #report: (file: CutFile) => void;

	constructor(before: Directory, after: Directory, report: (file: CutFile) => void) {
		this.#report = report;
		const sizes = new Map(listFiles(before).map(({ path, size }) => [path, size]));
		for (const { path, size: sizeAfter } of listFiles(after)) {
			const sizeBefore = sizes.get(path) ?? 0;
			if (sizeAfter < sizeBefore) this.#files.set(path, { path, sizeBefore, sizeAfter });
		}
	}

	/** Both paths are absolute, as the program sees them. The report has a relative one if the file is in the working folder. */
	opened(path: string, workingFolder: string): void {
		const file = this.#files.get(path);
		if (file === undefined) return;
		this.#files.delete(path);
		this.#report(path.startsWith(`${workingFolder}/`) ? { ...file, path: path.slice(workingFolder.length + 1) } : file);
	}
}

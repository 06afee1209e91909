import { removeFolder, writeReadable } from '../../../shared/host/access.ts';
import { realFolderOf } from '../../../shared/host/paths-in-root.ts';
import { substitutesFolder } from './stable-files.ts';

/** The files that programs open instead of generated files in `/proc`. Servers poll some of them, and mostly find the same content. */
export class SnapshotFiles {
	readonly #contents = new Map<string, string>();

	/**
	 * Returns the path in the machine of a file with this content. Descriptors of earlier snapshots keep their content.
	 *
	 * @param root the root of the program that opens it
	 */
	pathFor(root: string, name: string, content: string): string {
		const path = `${substitutesFolder}/${name}`;
		if (this.#contents.get(name) === content) return path;
		removeFolder(root + realFolderOf(root, path));
		writeReadable(root, path, Buffer.from(content, 'latin1'));
		this.#contents.set(name, content);
		return path;
	}

	/** Call it when the machine turns off. */
	clear(): void {
		this.#contents.clear();
	}
}

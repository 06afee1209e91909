import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Place, Places } from './places.ts';

/** A machine has its own files there, or none. The last one only says where the libraries are. */
const ignored = /^\/(dev|proc|sys|run|tmp)\/|^\/etc\/ld\.so\.cache$/;

/** The host files that the programs of a machine have opened for reading or executed. */
export class UsedFiles {
	readonly #changes: string;
	readonly #isFromImage: boolean;
	readonly #seen = new Set<string>();
	readonly #used = new Set<string>();
	readonly #places: Places;
	#mounts: readonly Place[] = [];

	/**
	 * @param changes the folder with the files that are the machine's own
	 * @param isFromImage whether all others come from an image, whose id says enough
	 */
	constructor(changes: string, isFromImage: boolean, places: Places) {
		this.#places = places;
		this.#changes = changes;
		this.#isFromImage = isFromImage;
	}

	/** Absolute paths on the host. Some may not exist: programs also try names. */
	get paths(): ReadonlySet<string> {
		return this.#used;
	}

	/** @param mounts the folders of the host that the machine sees. Some may be below `/tmp`. */
	mounted(mounts: readonly Place[]): void {
		this.#mounts = mounts;
	}

	/** @param path the absolute path, as the program sees it */
	opened(path: string): void {
		if (this.#isFromImage || this.#seen.has(path)) return;
		this.#seen.add(path);
		const isHostFile = !ignored.test(path) || this.#mounts.some(({ onHost }) => path.startsWith(`${onHost}/`));
		if (isHostFile && !existsSync(join(this.#changes, path)))
			this.#used.add(this.#places.onHost(posix.normalize(path)));
	}

	/** @param root where the files of the program are, as this process sees their paths */
	executed(pid: number, root: string): void {
		for (const [, path = ''] of readFileSync(`/proc/${pid}/maps`, 'latin1').matchAll(/ (\/.*)$/gm)) {
			this.opened(path.startsWith(root) ? path.slice(root.length) : path);
		}
	}
}

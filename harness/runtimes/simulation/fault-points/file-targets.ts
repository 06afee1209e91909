/** Programs that name files after keys would have a fault point for each key. Further names in such a folder become `*`. */
const namesPerFolderMax = 64;
const foldersMax = 64;
/** Temporary files are short-lived, so only the latest names matter. */
const temporaryNamesMax = 4096;
const cachedMax = 4096;

const uuid = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/gi;
/** `tmpab_x9k2l` and `tmp-ab_x9k2l` of Python, `.tmpAb3Xk9` of Rust, `tmp_obj_Ab3Xk9` of Git. */
const afterTemporaryPrefix =
	/(?<=(?<![a-z])tmp-?)[a-z0-9_]{8}(?![a-z0-9])|(?<=(?<![a-z])te?mp(?:[_.-]|_[a-z]+_)?)[A-Za-z0-9]{6}(?=$|\.)/g;

/** Names the files of one node without what differs between seeds and grows with the workload. */
export class FileTargets {
	/** The patterns of names that `mkstemp` or a similar function has made. */
	readonly #temporary = new Map<string, string>();
	readonly #folders = new Map<string, Set<string>>();
	readonly #cache = new Map<string, string>();

	/** See `ProgramFaultPoints.targetOf`. */
	of(path: string, randomLength?: number): string {
		const cached = randomLength === undefined ? this.#cache.get(path) : undefined;
		if (cached !== undefined) return cached;
		const names = path.split('/');
		if (randomLength !== undefined) this.#noteTemporary(names.at(-1)!, randomLength);
		const hasHash = /[0-9a-f]{20}/.test(path);
		const patterns = names.map(
			(name) => this.#temporary.get(name) ?? (isFanOut(name, hasHash) ? 'N' : patternOf(name)),
		);
		const target = this.#limited(patterns);
		if (this.#cache.size >= cachedMax) this.#cache.clear();
		this.#cache.set(path, target);
		return target;
	}

	#noteTemporary(name: string, randomLength: number): void {
		const template = randomLength === 8 ? withoutPythonSuffix(name) : withoutLibcSuffix(name);
		if (template === name) return;
		if (this.#temporary.size >= temporaryNamesMax) this.#temporary.delete(this.#temporary.keys().next().value!);
		this.#temporary.set(name, patternOf(template));
	}

	#limited(patterns: readonly string[]): string {
		const folder = patterns
			.slice(0, -1)
			.map((pattern) => `${pattern}/`)
			.join('');
		const name = patterns.at(-1)!;
		if (!this.#folders.has(folder) && this.#folders.size < foldersMax) this.#folders.set(folder, new Set());
		const names = this.#folders.get(folder);
		if (names === undefined) return '*/*';
		if (names.size < namesPerFolderMax) names.add(name);
		return folder + (names.has(name) ? name : '*');
	}
}

/** Replaces each number, hash, UUID and random word of a name by `N`. */
export function patternOf(name: string): string {
	return name
		.replace(uuid, 'N')
		.replace(afterTemporaryPrefix, 'N')
		.replace(/[A-Za-z0-9]+/g, (word) => (isRandom(word) ? 'N' : word.replace(/[0-9a-f]{12,}|[0-9A-F]{12,}|\d+/g, 'N')))
		.replace(/N{2,}/g, 'N');
}

function isRandom(word: string): boolean {
	if (/^([0-9a-f]+|[0-9A-F]+)$/.test(word)) return word.length >= 8 || (/\d/.test(word) && !/^db\d$/.test(word));
	if (word.length < 6) return false;
	// Names such as `LogFile2` have few changes between small letters, capitals and digits.
	const changes = word.match(/[a-z](?=[A-Z\d])|[A-Z](?=\d|[A-Z][a-z])|\d(?=[A-Za-z])/g)?.length ?? 0;
	const isReadable = /^([A-Z]?[a-z]{2,}|\d+)+$/.test(word) || /^\d+T\d+Z?$/.test(word);
	return !isReadable && changes >= 3;
}

/** Stores spread their files over folders that are named after a byte of a hash. `db` is mostly a word. */
function isFanOut(name: string, hasHash: boolean): boolean {
	return /^[0-9a-f]{2}$/.test(name) && (name !== 'db' || hasHash);
}

/** Python's `tempfile` puts 8 characters between a prefix and a suffix. */
function withoutPythonSuffix(name: string): string {
	return name.replace(/[a-z0-9_]{8}(?![a-z0-9_])(?!.*[a-z0-9_]{8})/, 'N');
}

/** mkstemp(3) replaces `XXXXXX`. Programs create ordinary files with the same flags, so numbers and the ends of words stay. */
function withoutLibcSuffix(name: string): string {
	const last = /[A-Za-z0-9]{6}(?![A-Za-z0-9])(?!.*[A-Za-z0-9]{6})/.exec(name);
	if (last === null || /[0-9A-Fa-f]{8}/.test(name)) return name;
	const prefix = name.slice(0, last.index);
	const isPlain = /^([a-z]*|[A-Z]*)\d*$/.test(last[0]);
	return isPlain && !/[._-]$/.test(prefix) ? name : `${prefix}N${name.slice(last.index + 6)}`;
}

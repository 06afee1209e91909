import type { Random, Storage } from '../../../../model/index.ts';
import type { DiskDamage } from '../../../conditions.ts';
import { FileStore } from './file-store.ts';
import { FileSystem } from './file-system.ts';
import type { Directory, RegularFile } from './inode.ts';

export interface DamageOptions {
	readonly random: Random;
	/** Whether the stored file with this name is still as the server's setup left it. */
	isUntouched(storedName: string): boolean;
}

interface Target {
	readonly path: string;
	readonly file: RegularFile;
	/** The parts of the file that hold data: in each page, from the first to the last byte that is not zero. */
	readonly spans: readonly { readonly from: number; readonly to: number }[];
}

/**
 * Damages the files of a program that is not running. Returns one sentence for each change, and none if no file holds
 * data.
 *
 * The damage is aimed at bytes that the program is likely to read: it prefers files that were written after the setup,
 * and spares the zeros of preallocated space.
 */
export function damageFiles(
	storage: Storage,
	damage: Exclude<DiskDamage, { kind: 'wipe' }>,
	{ random, isUntouched }: DamageOptions,
): readonly string[] {
	const store = new FileStore(storage);
	const files = new FileSystem(store);
	const all = [...pathsOf(files.root)].filter(([file]) => file.size > 0);
	const written = targetsAmong(all.filter(([file]) => !isUntouched(store.storedNameOf(file))));
	const targets = written.length > 0 ? written : targetsAmong(all);
	if (targets.length === 0) return [];
	const changes =
		damage.kind === 'bit-flip'
			? flipBits(files, targets, damage.bits, random)
			: random
					.shuffle(targets)
					.slice(0, damage.records)
					.map((target) => truncate(files, target, random));
	for (const { file } of targets) if (file.hasChanged) store.markDamaged(file);
	return changes;
}

function flipBits(files: FileSystem, targets: readonly Target[], count: number, random: Random): readonly string[] {
	// A bit that is drawn twice flips once.
	const flipped = new Set<string>();
	for (let i = 0; i < count; i++) {
		const { path, file, spans } = random.pick(targets);
		const { from, to } = random.pick(spans);
		const at = random.integer(from, to - 1);
		const bit = random.integer(0, 7);
		const text = `flipped bit ${bit} of byte ${at} in ${path}`;
		if (flipped.has(text)) continue;
		flipped.add(text);
		const byte = new Uint8Array(1);
		file.read(at, byte);
		files.write(file, at, Uint8Array.of(byte[0]! ^ (1 << bit)));
	}
	return [...flipped];
}

/** Cuts off at least one byte of data. The new end is near the end of the data, or anywhere in it. */
function truncate(files: FileSystem, { path, file, spans }: Target, random: Random): string {
	const { from, to } = random.chance(0.75) ? spans.at(-1)! : random.pick(spans);
	const before = file.size;
	const after = random.integer(from, to - 1);
	files.resize(file, after);
	return `truncated ${path} from ${before} to ${after} bytes`;
}

/** One path for each regular file. */
function pathsOf(directory: Directory, path = '', paths = new Map<RegularFile, string>()): Map<RegularFile, string> {
	for (const [name, inode] of directory.entries) {
		if (inode.kind === 'directory') pathsOf(inode, `${path}/${name}`, paths);
		else if (inode.kind === 'file') paths.set(inode, `${path}/${name}`);
	}
	return paths;
}

function targetsAmong(files: readonly (readonly [RegularFile, string])[]): readonly Target[] {
	return files.map(([file, path]) => ({ path, file, spans: spansOf(file) })).filter(({ spans }) => spans.length > 0);
}

function spansOf(file: RegularFile): Target['spans'] {
	const isData = (byte: number): boolean => byte !== 0;
	return [...file.pages()].flatMap(({ at, bytes }) => {
		const first = bytes.findIndex(isData);
		return first === -1 ? [] : [{ from: at + first, to: at + bytes.findLastIndex(isData) + 1 }];
	});
}

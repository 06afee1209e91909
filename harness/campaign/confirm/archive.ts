import { buffer } from 'node:stream/consumers';
import { createGzip } from 'node:zlib';
import type { CrashState } from '../../runtimes/fault-point-observer.ts';
import { isWithin } from '../../runtimes/shared/host/user-code.ts';
import { Places } from '../../runtimes/simulation/linux/index.ts';
import { entriesOf, type StateEntry } from '../../runtimes/simulation/nodes/states/crash-state.ts';
import { fileOf } from '../../runtimes/simulation/os/files/file-system.ts';
import { CannotTry } from './cannot-try.ts';

const bytesMax = 512 << 20;

/** A file, folder or symbolic link of a simulated program. */
export interface StoredFile extends Pick<StateEntry, 'path' | 'kind' | 'id' | 'content'> {
	readonly bytes: Buffer;
	readonly ownership: { readonly mode: number; readonly uid: number; readonly gid: number } | undefined;
}

/** The files that the program has made or changed, by their paths on the host. Throws `CannotTry` if they are too large. */
export function storedFilesOf({ records, owners = [] }: CrashState): readonly StoredFile[] {
	const ownerships = new Map(owners);
	const places = Places.of([]);
	const isOwn = (path: string): boolean => path !== '/tmp' && !isWithin(places.project?.inMachine ?? '/', path);
	const entries = entriesOf(records).filter(({ path }) => isOwn(path) && !path.includes('/__pycache__'));
	let total = 0;
	return entries.map(({ records: changes, ...entry }) => {
		const file = fileOf(changes);
		total += file.size;
		if (total > bytesMax) throw new CannotTry(`the program's files have more than ${bytesMax >> 20} MB`);
		const bytes = Buffer.alloc(file.size);
		for (const page of file.pages()) bytes.set(page.bytes, page.at);
		return { ...entry, path: places.onHost(entry.path), bytes, ownership: ownerships.get(entry.id) };
	});
}

/** Packs files as `.tar.gz`, with paths relative to `/`. No file is set-user-ID. */
export async function archiveOf(files: readonly StoredFile[]): Promise<Buffer> {
	const { default: tarStream } = await import('tar-stream');
	const archive = tarStream.pack();
	const firstNames = new Map<number, string>();
	for (const { path, kind, id, content, bytes, ownership } of files) {
		const { mode = kind === 'file' ? 0o644 : 0o755, uid = 0, gid = 0 } = ownership ?? {};
		const header = { name: path.slice(1), mode: mode & 0o1777, uid, gid };
		const other = firstNames.get(id);
		firstNames.set(id, other ?? header.name);
		if (other !== undefined) archive.entry({ ...header, type: 'link', linkname: other });
		else if (kind === 'file') archive.entry(header, bytes);
		else archive.entry({ ...header, type: kind, ...(kind === 'symlink' && { linkname: content }) });
	}
	// The files may have paths of the simulation in them.
	const { project } = Places.of([]);
	if (
		project !== undefined &&
		files.some(({ bytes, content }) => bytes.includes(project.inMachine) || content?.includes(project.inMachine))
	)
		archive.entry({ name: project.inMachine.slice(1), type: 'symlink', linkname: project.onHost });
	archive.finalize();
	return buffer(archive.pipe(createGzip({ level: 1 })));
}

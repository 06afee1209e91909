import type { FileSystem } from '../../os/files/file-system.ts';
import { pageOf, pageSize, type RegularFile } from '../../os/files/inode.ts';
import type { KernelFile } from '../descriptors/open-files.ts';
import type { MappedRange } from './file-mappings.ts';

const zeros = Buffer.alloc(pageSize);

/** Gives a simulated file the content of the kernel's file. Holes stay holes, also if a program has read them through a mapping. */
export function copyContent(files: FileSystem, inode: RegularFile, file: KernelFile, range?: MappedRange): void {
	const { size } = file;
	const [first, last] = range ?? [0, size];
	const from = pageOf(first) * pageSize;
	for (const { at, bytes } of file.contents(from, Math.min((pageOf(last) + 1) * pageSize, size) - from, true)) {
		for (let done = 0; done < bytes.length; done += pageSize) {
			const page = bytes.subarray(done, done + pageSize);
			const isHole =
				inode.page(pageOf(at + done)) === undefined && zeros.compare(page, 0, page.length, 0, page.length) === 0;
			if (!isHole) files.write(inode, at + done, page);
		}
	}
	files.resize(inode, size);
}

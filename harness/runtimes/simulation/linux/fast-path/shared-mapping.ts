import { errno, mmap, viewAt } from '../../../shared/linux-abi/libc.ts';
import {
	MAP_ANONYMOUS,
	MAP_FIXED,
	MAP_PRIVATE,
	MAP_SHARED,
	PROT_READ,
	PROT_WRITE,
} from '../../../shared/linux-abi/mman.ts';
import { offsets } from '../../../shared/linux-abi/stubs/layout.generated.ts';

/** The file that a machine's tracees share with the tracer, mapped into this process. */
export interface FastPathMapping {
	readonly address: number;
	readonly bytes: Buffer;
}

/** V8 counts each new view as megabytes of external memory, and would run a full garbage collection for every few machines. */
const released: FastPathMapping[] = [];

export function mapSharedFile(fd: number): FastPathMapping {
	const reused = released.pop();
	const address = map(reused?.address, MAP_SHARED, fd);
	return reused ?? { address, bytes: viewAt(address, offsets.end) };
}

/** Unmaps the file. Do not use the bytes afterwards: they will belong to another machine. */
export function releaseMapping(mapping: FastPathMapping): void {
	map(mapping.address, MAP_PRIVATE | MAP_ANONYMOUS, -1);
	released.push(mapping);
}

function map(at: number | undefined, flags: number, fd: number): number {
	const address = mmap(
		at ?? 0,
		offsets.end,
		PROT_READ | PROT_WRITE,
		at === undefined ? flags : flags | MAP_FIXED,
		fd,
		0,
	);
	if (address < 0) throw new Error(`mmap: errno ${errno()}`);
	return address;
}

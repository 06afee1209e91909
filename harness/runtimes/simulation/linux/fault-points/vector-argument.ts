import { UIO_MAXIOV } from '../../../shared/linux-abi/fs.ts';
import type { Tracee } from '../kernel/tracee.ts';
import { type BufferPart, vector } from '../syscalls/io/buffers.ts';

/** The buffers of a `struct iovec` array that no handler has checked yet. An invalid count gives none. */
export function vectorArgument(tracee: Tracee, at: number, count: number): readonly BufferPart[] {
	return count > 0 && count <= UIO_MAXIOV ? vector(tracee, at, count) : [];
}

import { msghdr } from '../../../../shared/linux-abi/socket.ts';
import type { Tracee } from '../../kernel/tracee.ts';
import { type BufferPart, vector } from './buffers.ts';

/** The arguments of `send` and `recv` and their relatives beside the data. `read` and `write` have `plainMessage`. */
export interface SocketMessage {
	/** `MSG_PEEK` and others. */
	readonly flags: number;
	/** Where the peer's address is, or 0. */
	readonly name: number;
	/** To send: the size of that address. To receive: where its size is. */
	readonly nameSize: number;
	readonly control?: BufferPart;
	/** Where the `struct msghdr` is. */
	readonly header?: number;
}

export const plainMessage: SocketMessage = { flags: 0, name: 0, nameSize: 0 };

/** Returns undefined if the program has no memory there. */
export function readHeader(
	tracee: Tracee,
	header: number,
	flags: number,
	direction: 'send' | 'receive',
): { message: Required<SocketMessage>; parts: () => readonly BufferPart[] } | undefined {
	const bytes = Buffer.from(tracee.read(header, msghdr.sizeof));
	if (bytes.length < msghdr.sizeof) return undefined;
	const number = (at: number): number => Number(bytes.readBigUInt64LE(at));
	const nameSize = direction === 'send' ? bytes.readInt32LE(msghdr.msg_namelen) : header + msghdr.msg_namelen;
	const control = { at: number(msghdr.msg_control), size: number(msghdr.msg_controllen) };
	return {
		message: { flags, name: nameSize === 0 ? 0 : number(msghdr.msg_name), nameSize, control, header },
		parts: () => vector(tracee, number(msghdr.msg_iov), number(msghdr.msg_iovlen)),
	};
}

/** Reports the size of the control messages and the flags of a received message. Only `recvmsg` has a place for them. */
export function finishHeader(tracee: Tracee, { header }: SocketMessage, controlSize: number, flags: number): void {
	if (header !== undefined) tracee.writeNumbers(header + msghdr.msg_controllen, controlSize, flags);
}

/** The control messages that the kernel has delivered. */
export function receivedControl(tracee: Tracee, { header, control }: Required<SocketMessage>): BufferPart {
	return { at: control.at, size: tracee.readNumber(header + msghdr.msg_controllen) };
}

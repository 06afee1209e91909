import { execFileSync } from 'node:child_process';
import {
	closeSync,
	fsyncSync,
	mkdirSync,
	openSync,
	readFileSync,
	rmSync,
	statfsSync,
	statSync,
	writeFileSync,
	writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { AgentRequest } from './protocol.ts';

export type FileRequest = Extract<
	AgentRequest,
	{ kind: 'read' | 'remove' | 'make-folder' | 'write' | 'probe' | 'hold' | 'fill' | 'shut-down' }
>;

/** Handles a file request to the agent. Returns the content that it read. */
export function handleFileRequest(request: FileRequest): string {
	switch (request.kind) {
		case 'read':
			return readFileSync(request.path, 'utf8');
		case 'write':
			writeFileSync(request.path, request.text);
			return '';
		case 'remove':
			rmSync(request.path, { recursive: true });
			return '';
		case 'make-folder':
			mkdirSync(request.path, { recursive: true });
			return '';
		case 'probe':
			probe(join(request.directory, 'probe'));
			return '';
		case 'hold':
			openSync(request.path, 'r+');
			return '';
		case 'fill':
			assertMounted(request.directory, request.device);
			fillDisk(request.directory, request.file);
			return '';
		case 'shut-down':
			assertMounted(request.directory, request.device);
			execFileSync('xfs_io', ['-x', '-c', 'shutdown', request.directory], { stdio: 'pipe' });
			return '';
	}
}

/** If nothing is mounted, the folder is on the host's own disk, which must be neither filled nor shut down. */
function assertMounted(directory: string, device: string): void {
	const mounted = statSync(directory).dev;
	if (mounted !== statSync(device).rdev) {
		throw new Error(`Expected ${device} to be mounted at ${directory}, got the device ${mounted}`);
	}
}

/** Tests whether a file can be written and synced. */
function probe(file: string): void {
	try {
		writeFileSync(file, 'x', { flush: true });
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
	} finally {
		rmSync(file, { force: true });
	}
}

const chunk = Buffer.alloc(64 * 1024);

/** Fills a file system: first the reported free space at once, then the rest in small steps. */
function fillDisk(directory: string, file: string): void {
	const { bavail, bsize } = statfsSync(directory);
	reserve(file, bavail * bsize);
	const handle = openSync(file, 'a');
	try {
		for (let size = chunk.length; size > 0;) if (!append(handle, size)) size >>= 1;
		fsyncSync(handle);
	} finally {
		closeSync(handle);
	}
}

/** If the whole size does not fit, reserves a part. */
function reserve(file: string, bytes: number): void {
	if (bytes === 0) return;
	try {
		execFileSync('fallocate', ['--length', String(bytes), file], { stdio: 'pipe' });
	} catch (error) {
		if (!/No space left/.test(String((error as { stderr?: Buffer }).stderr))) throw error;
	}
}

function append(handle: number, size: number): boolean {
	try {
		return writeSync(handle, chunk, 0, size) === size;
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === 'ENOSPC') return false;
		throw error;
	}
}

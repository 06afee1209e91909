import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ClusterFault } from '../../../model/index.ts';
import { pathOf, python, whyNoPython } from './fixtures/python.ts';
import { runWithFaults } from './fixtures/run-with-faults.ts';

const hasExt4 = process.getuid?.() === 0 && existsSync('/dev/loop-control') && existsSync('/usr/sbin/mkfs.ext4');
if (!hasExt4)
	console.log('The comparison of disk faults with ext4 is skipped: it needs root, loop devices and mkfs.ext4');

/** Runs shell commands in an empty folder. Their mounts and loop devices end with them. */
async function runWithMounts(script: string): Promise<readonly string[]> {
	const cwd = mkdtempSync(join(tmpdir(), 'faultline-ext4-'));
	onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
	const { stdout } = await execa('unshare', ['--mount', 'sh', '-ec', script], { cwd });
	return stdout.split('\n').filter((line) => line !== 'done');
}

describe.skipIf(whyNoPython !== undefined)('a full disk', () => {
	const command = [python, '-u', pathOf('disk_full.py')];
	const expected = [
		'free blocks (0, 0)',
		'append within the block 50',
		'append across its end 46',
		'append after it ENOSPC',
		'empty write 0',
		'read-only descriptor EBADF',
		'fsync None',
		'overwrite 4096',
		'hole ENOSPC',
		'written zeros 8192',
		'allocated 16384',
		'allocated, then truncated ENOSPC',
		'fallocate more ENOSPC',
		'fallocate again None',
		'larger hole None',
		'copy_file_range 96',
		'copy_file_range again ENOSPC',
		'sendfile 96',
		'new file ENOSPC',
		'mkdir ENOSPC',
		'mkdir of an existing name EEXIST',
		'mkdir without a parent ENOENT',
		'short symlink None',
		'long symlink ENOSPC',
		'link None',
		'rename None',
		'append with space 200',
		'sizes [4296, 16384, 4096, 0]',
	];

	it('fails or shortens the syscalls that need a block', async () => {
		const full: ClusterFault = { kind: 'disk-full', nodes: ['n1'] };
		expect(await runWithFaults(command, [[['inject', full]], [['heal', full]]])).toEqual(expected);
	});

	it.skipIf(!hasExt4)('does the same on ext4', async () => {
		const mount = 'truncate -s 16M image; /usr/sbin/mkfs.ext4 -q -b 4096 image; mkdir data; mount -o loop image data';
		expect(await runWithMounts(`${mount}; cd data; ${command.join(' ')} real`)).toEqual(expected);
	});
});

describe.skipIf(whyNoPython !== undefined)('a failed sync', () => {
	const command = [python, '-u', pathOf('failed_sync.py')];
	const expected = [
		...Array(3).fill('fsync EIO'),
		'fsync again None',
		'fsync of a duplicate None',
		'fsync of another description EIO',
		'and again None',
		'fdatasync in a child EIO',
		'and in the parent None',
		'fsync of a new description None',
		'fsync of the directory None',
		"read b'one'",
		...Array(3).fill('fsync of a healthy disk None'),
		"after the power failure, retried b''",
		"after the power failure, appended b'one two'",
		"after the power failure, rewritten b'one'",
	];

	it('is reported once to each open file, and leaves clean pages until they are written again', async () => {
		const errors: ClusterFault = { kind: 'disk-write-error', nodes: ['n1'], probability: 1 };
		const crash: ClusterFault = { kind: 'crash', nodes: ['n1'], unsynced: 'lost' };
		const lines = await runWithFaults(command, [
			[['inject', errors]],
			[['heal', errors]],
			[
				['inject', crash],
				['heal', crash],
			],
		]);
		expect(lines).toEqual(expected);
	});

	// By default, some kernels never mark a block as written once its first write has failed. See "Known gaps" in `disk/README.md`.
	it.skipIf(!hasExt4)('does the same on ext4 with dioread_lock', async () => {
		const run = `(cd data; ${command.join(' ')} real)`;
		const lines = await runWithMounts(`
			mkdir backing data; mount -t tmpfs -o size=20M none backing
			truncate -s 16M backing/image; /usr/sbin/mkfs.ext4 -q -b 4096 backing/image
			first_free=$(/usr/sbin/dumpe2fs backing/image 2>/dev/null | sed -n 's/^  Free blocks: \\([0-9]*\\).*/\\1/p')
			fallocate -l $((first_free * 4096)) backing/image
			mount -o loop,dioread_lock backing/image data; ${run}
			cp backing/image copy; umount data; mount -o loop copy data; ${run}`);
		// Newer kernels pass on the error of the loop device's backing store.
		expect(lines.map((line) => line.replace('ENOSPC', 'EIO'))).toEqual(expected);
	});
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, inject, it, onTestFinished } from 'vitest';
import { whyNoLinuxSimulation } from '../index.ts';

/** Counts the mounts of a volume in the namespace of a running machine, before and after the host has unmounted it. */
const script = `
mkdir shared
mount -t tmpfs --make-shared tmpfs shared
mkdir shared/volume
mount -t tmpfs test-volume shared/volume
mkfifo input output
"$@" exec -- sh -c 'echo up; read -r line' <input >output &
exec 3>input
read -r line <output
machine=$(pgrep -n -x sh)
count() { nsenter --mount --target "$machine" grep -c test-volume /proc/self/mountinfo || true; }
count
umount shared/volume
count
exec 3>&-
wait`;

it.skipIf(whyNoLinuxSimulation() !== undefined || process.getuid?.() !== 0)(
	'a machine releases a file system that the host unmounts',
	async () => {
		const cwd = mkdtempSync(join(tmpdir(), 'faultline-mounts-'));
		onTestFinished(() => rmSync(cwd, { recursive: true }));
		const faultline = [process.execPath, join(inject('programs'), 'faultline.js')];
		const isolated = ['--mount', '--pid', '--fork', '--mount-proc'];
		const { stdout } = await execa('unshare', [...isolated, 'sh', '-ec', script, 'sh', ...faultline], { cwd });
		expect(stdout).toBe('1\n0');
	},
);

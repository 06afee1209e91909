import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RestoreContext } from '../../../model/index.ts';

const timeoutMs = 60_000;

/** See `RestoreContext`. */
export const runOnHost: RestoreContext['runOnHost'] = (script, files = {}) => {
	const cwd = mkdtempSync(join(tmpdir(), 'faultline-restore-'));
	try {
		for (const [name, bytes] of Object.entries(files)) writeFileSync(join(cwd, name), bytes);
		// Other variables of the user could point a tool to a real server.
		const env = { PATH: process.env['PATH'] };
		const { status, signal, stdout, stderr, error } = spawnSync('sh', ['-c', script], {
			cwd,
			env,
			encoding: 'utf8',
			timeout: timeoutMs,
			maxBuffer: Infinity,
		});
		if (status === 0) return stdout;
		const lastLines = stderr?.trim().split('\n').slice(-3).join(' ');
		throw error ?? new Error(`the script ended with ${signal ?? `code ${status}`}: ${lastLines}`);
	} finally {
		rmSync(cwd, { recursive: true });
	}
};

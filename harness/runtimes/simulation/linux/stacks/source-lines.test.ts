import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readSource } from './source-lines.ts';

it('reads only regular source files inside the machine', () => {
	const root = mkdtempSync(join(tmpdir(), 'faultline-test-'));
	onTestFinished(() => rmSync(root, { recursive: true }));
	writeFileSync(join(root, 'store.py'), 'code');
	writeFileSync(join(root, 'id_rsa'), 'key');
	symlinkSync('id_rsa', join(root, 'key.py'));
	symlinkSync(join(root, 'store.py'), join(root, 'host.py'));
	execFileSync('mkfifo', [join(root, 'pipe.py')]);
	const names = ['/store.py', '/id_rsa', '/key.py', '/host.py', '/pipe.py', '/missing.py'];
	expect(names.filter((name) => readSource(root, name) !== undefined)).toEqual(['/store.py']);
});

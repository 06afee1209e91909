import { tmpdir } from 'node:os';
import { expect, it } from 'vitest';
import { endedRun } from '../testing/runs.ts';
import { pack, unpack } from './archive.ts';
import { parseQueueUrl, withoutPassword } from './connect.ts';
import { OpenRuns } from './open-runs.ts';
import { ProjectKey } from './project-key.ts';

it('decrypts only what the same key encrypted for the same purpose', () => {
	const key = new ProjectKey('a secret of 16 characters');
	const encrypted = key.encrypt('batch', Buffer.from('runs'));
	expect(key.decrypt('batch', encrypted)?.toString()).toBe('runs');
	expect(key.encrypt('batch', Buffer.from('runs'))).not.toEqual(encrypted);
	expect(key.decrypt('report', encrypted)).toBeUndefined();
	expect(key.decrypt('batch', Buffer.concat([encrypted, Buffer.from('!')]))).toBeUndefined();
	for (const at of encrypted.keys())
		expect(key.decrypt('batch', Buffer.from(encrypted.map((byte, i) => (i === at ? byte ^ 1 : byte))))).toBeUndefined();
	expect(key.decrypt('batch', Buffer.alloc(0))).toBeUndefined();
	expect(new ProjectKey('another secret of 16').decrypt('batch', encrypted)).toBeUndefined();
	expect(() => new ProjectKey('short')).toThrow('at least 16 characters');
});

it('reads the URL of Redis, and never repeats its password', () => {
	expect(parseQueueUrl('rediss://ci:p%40ss@[::1]:7000/2')).toEqual({
		host: '::1',
		port: 7000,
		db: 2,
		username: 'ci',
		password: 'p@ss',
		tls: {},
	});
	expect(() => parseQueueUrl('localhost:6379')).toThrow('to look like redis://');
	expect(() => parseQueueUrl('redis://:secret@host/x')).toThrow('got `redis://:***@host/x`');
	expect(() => parseQueueUrl('redis://host?cacert=ca.pem')).toThrow('only with rediss://');
	expect(withoutPassword('--queue=redis://ci:p@ss@host:1')).toBe('--queue=redis://ci:***@host:1');
});

it('unpacks nothing outside its folder', () => {
	const archive = pack([{ path: '../outside', content: Buffer.alloc(0), mode: 0o644 }]);
	expect(() => unpack(archive, `${tmpdir()}/faultline-never`)).toThrow('inside the archive');
});

it('gives a run up after three failed attempts, but never because workers left', async () => {
	const open = new OpenRuns();
	const result = open.add(endedRun(1), 1_000);
	for (let i = 0; i < 10; i++) open.retry(1);
	for (let i = 0; i < 2; i++) open.retry(1, 'killed');
	expect(open.has(1)).toBe(true);
	open.retry(1, 'killed');
	expect(await result).toMatchObject({ result: 'error', reason: expect.stringContaining('killed') });
});

import { describe, expect, test } from 'vitest';
import { createRandom } from '../../../model/support/seeded-random.ts';
import { FileTargets } from './file-targets.ts';
import { requestTarget } from './request-targets.ts';

describe('the target of a file', () => {
	test.each([
		['wal/0000000000000001-00000000000003af.wal', 'wal/N-N.wal'],
		['pg_wal/00000001000000000000000A', 'pg_wal/N'],
		['version-2/log.1a', 'version-N/log.N'],
		['db/MANIFEST-000004', 'db/MANIFEST-N'],
		['appendonly.aof.12.incr.aof', 'appendonly.aof.N.incr.aof'],
		['temp-appendonly.aof.manifest', 'temp-appendonly.aof.manifest'],
		['log/server-2026-01-31T10:00:00.log', 'log/server-N-N-NTN:N:N.log'],
		['parts/123e4567-e89b-12d3-a456-426614174000.dat', 'parts/N.dat'],
		['blocks/01HQ3ZK8X9V2M7T5R4B6N1C0DE/index', 'blocks/N/index'],
		['objects/db/4f1c09aa7be35d6e8f90a1b2c3d4e5f6a7b8c9', 'objects/N/N'],
		['objects/ab/tmp_obj_qwerty', 'objects/N/tmp_obj_N'],
		['tmpab_x9k2l', 'tmpN'],
		['.Radicale.tmp-zecywopd/item', '.Radicale.tmp-N/item'],
		['.tmpQrstuv', '.tmpN'],
		['WiredTigerLog.0000000001', 'WiredTigerLog.N'],
		['data.sqlite3-journal', 'data.sqliteN-journal'],
	])('%s is %s', (path, target) => {
		expect(new FileTargets().of(path)).toBe(target);
	});

	test.each([
		['state.', '', 6, 'state.N'],
		['state.json', '.tmp', 8, 'state.jsonN.tmp'],
		['tmp', '.json', 8, 'tmpN.json'],
		['.tmp', '', 6, '.tmpN'],
		['.state-', '.new', 6, '.state-N.new'],
	])('is the same for all temporary files %s…%s', (prefix, suffix, length, target) => {
		const letters = [...`abcdefghijklmnopqrstuvwxyz0123456789${length === 8 ? '_' : 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'}`];
		const random = createRandom('1', 'names');
		const targets = new FileTargets();
		const seen = Array.from(
			{ length: 2000 },
			() => prefix + Array.from({ length }, () => random.pick(letters)).join('') + suffix,
		).flatMap((name) => [targets.of(name, length), targets.of(name)]);
		expect([...new Set(seen)]).toEqual([target]);
	});

	test('stays for an ordinary file that is created like a temporary one', () => {
		const names = ['postmaster.pid', '000001.vlog', 'MANIFEST'];
		expect(names.map((name) => new FileTargets().of(name, 6))).toEqual(['postmaster.pid', 'N.vlog', 'MANIFEST']);
	});

	test('does not grow with keys in names', () => {
		const targets = new FileTargets();
		const keys = Array.from({ length: 1000 }, (_, i) => `${i}`.replace(/\d/g, (digit) => 'klmnopqrst'[Number(digit)]!));
		expect(new Set(keys.map((key) => targets.of(`keys/${key}`))).size).toBe(65);
		expect(new Set(keys.map((key) => targets.of(`keys/${key}/value`))).size).toBe(64);
	});
});

test.each([
	['GET /v1/users/4711?full=1 HTTP/1.1\r\n', 'GET /v1/users/N'],
	['HTTP/1.1 200 OK\r\n', 'HTTP'],
	['*3\r\n$3\r\nset\r\n$1\r\nk\r\n', 'SET'],
	['Q\0\0\0\x0dselect 1\0', 'SELECT'],
	['P\0\0\0\x20s1\0 UPDATE t SET', 'UPDATE'],
	['\x07\0\0\0\x03COMMIT', 'COMMIT'],
	['RMSG $SYS a 2\r\n', 'RMSG'],
	['\x08\x03\x10\x01', 'port 2380'],
])('the target of the request %j is %s', (start, target) => {
	expect(requestTarget(start, { local: 40_000, remote: 2380 })).toBe(target);
});

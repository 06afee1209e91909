import { describe, expect, it } from 'vitest';
import { History } from '../history/history.ts';
import {
	errorPattern,
	failureKey,
	isSameFailure,
	type Signature,
	type SignatureDetail,
	signatureOf,
} from './signature.ts';

const all: readonly SignatureDetail[] = ['family', 'type', 'kind', 'operation', 'error', 'shape'];
const differingAt = (a: Signature, b: Signature) => all.filter((detail) => !isSameFailure(a, b, detail));

describe('two signatures', () => {
	const stale = { checker: 'linearizability', type: 'nonlinearizable', kind: 'stale-read', f: 'read' };
	const start = { checker: 'recovery', type: 'failed-start', error: 'bad checksum' };

	it.each<[Partial<Signature>, readonly SignatureDetail[]]>([
		[{}, []],
		[{ shape: ['a restart'] }, ['shape']],
		[{ f: 'cas' }, ['operation']],
		[{ kind: 'lost-write' }, ['kind', 'shape']],
		[{ checker: 'other' }, all.slice(1)],
	])('that differ in %j differ at %j', (change, details) => {
		expect(differingAt(stale, { ...stale, ...change })).toEqual(details);
	});

	it('of failed starts differ by their errors', () => {
		expect(differingAt(start, { ...start, error: 'empty file' })).toEqual(['error']);
	});

	it('of outages are one family, to which no wrong answer belongs', () => {
		expect(differingAt(start, { checker: 'progress', type: 'no-progress' })).toEqual(all.slice(1));
		expect(differingAt(start, stale)).toEqual(all);
	});

	it('differ if one is missing', () => {
		expect(all.filter((detail) => isSameFailure(stale, undefined, detail))).toEqual([]);
	});

	it('have the keys that stored findings list as symptoms', () => {
		expect([stale, start].map((one) => failureKey(one, 'kind'))).toEqual([
			'linearizability:stale-read',
			'recovery:failed-start',
		]);
	});
});

it.each([
	[['12.5 ms loading', '13 ms bad record at 512', '(exited with 1)'], 'bad record at …'],
	[[], ''],
])('a failed start has the last line of the program as its error', (log, error) => {
	const anomaly = { type: 'failed-start', message: 'n1 did not come up.', log, operations: [] };
	expect(signatureOf('recovery', anomaly, new History()).error).toBe(error);
});

it.each([
	['status 500: there is no job j17', 'status …: there is no job j…', 'status 500: there is no job j…'],
	['409 for /items/12 after 3000 ms', '… for /items/… after … ms', '409 for /items/… after … ms'],
	['bad object objects/fe/3fa2b1c0', 'bad object objects/…/…', 'bad object objects/…/…'],
	['10.0.0.1:80 was silent for 2.5 s', '…:… was silent for … s', '…:… was silent for … s'],
	['a bad face at 0xdeadbeef', 'a bad face at …', 'a bad face at …'],
])('the pattern of `%s`', (text, pattern, withCodes) => {
	expect([errorPattern(text), errorPattern(text, { keepsCodes: true })]).toEqual([pattern, withCodes]);
});

import { describe, expect, it } from 'vitest';
import { defineSystem, run, type TestDefinition } from '../../../../index.ts';
import { repeat } from '../../../generator/index.ts';
import { asyncClient, type Verdict } from '../../../model/index.ts';
import { lacksLogStore, useLogStore } from '../../plan/steps/fixtures/log-store.ts';

const pause = 'at 100ms pause api for 10ms';
const crash = 'at 500ms crash api for 100ms';
const fullDisk = 'at 1s disk-full api for 300ms';
const panic = 'exit of api with code 2: panic: connection … lost';

describe.skipIf(lacksLogStore())('an exit', () => {
	const built = useLogStore(new URL('../fixtures/exits.c', import.meta.url));
	const server = (words: string): readonly string[] => (built(words) as string).split(' ');
	const verdictOf = async (
		api: string | object,
		schedule?: string,
		more: Partial<TestDefinition> = {},
		db?: object,
	) => {
		let next = 0;
		const system = defineSystem({
			name: 'exits',
			nodes: { api: { port: 8080, ...(typeof api === 'string' ? { command: server(api) } : api) }, ...db },
			nemeses: [],
			createClient: asyncClient(({ home, http }) => ({
				async invoke() {
					await http(home, 'GET', '/');
					return { type: 'ok', value: next++ };
				},
			})),
			operations: () => repeat({ f: 'generate', value: null }),
			check: [{ checker: 'unique-ids' }],
			defaults: { timeMs: 3000, recoveryMs: 3000, rate: 10, concurrency: 1, operationTimeoutMs: 500 },
		});
		return (await run({ system, runtime: 'sim', seed: 1, ...(schedule && { schedule }), ...more })).verdict;
	};
	const invalid = (message: RegExp) => ({
		valid: false,
		checkers: { exits: { anomalies: [{ type: 'node-crashed', message: expect.stringMatching(message) }] } },
	});
	const toReview = (behavior: string) => ({ valid: 'unknown', checkers: { exits: { toReview: [{ behavior }] } } });
	const listed = (remark: RegExp) => ({ valid: true, checkers: { exits: { remark: expect.stringMatching(remark) } } });
	const expectNone = ({ valid, checkers }: Verdict) => expect([valid, checkers['exits']]).toEqual([true, undefined]);

	describe('by a crash', () => {
		it.each([undefined, pause])('is invalid, with its stack, after the faults %s', async (schedule) => {
			expect(await verdictOf('segfault request', schedule)).toMatchObject(
				invalid(/^api exited with code 139 \(SIGSEGV\)\.\nIts stack: fail /),
			);
		});

		it.each([
			['segfault restart', crash, /code 139 \(SIGSEGV\).*`crash` \(heal\)/s],
			['handler restart', crash, /code 1 \(SIGSEGV\)/],
			['sanitizer restart', crash, /\(AddressSanitizer\).*heap-use-after-free/s],
			['segfault restart worker', crash, /^The child process `\S+` of api exited with code 139/],
			['segfault stop', 'at 1s stop api for 100ms', /SIGSEGV/],
		])('is invalid although it needs a fault: %s', async (words, schedule, message) => {
			expect(await verdictOf(words, schedule)).toMatchObject(invalid(message));
		});

		it('is found behind a shell that exits with 0', async () => {
			const command = ['sh', '-c', '"$@"; true', 'sh', ...server('segfault restart')];
			expect(await verdictOf({ command }, crash)).toMatchObject(invalid(/^api exited .*SIGSEGV.*Its stack: fail /s));
		});

		it('is to review if a worker only logs it, and exits with 0', async () => {
			expect(await verdictOf('quote request worker')).toMatchObject(
				toReview('exit of a child of api by AddressSanitizer'),
			);
			expect(await verdictOf('quote request')).toMatchObject(invalid(/code 0/));
		});

		describe('that a helper logs', () => {
			const report = '==7==ERROR: AddressSanitizer: heap-use-after-free';
			const verdictWith = (helper: string) =>
				verdictOf({ command: ['sh', '-c', `sh -c '${helper}' & exec "$@"`, 'sh', ...server('zero never')] });

			it.each([
				`echo "${report}"; kill -9 $$`,
				`echo "${report}"; sleep 2; exit 1`,
				`echo "worker 7: ${report}"; kill -9 $$`,
				`echo "worker 7: ${report}"; exit 1`,
			])('is to review if it may be a quotation: %s', async (helper) => {
				expect(await verdictWith(helper)).toMatchObject(toReview('exit of a child of api by AddressSanitizer'));
			});

			it.each([
				`echo "${report}"; exit 1`,
				'echo "WARNING: ThreadSanitizer: data race"; sleep 2; echo "ThreadSanitizer: reported 1 warnings"; exit 66',
			])('is invalid if it ends as a sanitizer does: %s', async (helper) => {
				expect(await verdictWith(helper)).toMatchObject(invalid(/Sanitizer/));
			});
		});

		it('is to review if a server logs it before a documented exit', async () => {
			const documented = { command: server('quote request'), documentedExits: ['AddressSanitizer'] };
			expect(await verdictOf(documented)).toMatchObject(toReview('exit of api by AddressSanitizer'));
		});

		it('is to review after a disk error', async () => {
			expect(await verdictOf('segfault disk', fullDisk)).toMatchObject(toReview('exit of api by SIGSEGV'));
		});
	});

	describe('without a crash', () => {
		it.each([
			['panic request', undefined, /code 2.*connection \d+ lost.*no fault before it/s],
			['panic request', pause, /also happens in a run without faults/],
			['zero request', undefined, /code 0/],
			['watchdog never worker', undefined, /child process.*SIGABRT/],
			['panic request worker', pause, /child process.*code 2/],
		])('is invalid if it needs no fault: %s, %s', async (words, schedule, message) => {
			expect(await verdictOf(words, schedule)).toMatchObject(invalid(message));
		});

		it.each([
			['panic restart', panic],
			['panic start', panic],
			['abort restart', 'exit of api by SIGABRT'],
			['panic restart worker', 'exit of a child of api with code 2: panic: connection … lost'],
		])('is to review if it needs one: %s', async (words, behavior) => {
			expect(await verdictOf(words, crash)).toMatchObject(toReview(behavior));
		});

		it.each([2, 25])('is to review if a worker gives up silently after %i jobs', async (jobs) => {
			expect(await verdictOf(`silent jobs ${jobs}`)).toMatchObject(toReview('exit of a child of api with code 3'));
			expectNone(await verdictOf(`zero jobs ${jobs}`));
		});

		it('can be allowed, forbidden or documented', async () => {
			expect(await verdictOf('panic restart', crash, { allow: [panic] })).toMatchObject(
				listed(/^Allowed: exit of api/),
			);
			expect(await verdictOf('panic restart', crash, { forbid: ['exit'] })).toMatchObject(invalid(/code 2/));
			const documented = { command: server('panic restart'), documentedExits: ['panic: connection'] };
			expect(await verdictOf(documented, crash, { forbid: ['exit'] })).toMatchObject(listed(/manual/));
		});

		it('of a sidecar is one of its node', async () => {
			const api = {
				command: server('none never'),
				sidecars: [['sh', '-c', '[ -e once ] && exec sleep 99; : >once; sleep 1']],
			};
			expect(await verdictOf(api)).toMatchObject(invalid(/sidecar 1 exited with code 0/));
		});

		it('is listed after a disk error, but not if the process had survived that', async () => {
			expect(await verdictOf('panic disk', fullDisk)).toMatchObject(listed(/^1 exit after a disk error: exit of api/));
			const schedule = `${crash}; at 700ms disk-full api for 300ms`;
			expect(await verdictOf('panic restart', schedule, { rate: 4, time: '6s' })).toMatchObject(toReview(panic));
		});

		it('is listed if another process of the program has received the disk error', async () => {
			expect(await verdictOf('panic writer', fullDisk)).toMatchObject(listed(/^1 exit after a disk error/));
		});

		it('is listed if a start fails while a dependency is down, but not if that is up', async () => {
			const db = { db: { port: 8080, command: server('none never') } };
			const api = (words: string) => ({ command: server(words), dependsOn: ['db'] });
			const schedule = `at 400ms crash db for 1500ms; ${crash}`;
			expect(await verdictOf(api('panic dependency'), schedule, {}, db)).toMatchObject(listed(/another node was down/));
			const later = 'at 100ms crash db for 100ms; at 1s crash api for 100ms';
			expect(await verdictOf(api('panic start'), later, {}, db)).toMatchObject(toReview(panic));
		});

		it('in the deployment is to review if the node depends on no other', async () => {
			const db = { db: { port: 8080, command: server('none never') } };
			const command = ['sh', '-c', '[ -e once ] && exec "$@"; : >once; exit 1', 'sh', ...server('none never')];
			expect(await verdictOf({ command }, undefined, {}, db)).toMatchObject(toReview('exit of api with code 1'));
		});

		it('is left to `recovery` if the server never starts again', async () => {
			const { checkers } = await verdictOf('panic every-start', crash);
			expect([checkers['recovery']?.anomalies[0]?.type, checkers['exits']]).toEqual(['failed-start', undefined]);
		});
	});

	it.each([
		['a worker that exits with 0', 'zero request worker', undefined],
		['a worker that stops itself', 'terminate request worker', undefined],
		['a worker that its parent stops', 'recycle never worker', undefined],
		['a forked check at the start', 'silent jobs 0', undefined],
		['backends and helpers that exit with 1', 'backends never', crash],
		['a server that exits with 1 in a clean stop', 'none never', 'at 1s stop api for 100ms'],
	])('is not recorded for %s', async (_, words, schedule) => expectNone(await verdictOf(words, schedule)));
});

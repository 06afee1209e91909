import { execFileSync } from 'node:child_process';
import { generateKeySync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import http2 from 'node:http2';
import https from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import { afterAll, describe, expect, it } from 'vitest';
import { defineSystem, run } from '../../../../index.ts';
import { fromFunction } from '../../../generator/index.ts';
import { asyncClient } from '../../../model/index.ts';
import { whyNoLinuxSimulation } from '../../simulation/linux/index.ts';
import { inVirtualTime } from './fixtures/in-virtual-time.ts';
import { seededOpenSsl, type WithSeed } from './openssl-randomness.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-tls-'));
afterAll(() => rmSync(folder, { recursive: true }));

const newCertificate =
	'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=n1 -keyout key -out cert';

function systemWithTls() {
	execFileSync('openssl', newCertificate.split(' '), { cwd: folder, stdio: 'ignore' });
	const [key, cert] = ['key', 'cert'].map((name) => readFileSync(join(folder, name), 'utf8')) as [string, string];
	const options = JSON.stringify({ key, cert, allowHTTP1: true });
	const server = `let last = 0; require('http2').createSecureServer(${options}, (_, response) => response.end(String(++last))).listen(8443)`;
	const target = { host: 'n1', port: 8443, ca: cert };
	const get = async (more: https.RequestOptions) =>
		text((await once(https.get({ ...target, ...more }), 'response'))[0]);
	const ways = [
		() => get({}),
		() => get({ agent: false, maxVersion: 'TLSv1.2' }),
		() => get({ createConnection: () => tls.connect({ socket: connect(8443, 'n1'), ca: cert }) }),
		async () => {
			const session = http2.connect('https://n1:8443', { ca: cert });
			return text(session.request({ ':path': '/' })).finally(() => session.close());
		},
		() => fetch('https://n1:8443').then(text as never, (error) => error.cause.code),
	];
	const answers: unknown[] = [];
	const system = defineSystem({
		name: 'tls',
		nodeCount: 1,
		program: { port: 8443, command: () => [process.execPath, '-e', server] },
		createClient: asyncClient(() => ({
			async invoke() {
				const value = await ways[answers.length % ways.length]!();
				return { type: 'ok', value: answers.push(value) };
			},
		})),
		operations: () => fromFunction(() => ({ f: 'generate', value: null })),
		check: [{ checker: 'unique-ids' }],
		nemeses: [],
		defaults: { timeMs: 1_000, recoveryMs: 0, rate: 20, concurrency: 1 },
	});
	return { system, answers };
}

describe.skipIf(whyNoLinuxSimulation() !== undefined)('a client with TLS', () => {
	it('runs in virtual time, checks certificates, and repeats', async () => {
		const { system, answers } = systemWithTls();
		const first = await run({ system, runtime: 'sim', seed: 1, out: join(folder, 'runs') });
		expect(answers.splice(0).slice(0, 6)).toEqual(['1', '2', '3', '4', 'DEPTH_ZERO_SELF_SIGNED_CERT', '5']);
		const second = await run({ system, runtime: 'sim', seed: 1, out: join(folder, 'runs') });
		expect(first.verdict.traceHash).toEqual(expect.any(String));
		expect(second.verdict.traceHash).toBe(first.verdict.traceHash);
	});

	it('gets the error of a refused connection', async () => {
		const refused = await inVirtualTime(
			() => () => {},
			({ host, port }) => once(tls.connect(port + 1, host), 'error'),
		);
		expect(refused.result).toMatchObject([{ code: 'ECONNREFUSED' }]);
	});

	it('leaves OpenSSL unpredictable afterwards', () => {
		const withSeed = seededOpenSsl() as WithSeed;
		const draw = (): string => generateKeySync('aes', { length: 128 }).export().toString('hex');
		const [first, second] = [1, 2].map(() => ({ within: withSeed('1', draw), after: draw() }));
		expect(second?.within).toBe(first?.within);
		expect(second?.after).not.toBe(first?.after);
	});
});

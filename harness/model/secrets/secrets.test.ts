// biome-ignore-all lint/suspicious/noTemplateCurlyInString: references to secrets have this form

import { afterAll, describe, expect, it } from 'vitest';
import { chooseServer } from '../server-command.ts';
import { splitCommandLine } from '../support/command-line.ts';
import { argumentsWithoutSecrets, commandWithoutSecrets } from './in-commands.ts';
import { addSecret, addSecretVariables, movedVariables } from './known-secrets.ts';
import { maskData, maskError, unmask } from './mask.ts';
import { maskChunk, maskText } from './mask-text.ts';
import { expandSecrets } from './variables.ts';

afterAll(() => {
	for (const name of Object.keys(movedVariables())) delete process.env[name];
});

const recordedServer = (hints: string, command = './shop') => chooseServer({ command, port: 80, hints });

describe('a command line', () => {
	it.each([
		['UNIT_TOKEN=ab1 ./shop', 'UNIT_TOKEN=${UNIT_TOKEN} ./shop'],
		["UNIT_KEY='a b\"2' ./shop", 'UNIT_KEY=${UNIT_KEY} ./shop'],
		[
			'ENCRYPTIONKEY=ab10 ACCESS_TOKENS=ab,11 ./shop',
			'ENCRYPTIONKEY=${ENCRYPTIONKEY} ACCESS_TOKENS=${ACCESS_TOKENS} ./shop',
		],
		['COMMONKEY=ab12 API_KEYS=ab13 ./shop', 'COMMONKEY=${COMMONKEY} API_KEYS=${API_KEYS} ./shop'],
		['./shop --signingKey=ab14', './shop --signingKey=${FAULTLINE_SECRET_SIGNINGKEY}'],
		['redis-server --requirepass ab3', 'redis-server --requirepass ${FAULTLINE_SECRET_REQUIREPASS}'],
		['java -Ddb.password=ab4 -jar a.jar', 'java -Ddb.password=${FAULTLINE_SECRET_DDB_PASSWORD} -jar a.jar'],
		['./shop amqp://me:a@b5@host/x', './shop amqp://me:${FAULTLINE_SECRET_PASSWORD}@host/x'],
		["./shop 'db://host?user=me&passwd=ab6'", "./shop 'db://host?user=me&passwd=${FAULTLINE_SECRET_PASSWD}'"],
		['sh -c \'A=1 UNIT_PASS="a b7" ./shop\'', 'sh -c \'A=1 UNIT_PASS="${UNIT_PASS}" ./shop\''],
	])('%s is recorded with a reference, and runs as it was given', (command, recorded) => {
		expect(commandWithoutSecrets(command)).toBe(recorded);
		expect(commandWithoutSecrets(recorded)).toBe(recorded);
		expect(splitCommandLine(recorded).map((word) => expandSecrets(word))).toEqual(splitCommandLine(command));
	});

	it.each([
		'BUG=oversold PORT=8080 python3 "items.py"',
		'USE_AUTH=true TOKEN_TTL=360000 PASSWORD_FILE=pw ./shop --key server.pem --no-auth data --max-tokens many',
		'MONKEY=bananas MAX_TOKENS=100 MAX_OUTPUT_TOKENS=1000000 TOKENIZER=simple ./shop --key-count 1000000',
		'DB=postgres://postgres:postgres@db ./shop',
		"sh -c './shop --port ${PORT} --token $TOKEN'",
	])('%s stays as it is', (command) => {
		expect(commandWithoutSecrets(command)).toBe(command);
	});

	it.each([
		['Authorization=Bearer ab15', 'Authorization=${FAULTLINE_SECRET_AUTHORIZATION}'],
		['header Cookie: a=9; b=9; durable', 'header Cookie: ${FAULTLINE_SECRET_COOKIE}; durable'],
	])('records the hints `%s` with a reference', (hints, recorded) => {
		for (const given of [hints, recorded]) expect(recordedServer(given)).toMatchObject({ server: { hints: recorded } });
		expect(expandSecrets(recorded)).toBe(hints);
	});

	it("hides a secret of the hints in Faultline's own arguments", () => {
		const given = 'header X-Own: own-secret-9; durable';
		const recorded = 'header X-Own: ${FAULTLINE_SECRET_X_OWN}; durable';
		expect(argumentsWithoutSecrets(['run', '--hints', given])).toEqual(['run', '--hints', recorded]);
		expect(argumentsWithoutSecrets(['run', `--hints=${given}`])).toEqual(['run', `--hints=${recorded}`]);
	});

	it('hides a secret of the hints in the command too', () => {
		expect(recordedServer('header X-Unit: also-here-8; header Accept: a/b', './shop also-here-8')).toMatchObject({
			system: './shop ${FAULTLINE_SECRET_X_UNIT}',
			server: { hints: 'header X-Unit: ${FAULTLINE_SECRET_X_UNIT}; header Accept: a/b' },
		});
	});

	it.each([
		'tokens durable; skip /auth/v1:token; allow stale-read in secrets; # Ask: why 2?',
		'items.sku = "ABC-1"; header Authorization: Bearer $TOKEN',
	])('keeps the hints `%s`', (hints) => {
		expect(recordedServer(hints)).toMatchObject({ server: { hints } });
	});

	it.each([
		['header Authorization Bearer ZQtypo1234567', 'header Authorization …'],
		['durable; header Tenant letters; durable', 'durable; header Tenant …; durable'],
		['haeder X-API-Key letters', 'haeder X-API-Key …'],
		['header Authorization=Bearer ZQ1', 'header Authorization …'],
		['Authorization: Bearer ZQ1', 'Authorization: …'],
		['users.password letters', 'users.password …'],
		['header Accept: a/b; ZQtypo1234567', 'header Accept: a/b; …'],
		['# header Authorization: Bearer ZQ1', '# header Authorization: Bearer …'],
		['items durabel', 'items durabel'],
	])('records the unusable hint `%s` as `%s`', (hints, recorded) => {
		for (const given of [hints, recorded]) expect(recordedServer(given)).toMatchObject({ server: { hints: recorded } });
	});

	it('gives two secrets with the same name two variables', () => {
		const commands = ['UNIT_SECRET=one-1 ./a', 'UNIT_SECRET=two-2 ./a'].map(commandWithoutSecrets);
		expect(commands).toEqual(['UNIT_SECRET=${UNIT_SECRET} ./a', 'UNIT_SECRET=${UNIT_SECRET_2} ./a']);
	});

	it('refuses a reference to a secret that is not set, and leaves others to the shell', () => {
		expect(expandSecrets('${NOT_SET}')).toBe('${NOT_SET}');
		expect(() => expandSecrets('${NOT_SET_TOKEN}')).toThrow('export NOT_SET_TOKEN=…');
	});
});

describe('masking', () => {
	const secret = 'p/ä+ss "w0rd?>~';
	addSecret('UNIT_PASSWORD', secret);

	it.each<[string, (text: string) => string]>([
		['as it is', (text) => text],
		['in JSON', (text) => JSON.stringify(text)],
		['in a URL', (text) => encodeURIComponent(text)],
		['in a form', (text) => String(new URLSearchParams({ text }))],
		['in hex', (text) => Buffer.from(text).toString('hex')],
		['as bytes', (text) => Buffer.from(text).toString('latin1')],
		['in Base64', (text) => Buffer.from(text).toString('base64')],
		['in Base64 for URLs', (text) => Buffer.from(text).toString('base64url')],
	])('finds a secret %s, at every offset', (_, encode) => {
		for (const user of ['a:', 'ab:', 'abc:'])
			expect(maskText(encode(`${user}${secret}!`))).toMatch(/^.{0,12}\$\{UNIT_PASSWORD(:\w+)?\}.{0,6}$/);
	});

	it('finds a secret that is cut off, or split between two packets', () => {
		expect(maskText(`status 401: ${secret.slice(0, 9)}… again`)).toBe('status 401: ${UNIT_PASSWORD:part}… again');
		for (let at = 1; at < secret.length; at++) {
			const joined = maskChunk(`<${secret.slice(0, at)}`) + maskChunk(`${secret.slice(at)}>`);
			expect(joined).toMatch(/^<.{0,7}(\$\{UNIT_PASSWORD:part\})+.{0,7}>$/);
		}
	});

	it.each([
		['ZQkey/Ab3+xY9zT0kLm==', 'ZQkey/Ab3%2BxY9zT0kLm%3d%3D'],
		['ZQvtwoüpass222ZQ', 'ZQvtwo\\u00fcpass222ZQ'],
		['ZQvone&aaa/bbb111ZQ', 'ZQvone\\u0026aaa\\/bbb111ZQ'],
		['ZQtwice&"a/b\\n😀', 'ZQtwice\\\\u0026\\\\\\"a\\\\\\/b\\\\\\\\n\\\\uD83D\\\\uDE00'],
		['ZQ a ü%41/b!', '%5AQ+a%20%c3%bc%2541\\/b%2521'],
		['ZQdb%40pw666ZQ', 'ZQdb@pw666ZQ'],
		['Qz???>>>???', 'UXo%2FPz8%2BPj4\\/Pz'],
	])('finds %s written as %s, also split between two packets', (value, written) => {
		const name = addSecret('UNIT_ESCAPED', value);
		expect(maskText(`<${written}>`)).toBe(`<\${${name}:encoded}>`);
		for (let at = 1; at < written.length; at++)
			expect(maskChunk(written.slice(0, at)) + maskChunk(written.slice(at))).toContain(`\${${name}:`);
		const other = `<${written.slice(0, 6)}#${written.slice(7)}>`;
		expect(maskText(other)).toBe(other);
	});

	it('finds a long secret with many backslashes', () => {
		const long = `${'\\'.repeat(40)}${'long/'.repeat(2000)}`;
		addSecret('UNIT_LONG', long);
		expect(maskText(JSON.stringify(long))).toBe('"${UNIT_LONG:encoded}"');
	});

	it('finds the parts of a header, and the password of a URL', () => {
		addSecret('UNIT_AUTH', 'Bearer only-the-token');
		addSecretVariables({ UNIT_DB: 'mysql://root:in-the-url@db', UNIT_MODE: 'no-secret-here' });
		expect(maskText('only-the-token in-the-url no-secret-here')).toBe(
			'${UNIT_AUTH:part} ${UNIT_DB_PASSWORD} no-secret-here',
		);
	});

	it('masks values and keys of data, and restores them for a repro', () => {
		const data = { key: `/users/${encodeURIComponent(secret)}`, value: [{ password: secret, count: 1 }] };
		const masked = { key: '/users/${UNIT_PASSWORD:url}', value: [{ password: '${UNIT_PASSWORD}', count: 1 }] };
		expect([maskData(data), unmask(masked)]).toEqual([masked, data]);
		expect(maskData({ [secret]: 1 })).toEqual({ '${UNIT_PASSWORD}': 1 });
		expect(unmask('${PATH}')).toBe('${PATH}');
	});

	it('keeps the structure of a record if a secret is an ordinary word', () => {
		addSecret('UNIT_WORD', 'zebras');
		expect(maskData({ type: 'zebras', zebras: 'zebras' })).toEqual({ type: 'zebras', zebras: '${UNIT_WORD}' });
	});

	it('masks an error, its stack and its cause', () => {
		const error = maskError(new Error(secret, { cause: new Error(secret) }));
		expect([error.message, (error.cause as Error).message]).toEqual(['${UNIT_PASSWORD}', '${UNIT_PASSWORD}']);
		expect(error.stack).toContain('Error: ${UNIT_PASSWORD}\n');
	});
});

import { afterEach, describe, expect, it } from 'vitest';
import { type HttpExchange, type JsonValue, movedVariables } from '../../../../harness/model/index.ts';
import { nameOf } from '../description/operations.ts';
import { readDescription } from '../description/read-description.ts';
import { withRecording } from '../description/with-recording.ts';
import { repeatSignIn } from '../learn/repeat-sign-in.ts';
import type { ApiRequest, ApiResponse } from '../requests.ts';
import { describeTraffic } from './describe-traffic.ts';

function exchange(line: string, body: JsonValue, response: JsonValue, rest: Partial<HttpExchange> = {}): HttpExchange {
	const [method = '', target = ''] = line.split(' ');
	const text = (value: JsonValue): string =>
		typeof value === 'string' ? value : value === null ? '' : JSON.stringify(value);
	return {
		method,
		target,
		headers: {},
		body: text(body),
		status: 200,
		responseHeaders: {},
		responseBody: text(response),
		...rest,
	};
}

const learn = (...exchanges: HttpExchange[]) =>
	readDescription('learned.json', JSON.stringify(describeTraffic(exchanges).description));
const names = ({ operations }: Awaited<ReturnType<typeof learn>>) => operations.map(nameOf);

afterEach(() => {
	for (const name of Object.keys(movedVariables())) delete process.env[name];
});

describe('the description of a recording', () => {
	it('has the routes, and the source of each id, although all ids are 1', async () => {
		const api = await learn(
			exchange('POST /users', { name: 'Ann' }, { id: 1 }),
			exchange('POST /books', { title: 'Emma', copies: 1 }, { data: { id: 1 } }),
			exchange('POST /users/1/loans', { book_id: 1 }, { id: 1 }),
			exchange('GET /users/1/loans/1', null, { id: 1 }),
			exchange('GET /missing', null, null, { status: 404 }),
		);
		expect(names(api)).toEqual([
			'POST /users',
			'POST /books',
			'POST /users/{userId}/loans',
			'GET /users/{userId}/loans/{loanId}',
		]);
		const [, books, loans, loan] = api.operations;
		expect(loans?.body?.properties?.['book_id']?.['x-faultline-from']).toBe('POST /books data.id');
		expect(books?.body?.properties?.['copies']).toEqual({ type: 'integer', examples: [1] });
		const sources = loan?.pathParameters.map(({ schema }) => schema['x-faultline-from']);
		expect(sources).toEqual(['POST /users id', 'POST /users/{userId}/loans id']);
	});

	it('keeps a whole list as an example, unless it has a secret', async () => {
		const columns = [{ name: 'a' }, { name: 'b' }];
		const api = await learn(
			exchange('POST /tables', { columns, users: [{ name: 'a' }, { password: 'b4-secret' }] }, {}),
		);
		const { properties = {} } = api.operations[0]!.body!;
		expect([properties['columns']?.examples, properties['users']?.examples]).toEqual([[columns], undefined]);
	});

	it('takes a word for an id only below its collection', async () => {
		const api = await learn(
			exchange('POST /tags', { name: 'search' }, { name: 'search' }),
			exchange('GET /tags/search', null, {}),
			exchange('GET /api/search?q=x', null, []),
			exchange('PUT /buckets/photos', {}, {}, { status: 201 }),
			exchange('GET /buckets/photos/files', null, []),
		);
		expect(names(api)).toEqual([
			'POST /tags',
			'GET /tags/{tagId}',
			'GET /api/search',
			'PUT /buckets/{bucketId}',
			'GET /buckets/{bucketId}/files',
		]);
	});

	it('adds values and routes to a description, under the names that it has', async () => {
		const paths = { '/v/{owner}/notes': { post: {} }, '/v/{owner}/notes/{id}': { get: {} } };
		const described = await readDescription('api.json', JSON.stringify({ openapi: '3.1.0', paths }));
		const recorded = await learn(
			exchange('POST /v/ann/notes', { text: 'a' }, { id: 7 }),
			exchange('GET /v/ann/notes/7', null, { id: 7 }),
			exchange('GET /health', null, {}),
		);
		const api = withRecording(described, recorded);
		expect(names(api)).toEqual(['POST /v/{owner}/notes', 'GET /v/{owner}/notes/{id}', 'GET /health']);
		expect(api.resources).toHaveLength(1);
		expect(api.operations[1]?.pathParameters.map(({ schema }) => schema)).toMatchObject([
			{ examples: ['ann'] },
			{ 'x-faultline-from': 'POST /v/{owner}/notes id' },
		]);
	});
});

describe('the login of a recording', () => {
	async function signIn(exchanges: HttpExchange[], answers: Partial<ApiResponse>[]) {
		const sent: ApiRequest[] = [];
		const result = await repeatSignIn((await learn(...exchanges)).signIn!, async (request) => ({
			status: 200,
			body: null,
			...answers[sent.push(request) - 1],
		}));
		return { sent, result, text: JSON.stringify(describeTraffic(exchanges).description) };
	}

	it('is repeated with the cookies and the CSRF token of the new session', async () => {
		const form = { 'content-type': 'application/x-www-form-urlencoded', cookie: 'csrftoken=oldCsrf1' };
		const { sent, result, text } = await signIn(
			[
				exchange('GET /login', null, '<input name="csrf_token" value="oldForm1">', {
					responseHeaders: { 'set-cookie': 'csrftoken=oldCsrf1; Path=/' },
				}),
				exchange('POST /login', 'user=root&password=hunter2x&csrf_token=oldForm1', null, {
					status: 302,
					headers: form,
					responseHeaders: { 'set-cookie': 'sid=oldSession1' },
				}),
				exchange(
					'POST /notes',
					{ text: 'my oldSession1' },
					{},
					{ headers: { cookie: 'csrftoken=oldCsrf1; sid=oldSession1', 'x-csrftoken': 'oldCsrf1' } },
				),
			],
			[
				{ body: '<input name="csrf_token" value="newForm">', cookies: { csrftoken: 'newCsrf' } },
				{ status: 302, cookies: { sid: 'new' } },
			],
		);
		expect(sent[1]).toMatchObject({
			body: { user: 'root', password: 'hunter2x', csrf_token: 'newForm' },
			headers: { Cookie: 'csrftoken=newCsrf' },
		});
		expect(result).toEqual({
			operation: 'POST /login',
			headers: { 'x-csrftoken': 'newCsrf', Cookie: 'csrftoken=newCsrf; sid=new' },
		});
		expect(text).not.toMatch(/hunter2x|old(Csrf|Form|Session)/);
	});

	it('needs no variable for a user that it registers', async () => {
		const authorization = `Basic ${btoa('bob:p4ssword-of-bob')}`;
		const { sent, result, text } = await signIn(
			[
				exchange('PUT /accounts/bob', { data: { password: 'p4ssword-of-bob' } }, {}, { status: 201 }),
				exchange('GET /notes', null, [], { headers: { authorization } }),
			],
			[],
		);
		const { password } = (sent[0]!.body as { data: { password: string } }).data;
		expect(result).toMatchObject({ headers: { Authorization: `Basic ${btoa(`bob:${password}`)}` } });
		expect(text).not.toMatch(/p4ssword|\$\{/);
	});

	it('leaves out secrets that have no telling name, and masks them in other texts', () => {
		const { description, mask } = describeTraffic([
			exchange('POST /login', { user: 'ann', pw: 's3cret-a' }, { refresh: 's3cret-b' }),
			exchange('POST /renew', { grant: 's3cret-b', stamp: 's3cretQ7x9Kp2' }, {}),
			exchange('POST /reset-password', { new: 's3cret-c' }, {}),
			exchange('GET /feed;jsessionid=s3cret-d?key=s3cret-e&sig=s3cret-f&sort=name', null, {}),
		]);
		expect(JSON.stringify(description)).not.toContain('s3cret');
		expect(JSON.stringify(description)).toMatch(/"ann".*"\/feed".*"name"/);
		expect(mask('login of ann with s3cret-a failed')).toBe('login of ann with *** failed');
	});

	it('keeps constant credentials in variables, wherever they are', async () => {
		const headers = { authorization: 'Bearer s3cret-bearer', 'x-tenant': 's3cret-tenant', 'x-api-version': '2026-01' };
		const body = {
			hook: 'https://bot:s3cret-url@example.com',
			nested: { apiKey: 's3cret-key' },
			note: 'uses s3cret-bearer',
		};
		const { result, text } = await signIn(
			[exchange('POST /hooks/s3cret-bearer?access_token=s3cret-query', body, {}, { headers })],
			[],
		);
		expect(result).toMatchObject({ headers });
		expect(text).not.toContain('s3cret');
	});
});

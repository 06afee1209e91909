import { expect, it } from 'vitest';
import type { Fields, JsonValue } from '../../../../harness/model/index.ts';
import type { ApiOperation } from '../description/operations.ts';
import type { ApiRequest, ApiResponse } from '../requests.ts';
import { signIn } from './sign-in.ts';

const text = { type: 'string' } as const;
const json = 'application/json';

function post(path: string, fields: readonly string[], others: Partial<ApiOperation> = {}): ApiOperation {
	const properties = Object.fromEntries(fields.map((name) => [name, text]));
	return {
		method: 'POST',
		path,
		contentType: json,
		query: [],
		headers: [],
		pathParameters: [],
		body: { properties },
		...others,
	};
}

/** A service that knows the users who have registered, and answers a login with `answer`. */
function service(answer: Omit<ApiResponse, 'status'>) {
	const users = new Map<JsonValue, JsonValue>();
	return async ({ path, body }: ApiRequest): Promise<ApiResponse> => {
		const { user: inner, username, email, password } = body as Fields;
		const user = (inner as Fields | undefined) ?? { username, email, password };
		const names = [user['username'], user['email']].filter((name) => name !== undefined) as JsonValue[];
		if (/register|users$/.test(path)) {
			for (const name of names) users.set(name, user['password'] as JsonValue);
			return { status: 201, body: { id: 1 } };
		}
		const isKnown = names.some((name) => users.has(name) && users.get(name) === user['password']);
		return isKnown ? { status: 200, ...answer } : { status: 401, body: 'unknown user' };
	};
}

const token = 'eyJhbGciOiJIUzI1NiJ9.e30.c2ln';
const bearer = { Authorization: `Bearer ${token}` };

it.each([
	[
		'a token for a name',
		[post('/register', ['username', 'password']), post('/login', ['username', 'password'])],
		{ body: { access_token: token, token_type: 'bearer with a long name' } },
		bearer,
	],
	[
		'OAuth 2, which calls the address a name',
		[post('/users', ['email', 'password']), post('/token', ['username', 'password'])],
		{ body: { access_token: token } },
		bearer,
	],
	[
		'an envelope',
		[
			post('/api/users', ['email', 'username', 'password'], { envelope: 'user' }),
			post('/api/users/login', ['email', 'password'], { envelope: 'user' }),
		],
		{ body: { user: { email: 'a@example.com', token } } },
		bearer,
	],
	[
		'a cookie',
		[post('/signin', ['username', 'password']), post('/register', ['username', 'password'])],
		{ body: null, cookies: { session: '1' } },
		{ Cookie: 'session=1' },
	],
])('signs in with %s', async (_, operations, answer, headers) => {
	expect(await signIn(operations, service(answer))).toMatchObject({ headers });
});

it('does nothing without a login', async () => {
	expect(await signIn([post('/users', ['username', 'password'])], service({ body: null }))).toBeUndefined();
});

it('says why it cannot sign in', async () => {
	const operations = [post('/login', ['username', 'password'])];
	expect(await signIn(operations, service({ body: null }))).toEqual({
		skipped: 'POST /login',
		reason: 'cannot sign in: status 401: unknown user',
	});
});

import { type Fields, isFields, type JsonValue } from '../../../../harness/model/index.ts';
import type { ApiOperation } from '../description/operations.ts';
import type { Schema } from '../description/schema.ts';
import { enclose, pick } from '../learned.ts';
import { isPassword, makeValue, recipeOf } from '../recipe.ts';
import { type ApiRequest, type ApiResponse, describe, isOk, type SendApiRequest } from '../requests.ts';

/** A signed-in user. */
export interface SignedIn {
	/** `POST /login` */
	readonly operation: string;
	/** The headers of each of the user's requests. */
	readonly headers: Readonly<Record<string, string>>;
}

/** Why signing in failed, as a lesson. */
export interface Refused {
	readonly skipped: string;
	readonly reason: string;
}

/** Satisfies most password policies. */
export const password = 'Secret-Pa55word!';
const registrations = /regist|sign-?up|users?\/?$|accounts?\/?$/i;
export const logins: RegExp = /log-?in|sign-?in|token|authenticate|sessions?\/?$|auth\/?$/i;

/** Registers a user, and signs in. Undefined if the service has no login; the last answer if it gives no token and no cookie. */
export async function signIn(
	operations: readonly ApiOperation[],
	send: SendApiRequest,
): Promise<SignedIn | Refused | undefined> {
	const takesPassword = operations.filter(({ method, body }) => {
		return method === 'POST' && Object.keys(body?.properties ?? {}).some(isPassword);
	});
	const withBody = takesPassword.find(({ path }) => logins.test(path));
	const registration = takesPassword.find((one) => one !== withBody && registrations.test(one.path));
	const login = withBody ?? (registration && operations.find(isBasicLogin));
	if (login === undefined) return undefined;
	const user: Record<string, JsonValue> = {};
	let refused: Refused | undefined;
	for (const operation of [registration, login]) {
		if (operation === undefined) continue;
		const { method, path } = operation;
		Object.assign(user, valuesOf(operation.body?.properties ?? {}, user));
		const answer = await send(requestOf(operation, user));
		const headers = isOk(answer) ? headersIn(answer) : undefined;
		if (headers !== undefined) return { operation: `${method} ${path}`, headers };
		refused = { skipped: `${method} ${path}`, reason: `cannot sign in: ${describe(answer)}` };
	}
	return refused;
}

/** `POST /tokens` without a body takes the name and the password by HTTP Basic authentication. */
function isBasicLogin({ method, path, body }: ApiOperation): boolean {
	return method === 'POST' && body === undefined && logins.test(path) && !/refresh|out|\{/i.test(path);
}

function requestOf({ method, path, contentType, envelope, body }: ApiOperation, user: Fields): ApiRequest {
	if (body === undefined) {
		const credentials = btoa(`${user['username'] ?? user['email']}:${password}`);
		return { method, path, headers: { Authorization: `Basic ${credentials}` } };
	}
	return { method, path, contentType, body: enclose(pick(user, Object.keys(body.properties ?? {})), envelope) };
}

/** Values for the fields of a body. A user has one name, whatever the login calls it. */
function valuesOf(properties: Readonly<Record<string, Schema>>, user: Fields): Fields {
	const entries = Object.entries(properties).flatMap(([name, schema]) => {
		if (name in user) return [];
		if (isPassword(name)) return [[name, password]];
		// OAuth 2 calls it `username`, even if it is an email address.
		const known = /^(user_?name|login|user|identifier)$/i.test(name) ? (user['username'] ?? user['email']) : undefined;
		const recipe = recipeOf(schema, name);
		const value = known ?? (recipe && makeValue(recipe, userNumber));
		return value === undefined ? [] : [[name, value]];
	});
	return Object.fromEntries(entries) as Fields;
}

/** Objects that are created later use other numbers. */
const userNumber = 999;

function headersIn({ body, cookies = {} }: ApiResponse): Readonly<Record<string, string>> | undefined {
	const token = tokenIn(body);
	if (token !== undefined) return { Authorization: `Bearer ${token}` };
	return Object.keys(cookies).length === 0 ? undefined : { Cookie: cookieHeaderOf(cookies) };
}

export function cookieHeaderOf(cookies: Readonly<Record<string, string>>): string {
	return Object.entries(cookies)
		.map(([name, value]) => `${name}=${value}`)
		.join('; ');
}

/** Returns the first string whose field name suggests a token, including in nested objects. */
function tokenIn(value: JsonValue): string | undefined {
	if (!isFields(value)) return undefined;
	const found = Object.entries(value).find(([name, one]) => {
		return typeof one === 'string' && one.length > 15 && /token|jwt/i.test(name) && !/refresh|type/i.test(name);
	});
	return found === undefined
		? Object.values(value)
				.map(tokenIn)
				.find((token) => token !== undefined)
		: (found[1] as string);
}

/** Finds the requests that the credentials of a recorded user depend on. */

import {
	isCredentialField,
	isFields,
	type JsonValue,
	moveToEnvironment,
	secretNameFor,
} from '../../../../harness/model/index.ts';
import { outputsOf } from '../call.ts';
import type { RecordedSignIn, RequestCredentials, SignInStep } from '../description/recorded-sign-in.ts';
import { cookieHeaderOf, logins, password } from '../learn/sign-in.ts';
import { isPassword } from '../recipe.ts';
import type { RoutedRequest } from './routes.ts';
import { basicLoginIn, isPublicHeader, ownHeadersOf, type Secrets } from './secrets.ts';

const registrations = /regist|sign-?up|join|setup|(users?|accounts?)(\/\{[^}]*\})?\/?$/i;
const stepsMax = 12;

/**
 * Returns how the user with the most routes has signed in; undefined if no request has credentials. A secret that no recorded response
 * has supplied moves to the environment, except the password of a user that the recording registers.
 */
export function findSignIn(requests: readonly RoutedRequest[], secrets: Secrets): RecordedSignIn | undefined {
	const sample = typicalRequest(requests);
	if (sample === undefined) return undefined;
	const signIn = new SignIn(requests, secrets);
	const { headers = {}, basic } = signIn.credentialsOf(sample);
	const steps = signIn.steps();
	// The cookies of a browser may be older than the recording.
	const hasOnlyCookies = steps.length === 0 && Object.keys(headers).length === 0 && basic === undefined;
	const cookie = hasOnlyCookies ? { cookie: toVariable('cookie', cookieHeaderOf(requests[sample]!.cookies)) } : {};
	return { steps, headers: { ...signIn.renumbered(headers), ...cookie }, ...(basic && { basic }) };
}

/** The index of the first request with the credentials that most routes have. With cookies, it comes after a login if there is one. */
function typicalRequest(requests: readonly RoutedRequest[]): number | undefined {
	const login = requests.findIndex((one) => passwordsIn(one).length > 0 && Object.keys(one.setCookies).length > 0);
	const users = new Map<string, { readonly first: number; readonly routes: Set<string> }>();
	for (const [index, request] of requests.entries()) {
		const own = ownHeadersOf(request).filter(([name, value]) => !isPublicHeader(name, value));
		const credentials = own.filter(([name]) => isCredentialField(name) && !/[cx]srf/.test(name));
		const key =
			credentials.length > 0
				? JSON.stringify(credentials)
				: index > login
					? JSON.stringify([Object.keys(request.cookies), own.map(([name]) => name)])
					: '';
		if (key === '' || (key === '[[],[]]' && ownHeadersOf(request).length === 0)) continue;
		const user = users.get(key) ?? { first: index, routes: new Set() };
		// Only requests that change data have a CSRF token, and the others do not mind it.
		users.set(key, user).get(key)!.routes.add(`${request.method} ${request.route}`);
	}
	const score = ({ first, routes }: { first: number; routes: Set<string> }): number =>
		routes.size * (ownHeadersOf(requests[first]!).some(([name]) => /[cx]srf/.test(name)) ? requests.length : 1);
	return [...users.values()].sort((a, b) => score(b) - score(a))[0]?.first;
}

function passwordsIn({ body = null }: RoutedRequest): readonly string[] {
	return [...outputsOf({ response: body })].filter(([field]) => isPassword(field)).map(([, value]) => String(value));
}

function toVariable(name: string, value: string): string {
	return moveToEnvironment(secretNameFor(name), value);
}

/** Collects the steps. Until the end, a step is named by the index of its request. */
class SignIn {
	readonly #requests: readonly RoutedRequest[];
	readonly #secrets: Secrets;
	readonly #steps = new Map<number, SignInStep | undefined>();

	constructor(requests: readonly RoutedRequest[], secrets: Secrets) {
		this.#requests = requests;
		this.#secrets = secrets;
	}

	steps(): readonly SignInStep[] {
		return this.#order().map((index) => this.renumbered(this.#steps.get(index)!));
	}

	renumbered<T>(value: T): T {
		const order = this.#order();
		return JSON.parse(
			JSON.stringify(value).replace(/\{steps\.(\d+)\./g, (_, index) => `{steps.${order.indexOf(Number(index))}.`),
		);
	}

	#order(): readonly number[] {
		return [...this.#steps.keys()].sort((a, b) => a - b);
	}

	credentialsOf(index: number): RequestCredentials {
		const request = this.#requests[index]!;
		for (const [name, value] of Object.entries(request.cookies))
			this.#need(this.#requests.findIndex(({ setCookies }, i) => i < index && setCookies[name] === value));
		const login = basicLoginIn(request.headers['authorization']);
		const own = ownHeadersOf(request).filter(([name]) => name !== 'authorization' || login === undefined);
		const headers = own.map(([name, value]) => {
			const [, scheme = '', rest = ''] = /^((?:[A-Za-z]+ )?)(.*)$/s.exec(value) ?? [];
			return [name, isPublicHeader(name, value) ? value : scheme + this.#replace(name, rest, index)];
		});
		const [, user = '', secret = ''] = /^([^:]*):(.*)$/s.exec(login ?? '') ?? [];
		const basic =
			login && `${this.#text('user', user, index, user)}:${secret && this.#replace('password', secret, index, user)}`;
		return { ...(headers.length > 0 && { headers: Object.fromEntries(headers) }), ...(basic && { basic }) };
	}

	#need(index: number): void {
		if (index === -1 || this.#steps.has(index) || this.#steps.size >= stepsMax) return;
		this.#steps.set(index, undefined);
		const { method, path, segments, query, contentType, body } = this.#requests[index]!;
		const encoded = (name: string, value: string, plain: string): string => {
			const text = this.#text(name, value, index);
			return text === value ? plain : text;
		};
		const pairs = Object.entries(query).map(
			([name, value]) => `${name}=${encoded(name, String(value), encodeURIComponent(String(value)))}`,
		);
		const parts = path
			.split('/')
			.map((part, i) => (/^[a-z]*$/.test(part) ? part : encoded('path', segments[i]!, part)));
		this.#steps.set(index, {
			method,
			path: parts.join('/') + (pairs.length === 0 ? '' : `?${pairs.join('&')}`),
			...(body !== undefined && { contentType, body: this.#value('body', body, index) }),
			...this.credentialsOf(index),
		});
	}

	#value(name: string, value: JsonValue, index: number): JsonValue {
		if (Array.isArray(value)) return value.map((item) => this.#value(name, item, index));
		if (isFields(value))
			return Object.fromEntries(Object.entries(value).map(([field, one]) => [field, this.#value(field, one, index)]));
		const isSecret = typeof value === 'number' && isCredentialField(name);
		return typeof value === 'string' || isSecret ? this.#text(name, String(value), index) : value;
	}

	/** Returns a text as it is, unless it is a secret. */
	#text(name: string, value: string, index: number, user?: string): string {
		return value !== '' && (isCredentialField(name) || this.#secrets.has(value))
			? this.#replace(name, value, index, user)
			: value;
	}

	/** Returns what stands for a secret of the request with this index. */
	#replace(name: string, secret: string, index: number, user?: string): string {
		const earlier = this.#requests.slice(0, index);
		const registration = this.#registrationOf(secret, index, user);
		if (registration !== -1) {
			this.#need(registration);
			return isPassword(name) ? password : toVariable(name, secret);
		}
		const isSecret = (value: string | number): boolean => value === secret || encodeURIComponent(secret) === value;
		const cookie = Object.entries(this.#requests[index]!.cookies).find(([, value]) => isSecret(value))?.[0];
		if (cookie !== undefined && earlier.some(({ setCookies }) => cookie in setCookies)) return `{cookies.${cookie}}`;
		for (const [source, { response, location }] of earlier.entries()) {
			const field = [...outputsOf({ response, location })].find(([, value]) => isSecret(value))?.[0];
			if (field === undefined || isPassword(name)) continue;
			this.#need(source);
			if (this.#steps.has(source)) return `{steps.${source}.${field}}`;
		}
		return toVariable(name, secret);
	}

	/** Tests often give all their users one password, so the registration must also have the name that the login has. */
	#registrationOf(secret: string, index: number, user: string | undefined): number {
		const valuesOf = ({ body = null, segments }: RoutedRequest) => [
			...outputsOf({ response: body }).values(),
			segments.at(-1),
		];
		const names = user === undefined ? valuesOf(this.#requests[index]!).filter((value) => value !== secret) : [user];
		return this.#requests.findIndex((one, i) => {
			const isRegistration =
				registrations.test(one.route) && !logins.test(one.route) && passwordsIn(one).includes(secret);
			const isOther =
				i < index &&
				(user !== undefined ||
					!registrations.test(this.#requests[index]!.route) ||
					logins.test(this.#requests[index]!.route));
			return isRegistration && (i === index || (isOther && valuesOf(one).some((value) => names.includes(value))));
		});
	}
}

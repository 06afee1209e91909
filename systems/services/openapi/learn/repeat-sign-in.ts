import { expandSecrets, mapStrings } from '../../../../harness/model/index.ts';
import { type Outputs, outputsOf } from '../call.ts';
import type { RecordedSignIn, RequestCredentials } from '../description/recorded-sign-in.ts';
import { type ApiResponse, describe, type SendApiRequest } from '../requests.ts';
import { cookieHeaderOf, type Refused, type SignedIn } from './sign-in.ts';

/**
 * Sends the requests with which a recorded user has signed in. Only the last must succeed: a user can register only once. Throws a
 * `UsageError` if the variable of a secret is not set.
 */
export async function repeatSignIn(recorded: RecordedSignIn, send: SendApiRequest): Promise<SignedIn | Refused> {
	const outputs: Outputs[] = [];
	const cookies: Record<string, string> = {};
	const fill = (text: string, encode = (value: string): string => value): string =>
		text.replace(/\$\{\w+\}|\{steps\.(\d+)\.([^}]+)\}|\{cookies\.([^}]+)\}/g, (whole, step, field, cookie) => {
			if (whole.startsWith('$')) return encode(expandSecrets(whole));
			return encode(String(cookie === undefined ? (outputs[Number(step)]?.get(field) ?? '') : (cookies[cookie] ?? '')));
		});
	const headersOf = ({ headers = {}, basic }: RequestCredentials): SignedIn['headers'] => ({
		...Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, fill(value)])),
		...(basic !== undefined && { Authorization: `Basic ${Buffer.from(fill(basic)).toString('base64')}` }),
		...(Object.keys(cookies).length > 0 && { Cookie: cookieHeaderOf(cookies) }),
	});
	let last: { readonly operation: string; readonly answer: ApiResponse } | undefined;
	for (const step of recorded.steps) {
		const { method, path, contentType } = step;
		const body = step.body === undefined ? undefined : mapStrings(step.body, (text) => fill(text));
		const answer = await send({
			method,
			path: fill(path, encodeURIComponent),
			contentType,
			body,
			headers: headersOf(step),
		});
		outputs.push(outputsOf({ response: answer.body, location: answer.location }));
		Object.assign(cookies, answer.cookies);
		last = { operation: `${method} ${path.replace(/\?.*/, '')}`, answer };
	}
	// With Basic authentication, the last step is the registration.
	const isRefused = last !== undefined && !(Number(last.answer.status) < 400) && recorded.basic === undefined;
	const variables = [...new Set(JSON.stringify(recorded).match(/(?<=\$\{)\w+/g))];
	const advice = variables.length === 0 ? '' : `. Check the value of ${variables.join(', ')}`;
	if (isRefused) return { skipped: last!.operation, reason: `cannot sign in: ${describe(last!.answer)}${advice}` };
	return { operation: last?.operation ?? 'the recorded headers', headers: headersOf(recorded) };
}

import { UsageError } from '../../../harness/model/index.ts';
import { type Api, readDescription, withoutBasePath } from './description/read-description.ts';
import { isAbsent, isOk, type SendApiRequest } from './requests.ts';

const attemptsMax = 5;

/** Asks a service for its description, trying each path in turn. If it serves none, it returns `otherwise`, or rejects with a `UsageError`. */
export async function fetchDescription(
	places: readonly string[],
	send: SendApiRequest,
	sleep: (ms: number) => Promise<void>,
	otherwise?: Api,
): Promise<Api> {
	let reason = '';
	for (let attempt = 1; attempt <= attemptsMax; attempt++) {
		for (const [index, place] of places.entries()) {
			const answer = await send({ method: 'GET', path: place });
			const text = isOk(answer) ? textOf(answer.body) : '';
			// A script is not JSON, and the parser picks the format by file name.
			const name = place.replace(/\.js$/, '.json');
			if (places.length === 1 ? isNotHtml(text) : isDescription(text)) return readDescription(name, text);
			if (index === 0) reason = isOk(answer) ? 'something else' : `status ${answer.status}`;
			if (typeof answer.status !== 'number') break;
			if (otherwise !== undefined && index === places.length - 1) return otherwise;
		}
		await sleep(1000);
	}
	const others = places.length === 1 ? '' : ` or ${places.length - 1} other common paths`;
	throw new UsageError(
		`Expected the service to serve its OpenAPI description at \`${places[0]}\`${others}, got ${reason}. \`--openapi\` names another path or a file, as does the label \`faultline.openapi\` in a Compose file. Without a description, \`--learn-from\` learns the requests from your tests, or \`--client\` sends them: docs/test-your-service.md`,
	);
}

/** A description may name the base path of a public server, while the service itself answers at its root. */
export async function atServedBase(api: Api, send: SendApiRequest): Promise<Api> {
	const probe = api.operations.find(({ method, path }) => method === 'GET' && !path.includes('{'));
	if (api.basePath === '' || probe === undefined) return api;
	if (!isAbsent(await send({ method: 'GET', path: probe.path }))) return api;
	const atRoot = await send({ method: 'GET', path: probe.path.slice(api.basePath.length) });
	return isAbsent(atRoot) ? api : withoutBasePath(api);
}

/** Many servers answer any path with an HTML page. */
function isNotHtml(text: string): boolean {
	return /^\s*[^<\s]/.test(text);
}

/** Some servers answer any path with unrelated content. */
function isDescription(text: string): boolean {
	return isNotHtml(text) && /["']?(openapi|swagger)["']?\s*:/.test(text);
}

/** Returns the body, or the description embedded in it if it is the swagger-ui-express script. */
function textOf(body: unknown): string {
	if (typeof body !== 'string') return JSON.stringify(body);
	return /"swaggerDoc": (\{\n.*?\n {2}\}),?\n/s.exec(body)?.[1] ?? body;
}

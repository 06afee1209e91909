import { UsageError } from '../../../harness/model/index.ts';
import { type Api, readDescription, withoutBasePath } from './description/read-description.ts';
import { isAbsent, isOk, type SendApiRequest } from './requests.ts';
import { plainReadsOf } from './unreachable-api.ts';

const attemptsMax = 5;

/** A description, and the path at which the service serves it. */
export interface ServedApi {
	readonly api: Api;
	readonly place: string;
}

/** Asks a service for its description, trying each path in turn. If it serves none, it returns `otherwise`, or rejects with a `UsageError`. */
export async function fetchDescription(
	places: readonly string[],
	send: SendApiRequest,
	sleep: (ms: number) => Promise<void>,
	otherwise?: ServedApi,
): Promise<ServedApi> {
	let reason = '';
	for (let attempt = 1; attempt <= attemptsMax; attempt++) {
		for (const [index, place] of places.entries()) {
			const answer = await send({ method: 'GET', path: place });
			const text = isOk(answer) ? textOf(answer.body) : '';
			if (places.length === 1 ? isNotHtml(text) : isDescription(text)) return read(place, text);
			if (index === 0) reason = isOk(answer) ? 'something else' : `status ${answer.status}`;
			if (typeof answer.status !== 'number') break;
			if (otherwise !== undefined && index === places.length - 1) return otherwise;
		}
		const mounted = places.length > 1 ? await findBelowRedirect(places, send) : undefined;
		if (mounted !== undefined) return mounted;
		await sleep(1000);
	}
	const others = places.length === 1 ? '' : ` or ${places.length - 1} other common paths`;
	throw new UsageError(
		`Expected the service to serve its OpenAPI description at \`${places[0]}\`${others}, got ${reason}. \`--openapi\` names another path or a file, as does the label \`faultline.openapi\` in a Compose file. Without a description, \`--learn-from\` learns the requests from your tests, or \`--client\` sends them: docs/test-your-service.md`,
	);
}

/** A service whose root redirects to `/v1/` has its description there too. */
async function findBelowRedirect(places: readonly string[], send: SendApiRequest): Promise<ServedApi | undefined> {
	const { location = '' } = await send({ method: 'GET', path: '/' });
	const base = URL.parse(location, 'http://service')?.pathname.replace(/\/$/, '');
	if (!base) return undefined;
	for (const place of places.map((one) => base + one)) {
		const answer = await send({ method: 'GET', path: place });
		if (isOk(answer) && isDescription(textOf(answer.body))) return read(place, textOf(answer.body));
	}
	return undefined;
}

/** A script is not JSON, and the parser picks the format by file name. */
async function read(place: string, text: string): Promise<ServedApi> {
	return { api: await readDescription(place.replace(/\.js$/, '.json'), text), place };
}

/** A description at another of these places that has another base path. An application may serve one for each of its mounts. */
export async function findOtherDescription(
	{ api, place: used }: ServedApi,
	places: readonly string[],
	send: SendApiRequest,
): Promise<ServedApi | undefined> {
	for (const place of places.filter((one) => one !== used)) {
		const answer = await send({ method: 'GET', path: place });
		const text = isOk(answer) ? textOf(answer.body) : '';
		const other = isDescription(text) ? await read(place, text).catch(() => undefined) : undefined;
		if (other !== undefined && other.api.basePath !== api.basePath) return other;
	}
	return undefined;
}

/** Takes another served description if the service has its paths, and not those of the first one. */
export async function withExistingPaths(
	first: ServedApi,
	places: readonly string[],
	send: SendApiRequest,
): Promise<ServedApi> {
	const isMissing = async ({ api }: ServedApi): Promise<boolean> => {
		const [probe] = plainReadsOf(api);
		return probe !== undefined && isAbsent(await send({ method: 'GET', path: probe.path }));
	};
	const other =
		places.length > 1 && (await isMissing(first)) ? await findOtherDescription(first, places, send) : undefined;
	return other === undefined || (await isMissing(other)) ? first : other;
}

/** A description may name the base path of a public server, while the service itself answers at its root. */
export async function atServedBase(api: Api, send: SendApiRequest): Promise<Api> {
	const [probe] = plainReadsOf(api);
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

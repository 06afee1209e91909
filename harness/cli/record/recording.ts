import type { HttpExchange } from '../../model/index.ts';
import { routeOf } from '../../wire/route.ts';

/** The longest body that is kept, in bytes. */
export const bodyBytesMax: number = 256 * 1024;

const exchangesMax = 5000;
const charactersMax = 20_000_000;
const exchangesOfRouteMax = 50;
const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];
const assetTypes = /^(image|font|audio|video)\/|css|javascript|wasm/;
const assetPaths = /\.(css|m?js|map|png|jpe?g|gif|svg|ico|webp|woff2?|ttf)(\?|$)/;

/** The exchanges with one service, in bounded memory. It keeps the first ones of each route, and no scripts, styles or images. */
export class TrafficRecording {
	readonly exchanges: HttpExchange[] = [];
	/** The number of requests, also of those that were not kept. */
	count = 0;
	/** Whether a new route was dropped for lack of room. */
	isFull = false;
	readonly #routes = new Map<string, number>();
	#characters = 0;

	add(exchange: HttpExchange): void {
		const { method, target, status, responseHeaders } = exchange;
		this.count++;
		const isAsset =
			method === 'GET' && (assetTypes.test(responseHeaders['content-type'] ?? '') || assetPaths.test(target));
		if (isAsset || !methods.includes(method) || status < 200) return;
		const route = `${routeOf(method, target)} ${status < 400}`;
		const earlier = this.#routes.get(route) ?? 0;
		// Repetitions get half of the room, so that a late route still has some.
		const share = earlier === 0 ? 1 : 0.5;
		if (this.exchanges.length >= exchangesMax * share || this.#characters >= charactersMax * share) {
			this.isFull ||= earlier === 0;
			return;
		}
		if (earlier >= exchangesOfRouteMax) return;
		this.#routes.set(route, earlier + 1);
		this.#characters += JSON.stringify(exchange).length;
		this.exchanges.push(exchange);
	}

	get routeCount(): number {
		return this.#routes.size;
	}
}

/** Names in lower case. Repeated cookies are joined as `HttpExchange` says. */
export function headersOf(
	pairs: readonly (readonly [name: string, value: string])[],
): Readonly<Record<string, string>> {
	const headers = new Map<string, string>();
	for (const [given, value] of pairs) {
		const name = given.toLowerCase();
		const separator = { cookie: '; ', 'set-cookie': '\n' }[name];
		headers.set(
			name,
			headers.has(name) && typeof separator === 'string' ? headers.get(name) + separator + value : value,
		);
	}
	return Object.fromEntries(headers);
}

// What rate limiters, caches and proxies in front of a service do.
import { reply } from '../core/api.mjs';
import { durableTables } from '../core/journal.mjs';
import { count, oneOf, text } from '../core/openapi.mjs';
import { resource } from '../core/resource.mjs';

const unavailable = reply(503, { error: 'try again' });
const tickets = { fields: { name: text, status: oneOf('open', 'closed') } };

export default [
	{
		name: 'rate-limit',
		sentence: 'The service accepts 100 requests in each second, and answers the others with 429 and Retry-After.',
		setup(api) {
			let second = 0;
			let used = 0;
			api.use(
				(_request, next) => {
					const now = Math.floor(performance.now() / 1000);
					used = now === second ? used + 1 : 1;
					second = now;
					return used <= 100 ? next() : reply(429, { error: 'too many requests' }, { 'Retry-After': '1' });
				},
				[429],
			);
			resource(api, '/things');
		},
	},
	{
		name: 'cached-reads',
		sentence: 'A GET may return a response that is up to 2 seconds old, as its headers Cache-Control and Age say.',
		setup(api) {
			const cache = new Map();
			const cached = {
				description: 'The response is cached for up to 2 seconds.',
				headers: { 'Cache-Control': { ...text, example: 'max-age=2' }, Age: count },
				handle(request, standard) {
					const now = performance.now();
					if (!cache.has(request.url) || now - cache.get(request.url).time >= 2000)
						cache.set(request.url, { time: now, body: standard(request).body });
					const { time, body } = cache.get(request.url);
					return reply(200, body, { 'Cache-Control': 'max-age=2', Age: Math.floor((now - time) / 1000) });
				},
			};
			resource(api, '/things', { list: cached, read: cached });
		},
	},
	{
		name: 'one-503',
		sentence: 'Objects never change, and the 50th POST gets 503 and has no effect.',
		setup(api) {
			let posts = 0;
			resource(api, '/things', {
				...tickets,
				operations: ['create', 'read'],
				create: { handle: (request, standard) => (++posts === 50 ? unavailable : standard(request)) },
			});
		},
	},
	{
		name: '503-before-effect',
		sentence: 'One request in 20, at random, gets 503 and has no effect.',
		setup(api) {
			api.use((_request, next) => (Math.random() < 0.05 ? unavailable : next()), [503]);
			resource(api, '/tickets', tickets);
		},
	},
	{
		name: '503-after-effect',
		hasFiles: true,
		sentence: 'One request in 20, at random, gets 503 although it has taken effect and is durable.',
		setup(api) {
			api.use(
				async (_request, next) => {
					const response = await next();
					return Math.random() < 0.05 ? unavailable : response;
				},
				[503],
			);
			resource(api, '/tickets', { ...tickets, table: durableTables(api, ['tickets']).tickets });
		},
	},
];

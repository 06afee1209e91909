import { type History, isFields, type JsonValue, learn } from '../../../harness/model/index.ts';
import { routeOf } from '../../../harness/wire/route.ts';

/** Returns the route of a request that starts with a method and a path: `POST /orders/{id}`. */
export type Router = (request: string) => string;

/** The paths that a test of an API has learned also reveal identifiers without digits, such as names. */
export function routerOf(history: History): Router {
	const lessons = [...history.operations()].filter(({ f }) => f === learn).map(({ output }) => output);
	const templates = [...new Set(lessons.flatMap(templatesIn))].map((template) => template.split('{}'));
	return (request) => {
		const [method = '', target = ''] = request.split(' ', 2);
		const path = target.replace(/\?.*/, '');
		for (const [before = '', after = ''] of templates) {
			const id =
				path.startsWith(before) && path.endsWith(after) ? path.slice(before.length, path.length - after.length) : '';
			if (id !== '' && !id.includes('/')) return routeOf(method, `${before}{id}${after}`);
		}
		return routeOf(method, path);
	};
}

function templatesIn(value: JsonValue): readonly string[] {
	if (typeof value === 'string') return /^\/[^{]*\{\}[^{]*$/.test(value) ? [value] : [];
	return isFields(value) ? Object.values(value).flatMap(templatesIn) : [];
}

import { expect, it } from 'vitest';
import { servedPaths } from './description/served-paths.ts';
import type { ApiResponse } from './requests.ts';
import { fetchDescription } from './served-description.ts';

it('finds a description below the path to which the root redirects', async () => {
	const answers: Record<string, ApiResponse> = {
		'/': { status: 307, body: null, location: 'http://n1:8888/v7/' },
		'/v7/__api__': { status: 200, body: { openapi: '3.0.0', paths: { '/items': { get: {} } } } },
	};
	const served = await fetchDescription(
		servedPaths,
		async ({ path }) => answers[path] ?? { status: 404, body: null },
		async () => {},
	);
	expect(served.place).toBe('/v7/__api__');
});

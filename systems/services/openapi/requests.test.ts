import { expect, it } from 'vitest';
import { requestsOf } from './requests.ts';

it.each([
	['/accounts/login/?next=/notes', 401],
	['/notes/?next=/login', 302],
])('takes a redirect to %s for status %d', async (location, status) => {
	const http = async () => ({ status: 302, headers: { location }, text: '', json: () => null });
	const send = requestsOf(
		{ home: 'n1', http },
		() => ({}),
		() => [],
	);
	expect(await send({ method: 'GET', path: '/notes' })).toMatchObject({ status });
});

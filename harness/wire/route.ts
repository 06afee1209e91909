/**
 * The request without its identifiers: `POST /orders/{id}` for `POST /orders/17?force=1`. A segment of the path counts as an
 * identifier if it has a digit or an escape, unless it is a version such as `v1`.
 */
export function routeOf(method: string, target: string): string {
	const segments = target.replace(/[?#].*/, '').split('/');
	return `${method} ${segments.map((segment) => (isIdentifier(segment) ? '{id}' : segment)).join('/')}`;
}

function isIdentifier(segment: string): boolean {
	return /[\d%*…]|^[a-f]{8,}$/.test(segment) && !/^(v\d+((alpha|beta)\d*)?|oauth2|s3)$/.test(segment);
}

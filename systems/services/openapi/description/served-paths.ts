/** Where frameworks serve the description: FastAPI, Spring, ASP.NET, NestJS, Flask, swag for Go, Quarkus, Django and others. */
export const servedPaths: readonly string[] = [
	'/openapi.json',
	'/v3/api-docs',
	'/swagger.json',
	'/swagger/v1/swagger.json',
	'/swagger/doc.json',
	'/api-json',
	'/api-docs',
	'/docs-json',
	'/q/openapi',
	'/api/openapi.json',
	'/api/schema/',
	'/openapi.yaml',
	'/openapi',
	'/docs/openapi.json',
	'/docs/json',
	'/documentation/json',
	'/api/v1/openapi.json',
	'/api/v3/openapi.json',
	'/v2/api-docs',
	'/apispec.json',
	'/apispec_1.json',
	// swagger-ui-express serves it only as a part of this script.
	...['/api-docs', '/docs', '/api/docs', '/swagger', '/v1/docs'].map((page) => `${page}/swagger-ui-init.js`),
];

/** Where they serve it below a prefix such as `/v1`. Cornice has a path of its own there. */
export const prefixedPaths: readonly string[] = [...servedPaths, '/__api__'];

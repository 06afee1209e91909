import * as z from 'zod';
import { mayHaveOptionsInName, type ServerOptions } from '../../../model/index.ts';

const common = { port: z.int().min(1).max(65_535), with: z.string().optional() };

/** The schema of `TestOptions.server` in files. */
export const serverSchema: z.ZodType<ServerOptions | null> = z
	.union([
		z.strictObject({ ...common, client: z.string() }),
		z.strictObject({ ...common, openapi: z.string(), hints: z.string().optional(), learnFrom: z.string().optional() }),
	])
	.nullable();

/** A refinement for stored options. Without it, a server of the older format would run as a Maelstrom program. */
export function refuseOptionsInName(
	{ system, server }: { readonly system: string; readonly server?: unknown },
	context: z.RefinementCtx,
): void {
	if (server !== undefined || !mayHaveOptionsInName(system)) return;
	context.addIssue({
		code: 'custom',
		path: ['system'],
		message:
			'This is an older format, with the options of a server at the end of its command. Move them to a field next to `system`: ' +
			'"server": { "port": 8080, "client": "client.ts" } or "server": { "port": 8080, "openapi": "served", "hints": "durable" }',
	});
}

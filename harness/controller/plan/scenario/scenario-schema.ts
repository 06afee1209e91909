import * as z from 'zod';
import type { RunOption } from '../../../model/index.ts';
import { faultSchema, linkSchema, nodeSchema } from './fault-schema.ts';

const time = z.number().nonnegative();
const json: z.ZodType<unknown> = z.json();
const digits = z.string().regex(/^\d+$/, 'expected decimal digits');

const invocation = { f: z.string().min(1), key: json.optional(), value: json };

const operation = z.strictObject({
	atMs: time,
	client: z.number().int().nonnegative(),
	...invocation,
	creates: z.string().optional(),
});

/** The schema of `Scenario` in files. */
export const scenarioSchema: z.ZodType<unknown> = z.strictObject({
	preparation: z.array(z.strictObject(invocation)).optional(),
	operations: z.array(operation),
	finalOperations: z.array(operation),
	faults: z.array(
		z.strictObject({
			atMs: time,
			untilMs: time.optional(),
			fault: faultSchema,
			leader: nodeSchema.optional(),
			beforeStart: z.strictObject({ forMs: time }).optional(),
		}),
	),
	endMs: time,
	giveUpMs: time.optional(),
});

/** The schema of `Delays` in files. */
export const delaysSchema: z.ZodType<unknown> = z.discriminatedUnion('kind', [
	z.strictObject({ kind: z.literal('drawn'), meanMs: z.number().positive(), untilMs: time.optional() }),
	z.strictObject({ kind: z.literal(['priorities', 'adversary']), untilMs: time.optional() }),
	z.strictObject({ kind: z.literal('constant'), ms: z.number().positive(), except: z.array(linkSchema).optional() }),
]);

/** The schema of a list of `SeedBranch` in files. */
export const branchesSchema: z.ZodType<unknown> = z.array(z.strictObject({ atMs: time, seed: digits }));

/** The form of an option's value in a file. */
export function schemaOf(option: RunOption): z.ZodType {
	if ('default' in option) return z.number();
	if (option.type === 'choice') return z.enum(option.choices.slice(1)).optional();
	if (option.type === 'values') return z.record(z.string(), z.json()).optional();
	if (option.type === 'count') return z.number().int().positive().optional();
	if (option.type === 'names') return z.array(z.string()).optional();
	return (option.type === 'share' || option.type === 'duration' ? z.number() : z.string()).optional();
}

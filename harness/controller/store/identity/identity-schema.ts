import * as z from 'zod';
import type { FolderHashes, ProgramIdentity } from '../../../model/index.ts';

const hashes = z.record(z.string(), z.string());

/** The schema of `ProgramIdentity` in files. */
export const folderHashesSchema: z.ZodType<FolderHashes> = z.record(z.string(), hashes);

export const identitySchema: z.ZodType<ProgramIdentity> = z.strictObject({
	program: hashes,
	definition: hashes,
	computer: folderHashesSchema.optional(),
	installations: z.record(z.string(), z.string()).optional(),
	processor: z.strictObject({ model: z.string(), features: z.array(z.string()) }).optional(),
}) as z.ZodType<ProgramIdentity>;

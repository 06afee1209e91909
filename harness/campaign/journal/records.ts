import * as z from 'zod';
import { folderHashesSchema, identitySchema } from '../../controller/store/identity/identity-schema.ts';
import {
	type CampaignHeader,
	type CampaignRun,
	type FaultPointReport,
	type FolderHashes,
	runtimeNames,
} from '../../model/index.ts';
import { currentJournalLine } from '../../model/run/former-names.ts';
import { runOptionsSchema } from '../shrink/repro/finding-record.ts';

/**
 * The lines of a campaign's journal (`journal.jsonl`) and of a blob: a header, a line for each result, and a
 * last line at the end of the campaign. An interrupted campaign lacks the last line. A later result of a run replaces the earlier one.
 */
export type CampaignLine =
	| { readonly type: 'campaign'; readonly header: CampaignHeader; readonly controller: Controller }
	| { readonly type: 'run'; readonly run: CampaignRun; readonly elapsedMs: number }
	| { readonly type: 'faultPoints'; readonly report: FaultPointReport; readonly elapsedMs: number }
	/** All host files that a program is known to use so far. */
	| { readonly type: 'files'; readonly program: string; readonly files: FolderHashes }
	| { readonly type: 'end'; readonly millis: number; readonly withdrawn?: readonly string[] };

/** The process that writes a journal. Another campaign must not resume it while this process is alive. */
export interface Controller {
	/** The host and PID namespace of the process id. */
	readonly space: string;
	readonly pid: number;
	readonly startedAt: string;
}

export const formatVersion = 1;

const faultPoint = z.object({ phase: z.string(), call: z.string(), target: z.string() });
const fault = z.object({
	node: z.string(),
	at: faultPoint.extend({ occurrence: z.int().positive() }),
	effect: z.string(),
});
const strings = z.array(z.string());

const planned = z.object({
	options: runOptionsSchema,
	project: z.string().nullable(),
	mix: z.string(),
	fault: fault.optional(),
});

const share = z.number().min(0).max(1);

const header = z.object({
	format: z.literal(formatVersion),
	plan: z.string(),
	builds: z.record(z.string(), identitySchema).optional(),
	versions: z.object({ faultline: z.string(), node: z.string() }),
	shard: z.object({ index: z.int().positive(), of: z.int().positive() }).nullable(),
	thresholds: z.object({
		unknownShareMax: share,
		errorShareMax: share,
		runsMin: z.number(),
		okShareMin: share,
		reachedShareMin: share.optional(),
	}),
	only: z.array(planned).nullable(),
});

const run = planned.extend({
	system: z.string(),
	workload: z.string(),
	nemeses: z.array(z.string()),
	mutant: z.string().nullable(),
	runtime: z.enum(runtimeNames),
	seed: z.string(),
	result: z.enum(['valid', 'invalid', 'unknown', 'error']),
	nondeterministic: z.literal(true).optional(),
	reason: z.string().nullable(),
	operations: z.object({ ok: z.number(), fail: z.number(), info: z.number() }),
	millis: z.number(),
	cpuMs: z.number().optional(),
	triedFaults: strings.optional(),
	foundFaultPoints: strings.optional(),
	traceHash: z.string().nullable(),
	anomalies: z.array(
		z.object({ checker: z.string(), type: z.string(), kind: z.string().optional(), message: z.string() }),
	),
	assertions: z.record(z.string(), z.boolean()).optional(),
	directory: z.string().nullable(),
	replay: z.string(),
	text: z.string().nullable(),
});

const faultPointReport = planned.pick({ options: true, project: true }).extend({
	index: z.int().nonnegative(),
	mode: z.enum(['default', 'on', 'all']),
	isLast: z.boolean(),
	faultPoints: z.array(faultPoint.extend({ stack: strings, effects: strings, tried: strings })),
	states: strings,
	runs: z.number(),
	failures: z.array(
		z.object({ options: runOptionsSchema, fault: fault.optional(), type: z.string(), others: strings }),
	),
	undecided: z.array(z.object({ reason: z.string(), replay: z.string() })),
	obstacle: z.string().optional(),
});

const line = z.discriminatedUnion('type', [
	z.object({
		type: z.literal('campaign'),
		header,
		controller: z.object({ space: z.string(), pid: z.number(), startedAt: z.string() }),
	}),
	z.object({ type: z.literal('run'), run, elapsedMs: z.number() }),
	z.object({ type: z.literal('faultPoints'), report: faultPointReport, elapsedMs: z.number() }),
	z.object({ type: z.literal('files'), program: z.string(), files: folderHashesSchema }),
	z.object({ type: z.literal('end'), millis: z.number(), withdrawn: strings.optional() }),
]);

/** Parses and checks a line. Throws an `Error` with the reason. */
export function parseLine(text: string): CampaignLine {
	const value = currentJournalLine(JSON.parse(text));
	const parsed = line.safeParse(value);
	// Returns the original value, because the order of its keys is part of the run's identity.
	if (parsed.success) return value as CampaignLine;
	throw new Error(z.prettifyError(parsed.error).replaceAll('\n', ' '));
}

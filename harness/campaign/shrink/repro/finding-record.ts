import * as z from 'zod';
import { refuseOptionsInName, serverSchema } from '../../../controller/plan/scenario/server-schema.ts';
import {
	type Confirmation,
	eventTypes,
	type HistoryEvent,
	runtimeNames,
	type TestOptions,
} from '../../../model/index.ts';
import { withCurrentNames } from '../../../model/run/former-names.ts';
import type { ReproductionRate } from '../trials/reproduction-rate.ts';

/**
 * `new`: first seen in the last campaign that could show it. `known`: seen before. `fixed`: absent from enough runs. `back`:
 * regressed after it was fixed.
 */
export type FindingState = 'new' | 'known' | 'fixed' | 'back';

/** The tracking metadata of a finding. It is stored in the finding's `repro.json`. */
export interface FindingRecord {
	/** `my-queue-lost-element-3fa2b1c0`: also the name of the file. */
	readonly id: string;
	readonly state: FindingState;
	/** A more precise type of the anomaly, if proven: `stale-read`. */
	readonly kind?: string;
	/** What the smallest run needs to fail, without times, seeds and names. */
	readonly shape: readonly string[];
	/** The kinds of anomalies that all its runs have shown: `bank:wrong-total`. */
	readonly symptoms?: readonly string[];
	/** The conclusions of the diagnosis of the recorded run. Absent if it has none. */
	readonly diagnosis?: FindingDiagnosis;
	readonly first: Sighting;
	readonly last: Sighting;
	/** How many runs of its test showed it, until it was last seen. */
	readonly rate: ReproductionRate;
	/** The number of runs since then. None of them showed it. */
	readonly cleanRuns: number;
	/** Identifies the runs that were counted last. The same runs must not be counted twice. */
	readonly counted: string;
	readonly test: FindingTest;
	/** Variants of the recorded run that fail too. Absent outside the simulation. */
	readonly variants?: readonly RunVariant[];
	/** A short history that the checker rejects, used to detect a weakened check. */
	readonly evidence?: readonly Omit<HistoryEvent, 'index'>[];
	/** The invariant that it violates, used to detect its removal. */
	readonly invariant?: string;
}

export interface FindingDiagnosis {
	/** The first wrong answer. */
	readonly headline: string;
	/** The mistake, and its code if that is known: `state.tmp was renamed without an fsync.`, `save (store.py:33)`. */
	readonly likelyCause?: { readonly text: string; readonly code?: string };
	readonly confirmation?: Omit<Confirmation, 'folder'>;
}

/** A recorded run with another seed, and with its times multiplied by `stretch`. */
export interface RunVariant {
	readonly seed: string;
	readonly stretch: number;
}

export interface Sighting {
	/** ISO 8601. */
	readonly at: string;
	readonly seed: string;
	/** Absent outside a git repository. */
	readonly commit?: string;
	/** Set if there were uncommitted changes. */
	readonly dirty?: true;
}

/** The test that found it, with the options of one of its runs. */
export interface FindingTest {
	/** The mix of nemeses as requested: `swarm`, `none`, `partition,crash`. */
	readonly mix: string;
	readonly options: TestOptions;
}

const share = z.strictObject({ shown: z.int().nonnegative(), runs: z.int().nonnegative() });

const sighting = z.strictObject({
	at: z.string(),
	seed: z.string().regex(/^\d+$/),
	commit: z
		.string()
		.regex(/^[0-9a-f]{40,64}$/)
		.optional(),
	dirty: z.literal(true).optional(),
});

const diagnosis = z.strictObject({
	headline: z.string(),
	likelyCause: z.strictObject({ text: z.string(), code: z.string().optional() }).optional(),
	confirmation: z
		.strictObject({ result: z.enum(['confirmed', 'partly-confirmed', 'not-confirmed', 'not-tried']), text: z.string() })
		.optional(),
});

const event = z.looseObject({ time: z.number(), process: z.number(), type: z.enum(eventTypes), f: z.string() });

/** The options of a run that the files of campaigns and findings rely on. */
export const runOptionsSchema: z.ZodType<unknown> = z
	.looseObject({
		system: z.string(),
		server: serverSchema.optional(),
		workload: z.string(),
		runtime: z.enum(runtimeNames),
		nemeses: z.array(z.string()),
		mutant: z.string().nullable(),
		seed: z.string(),
	})
	.superRefine(refuseOptionsInName);

/** The schema of `FindingRecord` in files. */
export const findingSchema: z.ZodType<unknown> = z.strictObject({
	id: z.string().regex(/^[\w.-]+$/),
	state: z.enum(['new', 'known', 'fixed', 'back']),
	kind: z.string().optional(),
	shape: z.array(z.string()),
	symptoms: z.array(z.string()).optional(),
	diagnosis: diagnosis.optional(),
	first: sighting,
	last: sighting,
	rate: share,
	cleanRuns: z.int().nonnegative(),
	counted: z.string(),
	test: z.preprocess(withCurrentNames, z.strictObject({ mix: z.string(), options: runOptionsSchema })),
	variants: z.array(z.strictObject({ seed: z.string().regex(/^\d+$/), stretch: z.number().positive() })).optional(),
	// Findings that an earlier build wrote have this field. Nothing reads it.
	planted: z.unknown().optional(),
	evidence: z.array(event).optional(),
	invariant: z.string().optional(),
});

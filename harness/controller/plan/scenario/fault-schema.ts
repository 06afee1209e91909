import * as z from 'zod';
import {
	faultPointCalls,
	faultPointPhases,
	injectedErrors,
	powerOutcomes,
	type TriggerVerb,
	triggerCalls,
} from '../../../model/fault/fault-point.ts';
import { type Fault, type FaultKind, httpErrorStatuses, type Link } from '../../../model/index.ts';

/** The schema of `NodeId` in files: `n1`, or the name of a service. Whether the cluster has this node depends on the run. */
export const nodeSchema: z.ZodType<string> = z.string().regex(/^\w[\w.-]*$/, 'expected the name of a node');

/** The schema of `Link` in files. */
export const linkSchema: z.ZodType<Link> = z.strictObject({ from: nodeSchema, to: nodeSchema });

const time = z.number().nonnegative();
const probability = z.number().min(0).max(1);
const nodes = z.array(nodeSchema).min(1);
const links = z.array(linkSchema).min(1);

const distribution = z.discriminatedUnion('kind', [
	z.strictObject({ kind: z.literal('constant'), ms: time }),
	z.strictObject({ kind: z.literal('uniform'), minMs: time, maxMs: time }),
	z.strictObject({ kind: z.literal('exponential'), minMs: time, meanMs: time }),
	z.strictObject({ kind: z.literal('long-tail'), minMs: time, maxMs: time }),
]);

const at = z.strictObject({
	phase: z.enum(faultPointPhases),
	call: z.enum(faultPointCalls),
	target: z.string(),
	occurrence: z.number().int().positive(),
	matching: z
		.strictObject({ verb: z.enum(Object.keys(triggerCalls) as TriggerVerb[]), pattern: z.string() })
		.exactOptional(),
});

const onRequests = { nodes, probability, at: at.exactOptional() };

/** The fields of each kind of fault. The compiler checks that no kind is missing. */
const fields = {
	cut: { links, rejects: z.literal(true).exactOptional() },
	loss: { links, probability },
	duplicate: { links, probability },
	delay: { links, delay: distribution },
	reorder: { links, probability, holdMs: time },
	bandwidth: { links, bytesPerSecond: z.number().positive() },
	'connection-reset': onRequests,
	'connection-lost-answer': onRequests,
	'connection-half-open': onRequests,
	'connection-late-answer': onRequests,
	'connection-split': onRequests,
	'connection-late-request': onRequests,
	'connection-truncated-request': onRequests,
	'connection-truncated-answer': onRequests,
	'connection-outage': onRequests,
	'dns-error': onRequests,
	'dns-slow': onRequests,
	'connection-http-error': { ...onRequests, status: z.literal(httpErrorStatuses) },
	crash: {
		nodes,
		unsynced: z.enum(['lost', 'torn']).exactOptional(),
		outcome: z.enum(powerOutcomes).exactOptional(),
		at: at.exactOptional(),
		leavesQuorum: z.literal(true).exactOptional(),
		samePids: z.literal(true).exactOptional(),
	},
	'crash-loop': { nodes, downMs: time, up: distribution },
	stop: { nodes, build: z.enum(['old', 'new']).exactOptional() },
	'new-address': { nodes },
	pause: { nodes, freezesMachine: z.literal(true).exactOptional(), underLoad: z.literal(true).exactOptional() },
	'syscall-slow': { nodes, at },
	'clock-step': { nodes, offsetMs: z.number(), stays: z.literal(true).exactOptional() },
	'clock-skew': { nodes, offsetsMs: z.array(z.number()) },
	'clock-drift': { nodes, rate: z.number().positive() },
	'clock-strobe': { nodes, offsetMs: z.number(), periodMs: z.number().positive() },
	'disk-slow': { nodes, delay: distribution },
	'disk-full': { nodes },
	'disk-write-error': { nodes, probability },
	'disk-read-error': { nodes },
	'disk-bit-flip': { nodes, bits: z.number().int().positive() },
	'disk-truncate': { nodes, records: z.number().int().positive() },
	'disk-wipe': { nodes },
	'disk-lost-sync': { nodes },
	'syscall-error': { nodes, error: z.enum(injectedErrors), at },
	traitor: {
		nodes,
		conduct: z.enum(['silent', 'lie', 'contradict', 'replay', 'delay']),
		peers: z.array(nodeSchema),
		share: probability,
	},
	twins: { nodes, peers: z.array(nodeSchema) },
	'member-remove': { nodes },
	'member-replace': { nodes },
	action: { interruptsService: z.literal(true).exactOptional(), name: z.string(), nodes: nodes.max(1) },
	burst: { factor: z.number().positive() },
	'client-slow': { share: probability, delay: distribution },
	'client-crash': { share: probability },
} as const satisfies { readonly [K in FaultKind]: Record<keyof Omit<Extract<Fault, { kind: K }>, 'kind'>, z.ZodType> };

const [first, ...others] = Object.entries(fields).map(([kind, shape]) =>
	z.strictObject({ kind: z.literal(kind), ...shape }),
);

/** The schema of `Fault` in files. */
export const faultSchema: z.ZodType<unknown> = z
	.discriminatedUnion('kind', [first!, ...others])
	.refine(everyNodeHasItsOffset, { path: ['offsetsMs'], message: 'expected one offset for each node' });

function everyNodeHasItsOffset(fault: unknown): boolean {
	const { kind, nodes, offsetsMs } = fault as Extract<Fault, { readonly kind: 'clock-skew' }>;
	return kind !== 'clock-skew' || nodes.length === offsetsMs.length;
}

import * as z from 'zod';
import type { Anomaly, JsonValue, Verdict } from '../../model/index.ts';

const index = z.number().int().nonnegative();

const evidence = {
	witness: z.object({
		key: z.json(),
		model: z.string(),
		window: z.tuple([index, index]),
		failing: index,
		failingText: z.string(),
		before: z.array(z.object({ state: z.string(), applied: z.array(index) })),
		states: z.array(z.string()),
		finalPaths: z.array(
			z.object({
				from: z.string(),
				order: z.array(z.object({ operation: index, text: z.string(), state: z.string() })),
				stuck: index,
				alsoStuck: z.array(index),
			}),
		),
		minimized: z.boolean(),
	}),
	cycle: z
		.array(z.object({ from: index, to: index, type: z.string(), key: z.json().optional(), because: z.string() }))
		.min(2),
	at: z.object({ timeNanos: z.number(), toNanos: z.number().optional(), node: z.string().optional() }),
};

/**
 * Reads the verdict in a run's folder. Evidence in an unknown format is omitted, so that a report always opens. Early
 * versions stored all evidence in `details`; this function converts it.
 */
export function readVerdict(stored: Verdict): Verdict {
	const checkers = Object.entries(stored.checkers).map(([name, result]) => {
		return [name, { ...result, anomalies: result.anomalies.map(readAnomaly) }];
	});
	return { ...stored, checkers: Object.fromEntries(checkers) };
}

function readAnomaly({ witness, cycle, at, details, ...anomaly }: Anomaly): Anomaly {
	const early = details ?? {};
	const found = {
		witness: evidence.witness.safeParse(witness ?? early).data,
		cycle: evidence.cycle.safeParse(cycle ?? early['cycle']).data,
		at: evidence.at.safeParse(at ?? { timeNanos: early['fromNanos'], ...early }).data,
	};
	const moved = new Set(Object.values(found).flatMap((one) => (one === undefined ? [] : Object.keys(one))));
	const others = Object.entries(early).filter(
		([field]) => field !== 'cycle' && field !== 'fromNanos' && !moved.has(field),
	);
	return {
		...anomaly,
		...(Object.fromEntries(Object.entries(found).filter(([, one]) => one !== undefined)) as Partial<Anomaly>),
		...(others.length > 0 && { details: Object.fromEntries(others) as { readonly [field: string]: JsonValue } }),
	};
}

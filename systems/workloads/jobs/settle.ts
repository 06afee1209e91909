import { type ClientContext, isSameJson, truncate, UsageError } from '../../../harness/model/index.ts';

/** Returns a list of ids, which are numbers or strings. */
export type ReadEffect = (context: ClientContext) => Promise<unknown>;

/** See `JobsOptions`. */
export interface SettleTimes {
	readonly settleMs: number | undefined;
	readonly quietMs: number;
}

/** The jobs of a run. */
export interface JobIds {
	readonly submitted: readonly string[];
	readonly acknowledged: readonly string[];
}

/** The names of the effects of each id. */
export type Effects = Readonly<Record<string, readonly string[]>>;

/** The result of a read, for the checker `exactly-once`. */
export type EffectsResult = {
	readonly settled: boolean;
	readonly effects: Effects;
	readonly waitingFor?: readonly string[];
};

/**
 * Waits until each job is done and no effect has changed for `quietMs`, or until the deadline. Returns the effects in the form of the
 * checker `exactly-once`. Rejects if they cannot be read at the end, unless an earlier read has shown a duplicate.
 */
export async function readSettled(
	context: ClientContext,
	readers: Readonly<Record<string, ReadEffect>>,
	{ submitted, acknowledged }: JobIds,
	{ settleMs, quietMs }: SettleTimes,
): Promise<EffectsResult> {
	let effects: Effects = {};
	let failure: { readonly error: unknown } | undefined;
	const missingOf = (id: string): readonly string[] =>
		Object.keys(readers).filter((name) => !effects[id]?.includes(name));
	const withBegun = (ids: readonly string[]): readonly string[] => [...new Set([...ids, ...Object.keys(effects)])];
	const open = (): readonly string[] => withBegun(acknowledged).filter((id) => missingOf(id).length > 0);
	const countMissing = async (): Promise<number> => {
		try {
			effects = await readEffects(context, readers);
			failure = undefined;
			// Each effect is progress, also the first one of a job without an acknowledgement.
			return open().length === 0 ? 0 : withBegun(submitted).flatMap(missingOf).length;
		} catch (error) {
			if (error instanceof UsageError) throw error;
			failure = { error };
			return Number.POSITIVE_INFINITY;
		}
	};
	for (let before: Effects | undefined; ; before = effects) {
		await new Promise<void>((done, reject) =>
			context.eventually(
				{ subject: 'jobs', limitMs: settleMs, look: (report) => countMissing().then(report, reject) },
				done,
			),
		);
		if (failure !== undefined || open().length > 0 || hasDuplicate(effects) || isSameJson(effects, before)) break;
		await context.sleep(quietMs);
	}
	if (failure === undefined) return { settled: true, effects };
	if (hasDuplicate(effects)) return { settled: false, waitingFor: open().slice(0, 10), effects };
	throw failure.error;
}

export async function readEffects(
	context: ClientContext,
	readers: Readonly<Record<string, ReadEffect>>,
): Promise<Effects> {
	const effects = new Map<string, string[]>();
	for (const [name, read] of Object.entries(readers)) {
		const ids = await read(context);
		// A server that is not healthy may answer with an error in place of the list, so the read is retried.
		if (!Array.isArray(ids) || !ids.every((id) => ['string', 'number', 'bigint'].includes(typeof id)))
			throw new Error(
				`Expected the effect \`${name}\` to return a list of ids, got ${truncate(String(JSON.stringify(ids)), 100)}`,
			);
		for (const id of ids) effects.set(String(id), [...(effects.get(String(id)) ?? []), name]);
	}
	return Object.fromEntries([...effects].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function hasDuplicate(effects: Effects): boolean {
	return Object.values(effects).some((names) => new Set(names).size < names.length);
}

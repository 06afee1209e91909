import type { History } from '../history/history.ts';
import { withoutTime } from '../support/log-excerpt.ts';
import { forbiddenBehaviorOf } from './review.ts';
import type { Anomaly, Verdict } from './verdict.ts';

/**
 * What identifies a failure across runs: no seed, time, key or node. The fields go from coarse to fine. A short form,
 * such as an anomaly in a campaign's journal, has only the first ones.
 */
export interface Signature {
	readonly checker: string;
	/** The type of the anomaly: `nonlinearizable`, `election-safety`, … */
	readonly type: string;
	/** A more precise type, if proven: `stale-read`. */
	readonly kind?: string;
	/** The name of the behavior, if it is to review or forbidden. Different behaviors differ at every level of detail. */
	readonly behavior?: string;
	/** The function of the operation that cannot be explained; null if the checker names none. */
	readonly f?: string | null;
	/** The `errorPattern` of what the program reported when it failed; empty if it reported nothing. */
	readonly error?: string;
	/** What the smallest run needs to fail: `['a restart']`. Only findings have it, because it costs many runs. */
	readonly shape?: readonly string[];
}

/** How finely two signatures are compared. */
export type SignatureDetail = 'family' | 'type' | 'kind' | 'operation' | 'error' | 'shape';

/** What each level of detail compares. The ids and the symptoms of stored findings depend on `kind` and `shape`. */
const details: Record<SignatureDetail, (signature: Signature) => readonly unknown[]> = {
	/** For runs that differ in how long they wait, and in which checker notices the failure. */
	family: ({ type }) => [isOutage(type) ? 'outage' : type],
	type: ({ checker, type }) => [checker, type],
	kind: ({ checker, type, kind = type }) => [checker, kind],
	/** For runs with fewer operations, which may prove another `kind`. */
	operation: ({ checker, type, f = null }) => [checker, type, f],
	error: ({ checker, type, error }) => [checker, type, error],
	shape: ({ checker, type, kind = type, shape = [] }) => [checker, kind, shape],
};

/** The values that count at this level of detail. */
export function comparedFields(signature: Signature, detail: SignatureDetail): readonly unknown[] {
	const { behavior } = signature;
	return [...details[detail](signature), ...(behavior === undefined ? [] : [behavior])];
}

/** A text that is equal for the same failure: `bank:wrong-total`. Empty for no failure. */
export function failureKey(signature: Signature | undefined, detail: SignatureDetail): string {
	return signature === undefined ? '' : comparedFields(signature, detail).join(':');
}

/** Whether two failures are the same. No failure is the same only as no failure. */
export function isSameFailure(a: Signature | undefined, b: Signature | undefined, detail: SignatureDetail): boolean {
	return failureKey(a, detail) === failureKey(b, detail);
}

/** A node that does not work again gets one of these types, depending on the moment and on how long a run waits. */
const outageTypes: readonly string[] = ['failed-start', 'no-recovery', 'no-progress', 'node-crashed', 'endless-loop'];

export function isOutage(type: string): boolean {
	return outageTypes.includes(type);
}

/** An anomaly with its signature. */
export interface SignedAnomaly {
	readonly signature: Signature;
	readonly anomaly: Anomaly;
}

interface JudgedRun {
	readonly verdict: Pick<Verdict, 'checkers'>;
	readonly history: History;
}

/** Every anomaly of a run, in the order of its verdict. */
export function signedAnomalies({ verdict, history }: JudgedRun): readonly SignedAnomaly[] {
	return Object.entries(verdict.checkers).flatMap(([checker, { anomalies }]) =>
		anomalies.map((anomaly) => ({ signature: signatureOf(checker, anomaly, history), anomaly })),
	);
}

/** The example of each behavior that a run leaves to review. It is shrunk and explained like an anomaly. */
export function signedReviewItems({ verdict, history }: JudgedRun): readonly SignedAnomaly[] {
	return Object.entries(verdict.checkers).flatMap(([checker, { toReview = [] }]) =>
		toReview.map(({ anomaly, behavior }) => ({
			signature: { ...signatureOf(checker, anomaly, history), behavior },
			anomaly,
		})),
	);
}

/** Why a run is not valid: its anomalies, or if it has none, its behaviors to review. */
export function signedFailures(run: JudgedRun): readonly SignedAnomaly[] {
	const anomalies = signedAnomalies(run);
	return anomalies.length > 0 ? anomalies : signedReviewItems(run);
}

/** The anomalies and behaviors to review of a run that are the same failure as `wanted`, in the order of its verdict. */
export function anomaliesLike(run: JudgedRun, wanted: Signature, detail: SignatureDetail): readonly SignedAnomaly[] {
	return [...signedAnomalies(run), ...signedReviewItems(run)].filter(({ signature }) =>
		isSameFailure(signature, wanted, detail),
	);
}

/** Whether a run has an anomaly that is the same failure as `wanted`. */
export function showsFailure(run: JudgedRun, wanted: Signature, detail: SignatureDetail): boolean {
	return anomaliesLike(run, wanted, detail).length > 0;
}

/** @param history of the run, in which the anomaly's witness has its operations */
export function signatureOf(checker: string, anomaly: Anomaly, history: History): Signature {
	const { type, kind, witness, exit, log = [] } = anomaly;
	const behavior = forbiddenBehaviorOf(anomaly);
	const failing = witness?.failing;
	return {
		checker,
		type,
		...(kind !== undefined && { kind }),
		...(behavior !== undefined && { behavior }),
		f: failing !== undefined && failing < history.length ? history.event(failing).f : null,
		...(type === 'failed-start' && { error: startErrorIn(log) }),
		...(exit && { error: exit.name }),
	};
}

/** The pattern of the last line that a program has logged; empty if there is none. */
function startErrorIn(log: readonly string[]): string {
	const lines = log.map((line) => withoutTime(line).trim());
	// The runtime adds its own lines in parentheses.
	return errorPattern(lines.findLast((line) => line !== '' && !/^\(.*\)$/.test(line)) ?? '');
}

/** An address, a dotted number, a hexadecimal word with a digit, a folder named after the start of a hash, or digits. */
const number = /\b0x[\da-f]+\b|\d+(?:\.\d+)+|\b(?=[a-f]*\d)[\da-f]+\b|(?<=\/)[a-f]{2}(?=\/)|\d+/gi;

/**
 * Replaces the numbers in the text of an error, which differ between its occurrences: `there is no job j…`.
 *
 * @param options.keepsCodes keeps numbers of up to three digits that are no part of a name or a path. In the answer
 * to an operation they tell errors apart, as in `status 409`. In a log they are mostly sizes and offsets
 */
export function errorPattern(text: string, { keepsCodes = false }: { readonly keepsCodes?: boolean } = {}): string {
	return text.replace(number, (found, at: number) => {
		const isCode = /^\d{1,3}$/.test(found) && !/[a-z/#.:]/i.test(text.charAt(at - 1));
		return keepsCodes && isCode ? found : '…';
	});
}

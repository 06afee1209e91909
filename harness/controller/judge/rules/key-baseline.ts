import { hasNoReply } from '../../../model/index.ts';
import {
	codeOf,
	groupBy,
	isServed,
	keyStreamsOf,
	kindOnKey,
	onWorkingKeys,
	type RecoveryAttempt,
	type SomeAttempts,
} from '../../recover/attempts.ts';
import { hasStuckKeys, isChanceOnKey } from '../../recover/baseline.ts';
import type { ProbedOutage } from '../../recover/probe-series.ts';

/** Compares the outages of keys with the attempts of a control run. */
export class KeyBaseline {
	readonly #attempts: readonly RecoveryAttempt[];
	readonly #onWorkingKeys: ReadonlySet<RecoveryAttempt>;
	readonly #byKey: ReadonlyMap<string, SomeAttempts>;

	constructor(attempts: readonly RecoveryAttempt[]) {
		this.#attempts = attempts;
		this.#onWorkingKeys = onWorkingKeys(attempts);
		this.#byKey = new Map(groupBy(attempts, kindOnKey).map((ofKey) => [kindOnKey(ofKey[0]), ofKey]));
	}

	/** Whether some attempt fails in the same way. A redirection that another node has answered explains no key that all nodes fail. */
	hasFailureOf(outage: ProbedOutage): boolean {
		return this.#attempts
			.filter(failsLike(outage))
			.some((one) => (this.#onWorkingKeys.has(one) ? one.outcome !== 'redirected' : !outage.isAwaited));
	}

	/** Whether a key may fail this often in a row without a fault. */
	explains(outage: ProbedOutage): boolean {
		return this.hasFailureOf(outage) && (this.#isChance(outage) || this.#hasStuckKeys(outage));
	}

	#isChance(outage: ProbedOutage): boolean {
		return isChanceOnKey(outage.failed.length, this.#comparableWith(outage), failsLike(outage));
	}

	/** Whether any keys fail for good in the same way. */
	#hasStuckKeys(outage: ProbedOutage): boolean {
		return hasStuckKeys(this.#comparableWith(outage), failsLike(outage));
	}

	#onKeyOf({ failed }: ProbedOutage): readonly RecoveryAttempt[] {
		return this.#byKey.get(kindOnKey(failed.at(-1)!)) ?? [];
	}

	/** Whether one node fails a key which not all nodes serve. */
	#mayBeOfOtherNode(outage: ProbedOutage): boolean {
		const nodesOf = (attempts: readonly RecoveryAttempt[]): number => groupBy(attempts, ({ node }) => node).length;
		const ofKind = this.#attempts.filter(({ kind }) => kind === outage.kind);
		return outage.nodes.length === 1 && nodesOf(this.#onKeyOf(outage).filter(isServed)) < nodesOf(ofKind);
	}

	/** The attempts of its kinds, as those of one kind. Nodes that never serve a working key explain only the failures of such nodes. */
	#comparableWith(outage: ProbedOutage): readonly RecoveryAttempt[] {
		const kinds = new Set(outage.failed.map(({ kind }) => kind));
		const ofKinds = this.#attempts.filter(({ kind }) => kinds.has(kind)).map((one) => ({ ...one, kind: outage.kind }));
		if (this.#mayBeOfOtherNode(outage)) return ofKinds;
		const served = new Set(ofKinds.filter(isServed).map(kindOnKey));
		const isOfOtherNode = (stream: SomeAttempts): boolean => served.has(kindOnKey(stream[0])) && !stream.some(isServed);
		const foreign = new Set(keyStreamsOf(ofKinds).filter(isOfOtherNode).flat());
		return ofKinds.filter((one) => !foreign.has(one));
	}
}

function failsLike({ kind, failed: [first], last }: ProbedOutage): (attempt: RecoveryAttempt) => boolean {
	// A fault may have swallowed the reply, so that only the probes show how the key fails.
	const code = codeOf(hasNoReply(first) ? last : first);
	return (one) => one.kind === kind && codeOf(one) === code;
}

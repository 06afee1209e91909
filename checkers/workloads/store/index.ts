import {
	type Anomaly,
	type Checker,
	type CheckerInput,
	defineChecker,
	familyOf,
	type Judgement,
	type Operation,
	UsageError,
} from '../../../harness/model/index.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { healedAtOf } from '../../shared/healed-at.ts';
import { allowOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { historiesByKey, type KeyHistory } from './changes.ts';
import { anomalyOf, unreadableKey } from './describe.ts';
import { PossibleValues } from './possible-values.ts';

/**
 * The checker `store`: a key-value store on one node keeps every acknowledged `put` and `delete`, and `get` returns
 * nothing else. A change that ended in `info` may or may not have taken effect, and may appear or vanish later
 * (`PossibleValues`). The verdict is `unknown` if the last read of a key failed.
 *
 * The option `ordered` says that the store executes requests in the order of their invocations, even those that timed out.
 */
export const store: Checker = defineChecker({
	name: 'store',
	description: 'a key-value store on one node keeps every acknowledged put and delete, and returns no damaged value',
	prepare(options) {
		allowOptions('store', options, ['ordered']);
		const { ordered = false } = options;
		if (typeof ordered !== 'boolean')
			throw new UsageError(`Expected the option ordered of store to be true or false, got ${JSON.stringify(ordered)}`);
		return (input) => judge(input, historiesByKey(input, ordered));
	},
});

/** A key counts as unreadable after this many failed reads. */
const failedReadsMin = 3;

function judge(input: CheckerInput, keys: readonly KeyHistory[]): Judgement {
	const anomalies = [...keys.flatMap(wrongResults), ...unreadableKeys(input, keys)];
	anomalies.sort((a, b) => a.operations.at(-1)! - b.operations.at(-1)!);
	const reads = keys.flatMap(({ gets }) => gets.filter(isOk)).length;
	const changes = keys.flatMap((key) => key.changes);
	const acknowledged = changes.filter(isOk).length;
	return {
		...verdictOf(AnomalyCollector.of(anomalies), whyUnknown(keys)),
		statistics: { keys: keys.length, reads, acknowledged, inDoubt: changes.length - acknowledged },
	};
}

/** Reports only the first of several reads that show the same loss. */
function wrongResults({ changes, gets, refused }: KeyHistory): readonly Anomaly[] {
	const possible = new PossibleValues(changes);
	const anomalies = new Map<string, Anomaly>();
	for (const get of gets.filter(isOk)) {
		const violation = possible.violationOf(get);
		if (violation === undefined) continue;
		const loss = JSON.stringify([get.output, violation === 'unwritten' ? null : violation.missed.invoked]);
		if (!anomalies.has(loss)) anomalies.set(loss, anomalyOf(get, violation, refused));
	}
	return [...anomalies.values()];
}

/** After a disk error a store may refuse to work until it restarts, so only reads after a later crash count. */
function unreadableKeys(input: CheckerInput, keys: readonly KeyHistory[]): readonly Anomaly[] {
	const lastOf = (family: string): number =>
		input.faults.findLastIndex(({ fault }) => (family === 'crash' ? fault.kind : familyOf(fault.kind)) === family);
	if (lastOf('disk') > lastOf('crash')) return [];
	const healedAt = healedAtOf(input);
	const successes = keys.flatMap(({ gets }) => gets.filter(isOk));
	return keys.flatMap(({ changes, gets }) => {
		const written = changes.at(-1);
		const last = gets.slice(-failedReadsMin);
		if (written?.f !== 'put' || !isOk(written) || last.length < failedReadsMin) return [];
		if (last.some((get) => isOk(get) || get.invokedAt <= healedAt || get.invoked < written.completed)) return [];
		const isServingBetween = (before: Operation, after: Operation): boolean =>
			successes.some(({ invoked }) => invoked > before.invoked && invoked < after.invoked);
		return last.slice(1).every((get, index) => isServingBetween(last[index]!, get))
			? [unreadableKey(last, written)]
			: [];
	});
}

function whyUnknown(keys: readonly KeyHistory[]): string | undefined {
	const isTested = ({ changes, gets }: KeyHistory): boolean => {
		const put = changes.find((change) => change.f === 'put' && isOk(change));
		return put !== undefined && gets.some((get) => isOk(get) && get.invoked > put.completed);
	};
	if (!keys.some(isTested)) return 'nothing was tested: no key was read after an acknowledged put';
	const failed = keys
		.flatMap(({ changes, gets }) => (changes.some(isOk) ? gets.slice(-1) : []))
		.find((get) => !isOk(get));
	return failed && `the last read of ${JSON.stringify(failed.key)} failed, so its value may be lost: ${failed.error}`;
}

function isOk({ type }: Operation): boolean {
	return type === 'ok';
}

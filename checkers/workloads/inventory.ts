import {
	type Anomaly,
	type Checker,
	type CheckerInput,
	defineChecker,
	type History,
	type Operation,
	type ReviewItem,
} from '../../harness/model/index.ts';
import { formatSeconds } from '../../harness/model/support/words.ts';
import { requireOneObject } from '../forms/one-object.ts';
import { unknownValue } from '../forms/refusals.ts';
import { AnomalyCollector } from '../shared/anomaly-collector.ts';
import { groupOperations } from '../shared/group-operations.ts';
import { healedAtOf } from '../shared/healed-at.ts';
import { type LastingRefusal, mayBeConflicts, mayBeRefusal, refusalItemsOf } from '../shared/refusal-items.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import { verdictOf } from '../shared/verdict.ts';

/**
 * The checker `inventory`: the purchases of one article, with `buy amount`, and `read` of `{ stock, sold }`. A `read` may be stale. A
 * `final-read` is one after the system has settled.
 *
 * - `oversold`: the acknowledged purchases exceed the whole stock, or a `final-read` has a negative stock.
 * - `lost-sale`: a `final-read` lacks some of them.
 * - `unexpected-sale`: a `final-read` counts more sales than the purchases that have not failed, or any read more than those that
 *   had begun.
 * - `wrong-total`: the sum of stock and sales in a `final-read` differs from that in the first read, which must precede all purchases.
 *
 * It is to review if a `read` has a negative stock or another sum, as during a reservation. So is a node of the recovered system that has
 * refused purchases that the stock permits, and has accepted none since.
 */
export const inventory: Checker = defineChecker({
	name: 'inventory',
	description: 'no more is bought than was in stock, and every purchase counts as sold',
	prepare(options) {
		refuseOptions('inventory', options);
		return judge;
	},
});

interface StockRead {
	readonly operation: Operation;
	readonly stock: number;
	readonly sold: number;
}

function judge(input: CheckerInput) {
	const { history } = input;
	requireOneObject('inventory', history, () => true);
	const operations = [...history.operations()];
	const served = operations.filter(({ type }) => type === 'ok');
	const purchases = served.filter(({ f }) => f === 'buy').toSorted((a, b) => a.completed - b.completed);
	const reads = served.filter(({ f }) => f === 'read' || f === 'final-read').map((one) => stockReadOf(one, history));
	const finalReads = reads.filter(({ operation }) => operation.f === 'final-read');
	const anomaly =
		oversold(purchases, reads) ??
		finalReads.flatMap((read) => lostSale(purchases, read) ?? [])[0] ??
		unexpectedSale(operations, reads) ??
		finalReads.flatMap((read) => unbalanced(read, reads[0]!) ?? [])[0];
	const toReview = anomaly
		? []
		: [...unbalancedReads(reads), ...refusalItemsOf(lastingRefusals(operations, finalReads, input))];
	const untested = finalReads.length === 0 ? 'no `final-read` succeeded, so the sales are not known' : undefined;
	return {
		...verdictOf(AnomalyCollector.of(anomaly ? [anomaly] : []), untested),
		...(toReview.length > 0 && { toReview }),
		statistics: { bought: amountOf(purchases) },
	};
}

/** Database drivers return large numbers as strings. */
function stockReadOf(operation: Operation, history: History): StockRead {
	const fields = (operation.output ?? {}) as Readonly<Record<string, unknown>>;
	const stock = Number(fields['stock'] ?? Number.NaN);
	const sold = Number(fields['sold'] ?? Number.NaN);
	if (Number.isFinite(stock) && Number.isFinite(sold)) return { operation, stock, sold };
	throw unknownValue(history, operation.completed, {
		form: 'the stock and the sales, such as {"stock": 7, "sold": 3}',
	});
}

function oversold(purchases: readonly Operation[], reads: readonly StockRead[]): Anomaly | undefined {
	const [largest] = reads.toSorted((a, b) => b.stock + b.sold - (a.stock + a.sold));
	if (largest === undefined) return undefined;
	const total = largest.stock + largest.sold;
	let bought = 0;
	for (const purchase of purchases) {
		bought += Number(purchase.input);
		if (bought <= total) continue;
		return {
			type: 'oversold',
			meaning: 'The service has acknowledged purchases of more than it had in stock.',
			message: `Clients bought ${amountOf(purchases)}, but the whole stock was ${total}. Client ${purchase.process}'s purchase of ${purchase.input} was the first beyond it.`,
			operations: [purchase.invoked, largest.operation.invoked].sort((a, b) => a - b),
			details: { bought: amountOf(purchases), total },
		};
	}
	return undefined;
}

function lostSale(purchases: readonly Operation[], { operation, sold }: StockRead): Anomaly | undefined {
	const bought = amountOf(purchases.filter(({ completed }) => completed < operation.invoked));
	if (sold >= bought) return undefined;
	return {
		type: 'lost-sale',
		meaning: 'An acknowledged purchase has not reduced the stock, so the same goods can be sold again.',
		message: `Clients bought ${bought}, but in the end client ${operation.process} read that only ${sold} were sold.`,
		operations: [operation.invoked],
		details: { bought, sold },
	};
}

/** A `read` may count a reservation that is cancelled later. No read shows fewer sales than the service had before the test. */
function unexpectedSale(operations: readonly Operation[], reads: readonly StockRead[]): Anomaly | undefined {
	const soldBefore = reads.reduce((least, { sold }) => Math.min(least, sold), Number.POSITIVE_INFINITY);
	const purchases = operations.filter(({ f }) => f === 'buy');
	const requested = amountOf(purchases.filter(({ type }) => type !== 'fail'));
	const pending = purchases.toReversed();
	let begun = 0;
	for (const read of reads.toSorted((a, b) => a.operation.completed - b.operation.completed)) {
		const { f, completed, process, invoked } = read.operation;
		while ((pending.at(-1)?.invoked ?? completed) < completed) begun += Number(pending.pop()!.input);
		const sold = read.sold - soldBefore;
		const [most, which] = f === 'final-read' ? [requested, 'have not failed'] : [begun, 'had begun'];
		if (sold <= most) continue;
		return {
			type: 'unexpected-sale',
			meaning: 'The service has counted a purchase twice, or one that it has refused.',
			message: `The purchases that ${which} sum to ${most}, but client ${process} read that ${sold} were sold during the test.`,
			operations: [invoked],
			details: { sold, requested: most },
		};
	}
	return undefined;
}

function unbalanced({ operation, stock, sold }: StockRead, first: StockRead): Anomaly | undefined {
	const total = first.stock + first.sold;
	const what = `At ${formatSeconds(operation.completedAt)}, client ${operation.process} read that ${stock} were in stock and ${sold} were sold`;
	if (stock + sold !== total) {
		return {
			type: 'wrong-total',
			meaning: 'Goods have appeared, or are neither in stock nor sold.',
			message: `${what}, but the whole stock was ${total}.`,
			operations: [first.operation.invoked, operation.invoked],
			details: { sum: stock + sold, total },
		};
	}
	if (stock >= 0) return undefined;
	return {
		type: 'oversold',
		meaning: 'The service has sold more than it had in stock.',
		message: `${what}.`,
		operations: [operation.invoked],
	};
}

function unbalancedReads(reads: readonly StockRead[]): readonly ReviewItem[] {
	const anomalies = reads.flatMap((read) => unbalanced(read, reads[0]!) ?? []);
	if (anomalies[0] === undefined) return [];
	const reason = 'Some services let a read see a reservation, or a part of a purchase';
	return [{ behavior: 'reads of unfinished purchases', anomaly: anomalies[0], reason, count: anomalies.length }];
}

/** The judge cannot see these, because a run without faults sells out and so ends with refusals too. */
function lastingRefusals(
	all: readonly Operation[],
	finalReads: readonly StockRead[],
	input: CheckerInput,
): readonly LastingRefusal[] {
	if (finalReads.length === 0) return [];
	const stockAt = leastStocks(all, Math.min(...finalReads.map(({ stock }) => stock)));
	const healedAt = healedAtOf(input);
	const faultAt = input.faults.reduce((first, { time }) => Math.min(first, time), Number.POSITIVE_INFINITY);
	return groupOperations(all, ({ process }) => input.homes?.get(process)).flatMap((atNode) => {
		const answers = answeredPurchases(atNode.filter(({ invokedAt }) => invokedAt >= healedAt));
		const soldUntil = answers.findLastIndex(({ type }) => type === 'ok') + 1;
		const refused = answers.slice(soldUntil).filter((one) => Number(one.input) <= stockAt.get(one)!);
		const usual = answeredPurchases(atNode.filter(({ completedAt }) => completedAt < faultAt));
		if (mayBeConflicts(refused, all) || mayBeChance(refused.length, usual)) return [];
		return refused.map((operation) => ({
			subject: 'a purchase that is in stock',
			operation,
			message: `The purchase of ${operation.input} at ${formatSeconds(operation.invokedAt)} was refused, although at least ${stockAt.get(operation)} were in stock. No purchase has succeeded at its node since.`,
		}));
	});
}

/** What was certainly in stock until the end of each operation: the final stock, and all that was bought later. */
function leastStocks(all: readonly Operation[], finalStock: number): ReadonlyMap<Operation, number> {
	const purchases = all.filter(({ f, type }) => f === 'buy' && type === 'ok');
	const stocks = new Map<Operation, number>();
	let stock = finalStock;
	for (const operation of all.toSorted((a, b) => b.completed - a.completed)) {
		while ((purchases.at(-1)?.invoked ?? -1) > operation.completed) stock += Number(purchases.pop()!.input);
		stocks.set(operation, stock);
	}
	return stocks;
}

/** The purchases that a node has accepted or refused. A rate limit does not count, nor a failure before its first success. */
function answeredPurchases(atNode: readonly Operation[]): readonly Operation[] {
	const upAt = atNode.find(({ type }) => type === 'ok')?.completed ?? Number.POSITIVE_INFINITY;
	return atNode.filter((one) => one.f === 'buy' && (one.type === 'ok' || (mayBeRefusal(one) && one.invoked > upAt)));
}

/**
 * Whether a node that declines some purchases between its sales, as for a payment, declines this many in a row in 1% of the runs or more.
 *
 * @param usual its answers before the first fault
 */
function mayBeChance(refusals: number, usual: readonly Operation[]): boolean {
	const selling = usual.slice(0, usual.findLastIndex(({ type }) => type === 'ok') + 1);
	const share = selling.filter(({ type }) => type === 'fail').length / Math.max(1, selling.length);
	return share ** refusals >= 0.01;
}

function amountOf(purchases: readonly Operation[]): number {
	return purchases.reduce((sum, { input }) => sum + Number(input), 0);
}

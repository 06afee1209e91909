import { type Anomaly, type Checker, defineChecker, type History, type Operation } from '../../harness/model/index.ts';
import { requireOneObject } from '../forms/one-object.ts';
import { unknownValue } from '../forms/refusals.ts';
import { AnomalyCollector } from '../shared/anomaly-collector.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import { verdictOf } from '../shared/verdict.ts';

/**
 * The checker `inventory`: the purchases of one article, with `buy amount`, and `read` of `{ stock, sold }`. A `read` may be stale. A
 * `final-read` is one after the system has settled.
 *
 * Anomalies: `oversold` if the acknowledged purchases exceed the whole stock, and `lost-sale` if a `final-read` lacks some of them.
 */
export const inventory: Checker = defineChecker({
	name: 'inventory',
	description: 'no more is bought than was in stock, and every purchase counts as sold',
	prepare(options) {
		refuseOptions('inventory', options);
		return ({ history }) => judge(history);
	},
});

interface StockRead {
	readonly operation: Operation;
	readonly stock: number;
	readonly sold: number;
}

function judge(history: History) {
	requireOneObject('inventory', history, () => true);
	const served = [...history.operations()].filter(({ type }) => type === 'ok');
	const purchases = served.filter(({ f }) => f === 'buy').toSorted((a, b) => a.completed - b.completed);
	const reads = served.filter(({ f }) => f === 'read' || f === 'final-read').map((one) => stockReadOf(one, history));
	const finalReads = reads.filter(({ operation }) => operation.f === 'final-read');
	const anomaly = oversold(purchases, reads) ?? finalReads.flatMap((read) => lostSale(purchases, read) ?? [])[0];
	const untested = finalReads.length === 0 ? 'no `final-read` succeeded, so the sales are not known' : undefined;
	return {
		...verdictOf(AnomalyCollector.of(anomaly ? [anomaly] : []), untested),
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

function amountOf(purchases: readonly Operation[]): number {
	return purchases.reduce((sum, { input }) => sum + Number(input), 0);
}

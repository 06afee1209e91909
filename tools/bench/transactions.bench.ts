import { checkTransactions, type IsolationLevel } from '../../checkers/index.ts';
import { recordedTransactions } from '../../checkers/transactions/history/recorded.ts';
import { IsolationJudge } from '../../checkers/transactions/judge.ts';
import { isolationLevels } from '../../checkers/transactions/levels.ts';
import type { History } from '../../harness/model/index.ts';
import { type Measurement, median, timed } from './measurement.ts';
import { judgedHistories } from './transactions/judged-histories.ts';
import { type MadeTransactions, makeTransactions } from './transactions/made-transactions.ts';

const rounds = 3;
const clients = { steps: 5, clients: 20, keys: 20, writesPerKey: 50 };
/** `FAULTLINE_BENCH_TRANSACTIONS=1000000` for the largest history. */
const most = Number(process.env['FAULTLINE_BENCH_TRANSACTIONS'] ?? 100_000);

/** CPU seconds without reading, the median of three rounds, and the additional memory of the process. */
export async function* bench(): AsyncGenerator<Measurement> {
	yield* check('lists', { ...clients, kind: 'list', transactions: most }, ['strict-serializable']);
	yield* check('unique-values', { ...clients, kind: 'register', transactions: most }, [
		'read-committed',
		'read-atomic',
		'causal',
	]);
	yield* check('blind-writes', { ...clients, kind: 'register', transactions: 10_000 }, [
		'snapshot-isolation',
		'serializable',
	]);
	yield* recorded();
}

async function* check(
	name: string,
	options: MadeTransactions,
	levels: readonly IsolationLevel[],
): AsyncGenerator<Measurement> {
	const history = makeTransactions(options);
	for (const level of levels) {
		const { seconds, valid, megabytes } = await measure(history, level);
		const { transactions } = options;
		yield { bench: `transactions/${name}`, value: seconds, unit: 's', level, transactions, valid, megabytes };
	}
}

async function measure(history: History, level: IsolationLevel) {
	const seconds: number[] = [];
	const before = process.memoryUsage().rss;
	let valid: boolean | 'unknown' = 'unknown';
	for (let round = 0; round < rounds; round++) {
		const { cpuSeconds } = await timed(async () => {
			valid = (await checkTransactions(history, { level, timeoutMs: 600_000 })).valid;
		});
		seconds.push(cpuSeconds);
	}
	const megabytes = Math.round((process.memoryUsage().rss - before) / 2 ** 20);
	return { seconds: Math.round(median(seconds) * 1000) / 1000, valid, megabytes };
}

/**
 * Histories with known verdicts (gzipped JSON Lines in the folder `FAULTLINE_ISOLATION`): the number of wrong verdicts, and the
 * slowest history.
 */
async function* recorded(): AsyncGenerator<Measurement> {
	const folder = process.env['FAULTLINE_ISOLATION'];
	if (folder === undefined) return;
	for (const { file, histories } of judgedHistories(folder)) {
		let wrong = 0;
		let verdicts = 0;
		let slowest = 0;
		for (const { history, initial, expected } of histories) {
			const { cpuSeconds } = await timed(() => {
				const judge = new IsolationJudge(recordedTransactions(history), initial, () => {});
				for (const level of isolationLevels) {
					if (expected[level] === undefined) continue;
					verdicts++;
					if (judge.holds(level) !== expected[level]) wrong++;
				}
			});
			slowest = Math.max(slowest, cpuSeconds);
		}
		yield { bench: 'transactions/wrong-verdicts', value: wrong, unit: 'verdicts', file, verdicts, slowest };
	}
}

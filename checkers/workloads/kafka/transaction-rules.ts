import type { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { SKIPPED, strongComponents } from '../../shared/strong-components.ts';
import type { KafkaEvidence } from './evidence.ts';

/**
 * Checks transactions that both send and poll: consumers see only what was committed before. So no transaction polls its own
 * messages, and no two of them poll messages of each other.
 */
export function judgeTransactions({ transactions, logs, pollAt }: KafkaEvidence, collector: AnomalyCollector): void {
	const numbers = new Map(transactions.map((invoked, number) => [invoked, number]));
	const sources = transactions.map((invoked) => {
		const found = new Set<number>();
		for (const [key, pairs] of Object.entries(pollAt(invoked).records)) {
			for (const [, message] of pairs) found.add(numbers.get(logs.get(key)?.senderOf(message) ?? -1) ?? SKIPPED);
		}
		return [...found];
	});
	for (const [number, found] of sources.entries()) {
		if (!found.includes(number)) continue;
		collector.add('precommitted-read', () => ({
			message: 'A transaction polled a message that it had sent itself, before it was committed.',
			operations: [transactions[number]!],
		}));
	}
	const { of, count } = strongComponents(transactions.length, (number, i) => sources[number]?.[i]);
	for (let circle = 0; circle < count; circle++) {
		const members = transactions.filter((_, number) => of[number] === circle);
		collector.add('circular-information-flow', () => ({
			message: `${members.length} transactions polled messages of each other in a cycle, so each had to be committed before the others.`,
			operations: members,
		}));
	}
}

import type { CheckerChoice, Invocation } from '../../../harness/model/index.ts';

export type IsolationStep = readonly [f: 'r' | 'w' | 'append', key: string, value: number | null];

export function txn(...steps: readonly IsolationStep[]): Invocation {
	return { f: 'txn', value: steps };
}

/** The checks of every transactional workload. */
export function checkersFor(level: string): readonly CheckerChoice[] {
	return [{ checker: 'transactions', options: { level } }, { checker: 'progress' }, { checker: 'statistics' }];
}

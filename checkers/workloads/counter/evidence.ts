import { type History, type Operation, UsageError } from '../../../harness/model/index.ts';

/** The evidence of a history about a counter. */
export interface CounterEvidence {
	/** Additions that did not fail. */
	readonly additions: readonly Operation[];
	/** Successful reads before the final reads. */
	readonly reads: readonly Operation[];
	/** Reads named `final-read`, each of one node, after all faults are healed and the system has settled. */
	readonly finalReads: readonly Operation[];
}

export function evidenceOf(history: History): CounterEvidence {
	const additions: Operation[] = [];
	const reads: Operation[] = [];
	const finalReads: Operation[] = [];
	for (const operation of history.operations()) {
		const { f, type, input, output, invoked } = operation;
		if (f === 'add') {
			assertInteger(input, 'addition', invoked);
			if (type !== 'fail') additions.push(operation);
		} else if (f === 'read' || f === 'final-read') {
			if (type !== 'ok') continue;
			assertInteger(output, 'result of a read', invoked);
			(f === 'read' ? reads : finalReads).push(operation);
		} else throw new UsageError(`Expected the operations add, read and final-read of a counter, got \`${f}\``);
	}
	return { additions, reads, finalReads };
}

function assertInteger(value: unknown, what: string, index: number): void {
	if (Number.isSafeInteger(value)) return;
	throw new UsageError(`Expected the ${what} at index ${index} to be a whole number, got ${JSON.stringify(value)}`);
}

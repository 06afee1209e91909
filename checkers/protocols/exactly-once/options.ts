import { type CheckerParameters, type JsonValue, UsageError } from '../../../harness/model/index.ts';
import { allowOptions } from '../../shared/refuse-options.ts';

export interface ExactlyOnceOptions {
	/** The operation that sends a request. */
	readonly operation: string;
	/** The operation that returns the effects. */
	readonly read: string;
	/** At least one. The first is the requested outcome. */
	readonly outcomes: readonly (readonly string[])[];
	readonly total: number | null;
	readonly mayBeNegative: boolean;
	readonly settleMs: number;
	readonly isRepeatable: boolean;
}

export function optionsOf(options: CheckerParameters): ExactlyOnceOptions {
	allowOptions('exactly-once', options, [
		'operation',
		'read',
		'outcomes',
		'total',
		'negative',
		'settleMs',
		'repeatable',
	]);
	const {
		operation = 'transfer',
		read = 'settled-read',
		outcomes,
		total = null,
		negative = false,
		settleMs = 8000,
		repeatable = false,
	} = options;
	if (
		typeof operation !== 'string' ||
		typeof read !== 'string' ||
		!areOutcomes(outcomes) ||
		!(total === null || typeof total === 'number') ||
		typeof negative !== 'boolean' ||
		typeof repeatable !== 'boolean' ||
		!(typeof settleMs === 'number' && settleMs > 0)
	) {
		const given = JSON.stringify({ operation, read, outcomes, total, negative, settleMs, repeatable });
		throw new UsageError(
			`Expected the options of exactly-once to be { outcomes: [[effect, …], …], operation?: string, read?: string, total?: number, negative?: boolean, settleMs?: number above 0, repeatable?: boolean }, got ${given}`,
		);
	}
	return { operation, read, outcomes, total, mayBeNegative: negative, settleMs, isRepeatable: repeatable };
}

function areOutcomes(value: JsonValue | undefined): value is readonly (readonly string[])[] {
	const isOutcome = (outcome: JsonValue): boolean =>
		Array.isArray(outcome) && outcome.length > 0 && outcome.every((effect) => typeof effect === 'string');
	return Array.isArray(value) && value.length > 0 && value.every(isOutcome);
}

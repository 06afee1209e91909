import type { Prepared } from './register-history.ts';
import { type LevelViolation, nameOf } from './violation.ts';

/** Explains why a read of a value that was never written violates every level. */
export function thinAirRead({ read, failedWrite }: Extract<Prepared, { kind: 'thin-air' }>): LevelViolation {
	const why = failedWrite === undefined ? 'was never written' : `only ${nameOf(failedWrite)} wrote, which failed`;
	const operations = failedWrite === undefined ? [read.invoked] : [failedWrite.invoked, read.invoked];
	return { message: `${nameOf(read)} returned a value that ${why}.`, operations: operations.sort((a, b) => a - b) };
}

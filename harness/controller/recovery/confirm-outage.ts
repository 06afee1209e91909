import { type CheckerResult, isAimed, programTraitsOf } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import type { ControlRunEnvironment } from '../judge/control-run.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { RecoveryOutcome } from './await-recovery.ts';
import type { Recorded } from './outage.ts';
import { runWithoutFaults } from './run-without-faults.ts';

type Results = Readonly<Record<string, CheckerResult>>;

/**
 * Confirms the results `recovery` and `programs` if they accuse something that had not worked before a strike: the start,
 * or a kind of operation. A result becomes `unknown` if that does not work without faults either.
 */
export async function confirmOutage(
	results: Results,
	outcome: RecoveryOutcome | undefined,
	test: PreparedTest,
	{ history, faults }: Recorded,
	environment: ControlRunEnvironment,
): Promise<Results> {
	const name = ['recovery', 'programs'].find((one) => results[one]?.valid === false);
	const strikes = faults.flatMap(({ fault }) => (isAimed(fault) ? fault : []));
	if (name === undefined || strikes.length === 0) return results;
	const stalls = outcome === undefined || outcome.notStarted.size > 0 ? [] : outcome.outage.confirmed;
	if (stalls.some(({ hasWorked }) => hasWorked)) return results;
	const hasStarted = history.count().ok > 0 && !strikes.some(({ at }) => at.phase === 'first-start');
	if (stalls.length === 0 && hasStarted) return results;

	const wanted = stalls.map(({ f }) => f);
	const succeeded = await runWithoutFaults(test, wanted, environment);
	const starts = succeeded.size > 0 || history.length === 0 || programTraitsOf(test.program).hasAddresses;
	if (wanted.length === 0 ? starts : wanted.some((f) => succeeded.has(f))) return results;
	const what = wanted.length === 0 ? 'operation' : listOf(wanted.map((f) => `\`${f}\``));
	const reason = `no ${what} succeeded after the fault, but none succeeds without faults either`;
	return { ...results, [name]: { valid: 'unknown', anomalies: [], millis: 0, reason } };
}

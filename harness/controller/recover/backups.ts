import { type Anomaly, actionOf, type CheckerResult, UsageError } from '../../model/index.ts';
import { runOnHost } from '../../runtimes/shared/host/run-on-host.ts';
import { type Success, whyFailed } from '../drive/faults/operator.ts';
import { findMissingWrite, writesOf } from './missing-write.ts';
import { assertComparable, type RecoveredRun } from './recovered-run.ts';

/** Only the newest backups of a run are restored. */
const restoredMax = 10;

/**
 * A restored backup has every write that was acknowledged before it began. Returns undefined if the run took no backup,
 * if the workload writes nothing that backups contain, or if a backup has keys and `writesOf` knows none of the writes.
 */
export async function judgeBackups(run: RecoveredRun): Promise<CheckerResult | undefined> {
	const backups = run.operator.successes.filter((success) => 'backup' in success).slice(-restoredMax);
	if (backups.length === 0 || run.workload.isInBackups === false) return undefined;
	let reason: string | undefined;
	for (const backup of backups) {
		const outcome = await restore(backup, run);
		if (outcome === null) return undefined;
		if (typeof outcome === 'string') reason ??= outcome;
		else if (outcome !== undefined) return { valid: false, anomalies: [outcome], millis: 0 };
	}
	const result = { anomalies: [], millis: 0, statistics: { restored: backups.length } };
	return reason === undefined ? { valid: true, ...result } : { valid: 'unknown', ...result, reason };
}

/** Returns the anomaly of a backup, the reason why it cannot be judged, or null if the check does not apply. */
async function restore(
	{ fault: { name, nodes }, beganAt, backup }: Success,
	{ system, operator, history }: RecoveredRun,
): Promise<Anomaly | string | null | undefined> {
	const action = actionOf(system, name);
	const { writes = 'add' } = action;
	const which = `that \`${name}\` began on ${nodes[0]} at ${(beganAt / 1e9).toFixed(3)} s`;
	const subject = `\`restore\` of the action \`${name}\``;
	const result = await operator.call((context) => action.restore!({ ...context, runOnHost }, backup), {
		...action,
		node: nodes[0]!,
		subject,
	});
	if (result.type !== 'returned') return `the backup ${which} could not be restored: ${whyFailed(result, action)}`;
	const restored = result.value;
	if (typeof restored !== 'object' || restored === null)
		throw new UsageError(`Expected ${subject} to return a list of values, or values by key`);
	assertComparable(restored, subject);
	const hasKeys = !Array.isArray(restored);
	const written = [...history.operations()]
		.filter(({ f }) => hasKeys || f === writes)
		.flatMap((operation) => writesOf(operation, writes));
	if (written.length === 0)
		return hasKeys ? null : `no operation is \`${writes}\`: set \`writes\` of the action \`${name}\``;
	const lost = findMissingWrite(written, restored, beganAt);
	const values = Object.values(restored).flat();
	const hasNumbers = values.some((value) => typeof value === 'number');
	if (typeof lost?.value === 'number' && !hasNumbers && values.includes(String(lost.value)))
		throw new UsageError(`Expected ${subject} to return numbers as they were written, got the string "${lost.value}"`);
	const where = lost?.key === undefined ? '' : ` in \`${lost.key}\``;
	return (
		lost && {
			type: 'incomplete-backup',
			message: `The backup ${which} lacks ${JSON.stringify(lost.value)}${where}, which had been acknowledged before.`,
			meaning: 'A restored backup lacks a write that was acknowledged before the backup began.',
			operations: [lost.operation.invoked],
		}
	);
}

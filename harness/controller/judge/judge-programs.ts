import type { CheckerResult, FaultEvent, NodeId } from '../../model/index.ts';
import { formatSeconds } from '../../model/support/words.ts';
import { RuntimeError, type RuntimeErrorReason } from '../../runtimes/runtime-error.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { damageReason, findDamage } from './suspect-faults.ts';

/** An error of a node program that ended the run. */
export interface ProgramFailure {
	readonly error: RuntimeError;
	readonly node: NodeId;
	/** Nanoseconds since the start of the run. */
	readonly time: number;
}

const types: Partial<Record<RuntimeErrorReason, string>> = {
	'program-failed': 'node-crashed',
	'node-exited': 'node-crashed',
	'event-storm': 'event-storm',
	'endless-loop': 'endless-loop',
};

/** Returns undefined if the run failed for a reason other than a node program. */
export function programFailureOf(error: unknown, time: number): ProgramFailure | undefined {
	if (!(error instanceof RuntimeError) || error.node === undefined || types[error.reason] === undefined)
		return undefined;
	return { error, node: error.node, time };
}

/**
 * Reports a node program that crashed, flooded the cluster or never finished an event, as the checker `programs` of
 * the verdict. The message names the last fault before it. A crash is `unknown` if a fault had damaged the node's files on purpose.
 */
export function judgeProgram(
	{ error, node, time }: ProgramFailure,
	test: PreparedTest,
	faults: readonly FaultEvent[],
): CheckerResult {
	const type = types[error.reason]!;
	const damage = type === 'node-crashed' ? findDamage(test, faults, [node]) : undefined;
	if (damage !== undefined) {
		const reason = `${node} exited, but ${damageReason(damage, test.nodes)}.\n${error.message}`;
		return { valid: 'unknown', anomalies: [], millis: 0, reason };
	}
	const last = faults.at(-1);
	const after =
		last === undefined
			? 'There was no fault before it.'
			: `The last fault before it: \`${last.fault.kind}\` (${last.type}) at ${formatSeconds(last.time)}.`;
	return {
		valid: false,
		anomalies: [
			{
				type,
				message: `${error.message}\nIt happened at ${formatSeconds(time)}. ${after}`,
				summary: error.message,
				operations: [],
				at: { timeNanos: time, node },
			},
		],
		millis: 0,
	};
}

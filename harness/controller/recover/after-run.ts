import {
	type ActionFault,
	type Anomaly,
	actionOf,
	type CheckerResult,
	type NodeId,
	nodesOfAction,
	type System,
	truncate,
	UsageError,
} from '../../model/index.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { ClientScriptResult } from '../drive/clients/call-once.ts';
import { whyFailed } from '../drive/faults/operator.ts';
import { type ProgramFailure, programFailureOf } from '../drive/program-failure.ts';
import { judgeBackups } from './backups.ts';
import type { RecoveredRun } from './recovered-run.ts';
import { judgeReplicas } from './replicas.ts';

/** The names of their results in a verdict. */
export const afterRunChecks: readonly string[] = ['replicas', 'integrity', 'backups'];

export interface AfterRun {
	readonly results: Readonly<Record<string, CheckerResult>>;
	/** Set if a program has ended the run during these checks. */
	readonly failure?: ProgramFailure;
	/** The error for an action that cannot work. */
	readonly brokenAction?: Error | undefined;
}

/** Runs the checks that need no model, but a cluster that has recovered. Backups come last, because a restore may replace the data. */
export async function checkAfterRun(run: RecoveredRun, isWanted: (checker: string) => boolean): Promise<AfterRun> {
	const results: Record<string, CheckerResult> = {};
	const check = async (name: string, judge: (run: RecoveredRun) => Promise<CheckerResult | undefined>) => {
		const result = isWanted(name) ? await judge(run) : undefined;
		if (result !== undefined) results[name] = result;
	};
	try {
		await check('replicas', judgeReplicas);
		await check('integrity', judgeIntegrity);
		const brokenAction = await findBrokenAction(run);
		await check('backups', judgeBackups);
		return { results, brokenAction };
	} catch (error) {
		const failure = programFailureOf(error, run.cluster.clock.now());
		if (failure === undefined) throw error;
		return { results, failure };
	}
}

/** The pauses between attempts, 15 s in total. An action that has timed out may still hold a lock. */
const backoffsMs = [500, 1500, 3000, 10_000] as const;
const shownLengthMax = 300;
const subject = '`checkIntegrity`';

/** The system's own checker finds no damage on any node. Returns undefined if the system has none. */
async function judgeIntegrity(run: RecoveredRun): Promise<CheckerResult | undefined> {
	const { checkIntegrity } = run.system;
	if (checkIntegrity === undefined) return undefined;
	const anomalies: Anomaly[] = [];
	let reason: string | undefined;
	for (const node of run.cluster.nodes) {
		const result = await askUntilAnswered(checkIntegrity, node, run);
		if (result.type !== 'returned')
			reason ??= `the integrity of ${node} could not be checked: ${whyFailed(result, {})}`;
		else if (!Array.isArray(result.value)) throw new UsageError(`Expected ${subject} to return a list of messages`);
		else if (result.value.length > 0) anomalies.push(anomalyOf(node, result.value));
	}
	if (anomalies.length > 0) return { valid: false, anomalies, millis: 0 };
	return { anomalies, millis: 0, ...(reason === undefined ? { valid: true } : { valid: 'unknown', reason }) };
}

async function askUntilAnswered(
	check: NonNullable<System['checkIntegrity']>,
	node: NodeId,
	{ operator }: RecoveredRun,
): Promise<ClientScriptResult<readonly string[]>> {
	let result = await operator.call(check, { node, subject });
	for (const backoffMs of backoffsMs) {
		if (result.type === 'returned') break;
		await operator.wait(backoffMs);
		result = await operator.call(check, { node, subject });
	}
	return result;
}

function anomalyOf(node: NodeId, [first, ...others]: readonly string[]): Anomaly {
	const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
	return {
		type: 'corrupt-storage',
		message: `After the run, ${node} reports damage: ${truncate(String(first), shownLengthMax)}${more}`,
		meaning: "The system's own checker has found damage in its data, such as an index that does not match its table.",
		operations: [],
		details: { node },
	};
}

const retriesMs = 15_000;
const pauseMs = 500;

/** Faults make actions fail. So an action is broken only if it never succeeded, and still fails after the recovery. */
async function findBrokenAction(run: RecoveredRun): Promise<RuntimeError | undefined> {
	for (const [name, fault] of run.operator.tried) {
		if (run.operator.successes.some((success) => success.fault.name === name)) continue;
		const error = await retry(fault, run);
		if (error === undefined) continue;
		return new RuntimeError(
			'fault-not-injected',
			`The action \`${name}\` never succeeded, not even after all faults were healed: ${error}`,
		);
	}
	return undefined;
}

/** Returns the last error, or undefined after a success. Nodes take turns, because one may refuse for a reason of its own. */
async function retry(
	{ name, nodes }: ActionFault,
	{ system, cluster, operator }: RecoveredRun,
): Promise<string | undefined> {
	const action = actionOf(system, name);
	const deadline = cluster.clock.now() + retriesMs * 1e6;
	const own = nodesOfAction(action, cluster.nodes);
	const candidates = [...new Set([nodes[0]!, ...(action.among?.(own) ?? own)])];
	for (let attempt = 0; ; attempt++) {
		const where = { ...action, node: candidates[attempt % candidates.length]!, subject: `The action \`${name}\`` };
		const result = await operator.call((context) => action.run(context), where);
		if (result.type === 'returned') return undefined;
		if (cluster.clock.now() >= deadline) return whyFailed(result, action);
		await operator.wait(pauseMs);
	}
}

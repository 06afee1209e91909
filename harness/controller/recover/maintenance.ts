/** What an operator does with the recovered cluster: runs its own checker, repeats failed actions, and restores backups. */
import {
	type ActionFault,
	actionOf,
	type JsonValue,
	type NodeId,
	nodesOfAction,
	type ReplicaState,
	UsageError,
} from '../../model/index.ts';
import { runOnHost } from '../../runtimes/shared/host/run-on-host.ts';
import type { ClientScriptResult } from '../drive/clients/call-once.ts';
import type { Waited } from '../drive/eventually.ts';
import { type Operator, type Success, whyFailed } from '../drive/faults/operator.ts';
import { assertComparable, eventually, type RecoveringRun, restart } from './recovering-run.ts';

/** Only the newest backups of a run are restored. */
const restoredMax = 10;

/** What `checkIntegrity` has returned for each node. */
export type IntegrityFacts = ReadonlyMap<NodeId, ClientScriptResult<readonly string[]>>;

/** Undefined if the system has no checker of its own. An action that has timed out may still hold a lock, so it is retried. */
export async function checkIntegrity(run: RecoveringRun, operator: Operator): Promise<IntegrityFacts | undefined> {
	const check = run.test.system.checkIntegrity;
	if (check === undefined) return undefined;
	const subject = '`checkIntegrity`';
	const results = new Map<NodeId, ClientScriptResult<readonly string[]>>();
	const unchecked = (): readonly NodeId[] => run.cluster.nodes.filter((node) => results.get(node)?.type !== 'returned');
	const look = async (): Promise<number> => {
		for (const node of unchecked()) {
			const result = await operator.call(check, { node, subject });
			if (result.type === 'returned' && !Array.isArray(result.value))
				throw new UsageError(`Expected ${subject} to return a list of messages`);
			results.set(node, result);
		}
		return unchecked().length;
	};
	await eventually(run, { what: `${subject} to answer`, look });
	return results;
}

export interface RetriedAction {
	readonly fault: ActionFault;
	readonly waited: Waited;
	/** Why its last failed attempt has failed. */
	readonly error: string | undefined;
	/** Whether it had succeeded during the run. */
	readonly hasWorked: boolean;
}

/**
 * Runs each action until it succeeds. Nodes take turns, because one may refuse for a reason of its own.
 *
 * @param afterError the nodes that may refuse to work until their next start. They are restarted at the first failure
 */
export async function retryActions(
	run: RecoveringRun,
	operator: Operator,
	faults: readonly ActionFault[],
	afterError: readonly NodeId[],
): Promise<readonly RetriedAction[]> {
	let toRestart = afterError;
	const retried: RetriedAction[] = [];
	for (const fault of faults) {
		const { name, nodes } = fault;
		const action = actionOf(run.test.system, name);
		const own = nodesOfAction(action, run.cluster.nodes);
		const candidates = [...new Set([nodes[0]!, ...(action.among?.(own) ?? own)])];
		let attempts = 0;
		let error: string | undefined;
		const look = async (): Promise<number> => {
			const where = { ...action, node: candidates[attempts++ % candidates.length]!, subject: `The action \`${name}\`` };
			const result = await operator.call((context) => action.run(context), where);
			if (result.type === 'returned') return 0;
			error = whyFailed(result, action);
			if (toRestart.length > 0) await restart(run.cluster, toRestart);
			toRestart = [];
			return 1;
		};
		const waited = await eventually(run, { what: `the action \`${name}\` to succeed`, look });
		retried.push({ fault, waited, error, hasWorked: operator.hasSucceeded(name) });
		if (!waited.isMet) break;
	}
	return retried;
}

export interface RestoredBackup extends Pick<Success, 'fault' | 'beganAt'> {
	readonly result: ClientScriptResult<readonly JsonValue[] | ReplicaState['data']>;
}

/** Empty if the run took no backup, or the workload writes nothing that backups contain. */
export async function restoreBackups({ test }: RecoveringRun, operator: Operator): Promise<readonly RestoredBackup[]> {
	if (test.workload.isInBackups === false) return [];
	const restored: RestoredBackup[] = [];
	for (const { fault, beganAt, backup } of operator.successes.filter((one) => 'backup' in one).slice(-restoredMax)) {
		const action = actionOf(test.system, fault.name);
		const subject = `\`restore\` of the action \`${fault.name}\``;
		const where = { ...action, node: fault.nodes[0]!, subject };
		const result = await operator.call((context) => action.restore!({ ...context, runOnHost }, backup), where);
		if (result.type === 'returned') {
			if (typeof result.value !== 'object' || result.value === null)
				throw new UsageError(`Expected ${subject} to return a list of values, or values by key`);
			assertComparable(result.value, subject);
		}
		restored.push({ fault, beganAt, result });
	}
	return restored;
}

import { type FaultEvent, type History, type System, UsageError, type Workload } from '../../model/index.ts';
import { typeOutsideJson } from '../../model/support/json.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { Operator } from '../drive/faults/operator.ts';

/** A run whose faults are healed and whose operations have ended. Its cluster still runs. */
export interface RecoveredRun {
	readonly system: System;
	readonly workload: Workload;
	readonly cluster: Cluster;
	readonly operator: Operator;
	readonly history: History;
	readonly faults: readonly FaultEvent[];
}

/** Throws a `UsageError` for data that cannot be compared: all maps, sets and dates would count as equal. */
export function assertComparable(data: unknown, subject: string): void {
	const type = typeOutsideJson(data);
	if (type === undefined) return;
	throw new UsageError(`Expected ${subject} to return plain objects, lists, strings and numbers, got a \`${type}\``);
}

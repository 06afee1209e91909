import type { History, System } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { Operator } from '../faults/operator.ts';

/** A run whose faults are healed and whose operations have ended. Its cluster still runs. */
export interface RecoveredRun {
	readonly system: System;
	readonly cluster: Cluster;
	readonly operator: Operator;
	readonly history: History;
	readonly signal: AbortSignal | undefined;
}

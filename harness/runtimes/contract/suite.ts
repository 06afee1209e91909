import type { ClusterFault, ClusterFaultKind, NodeId } from '../../model/index.ts';
import type { ContractOptions } from './options.ts';
import type { ContractSession } from './session.ts';

export const nodes: readonly NodeId[] = ['n1', 'n2', 'n3'];
/** Enough time for messages in transit to arrive. */
export const settleMs = 300;

/** A cluster that all fault tests share. Each test leaves it healed. */
export interface ContractSuite {
	readonly options: ContractOptions;
	/** Available during the tests. */
	session(): ContractSession;
	supports(kind: ClusterFaultKind): boolean;
	/** Injects a fault during a function call. */
	withFault(fault: ClusterFault, during: () => Promise<void>): Promise<void>;
}

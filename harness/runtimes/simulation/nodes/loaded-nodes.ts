import type { CreateNode, NodeId, Storage, UnsimulatedCall } from '../../../model/index.ts';
import type { CrashState } from '../../fault-point-observer.ts';
import type { NodeFiles } from '../node-view.ts';

/** The program of all nodes of a cluster. */
export interface LoadedNodes {
	readonly createNode: CreateNode;
	/** The real-time limit for one event, if the program's own process does most of the work and has its own limit. */
	readonly eventRealMs?: number;
	/** @param disk a copy: opening it may repair it */
	openFiles(node: NodeId, disk: Storage): NodeFiles;
	/** The owners and modes of a Linux node's files, including deleted ones. */
	ownersOf?(node: NodeId): CrashState['owners'];
	/** The folder in which a node's Linux program starts. */
	workingFolderOf?(node: NodeId): string | undefined;
	/** The host files that programs have used so far, if they can use any. */
	usedFiles?(): readonly string[];
	/** Whether threads of Linux programs stall at hardware breakpoints. */
	usesBreakpoints?(): boolean;
	/** What Linux programs have done so far: see `workWeights`. */
	work?(): number;
	/** What Linux programs have used so far, and the simulation has ignored or refused. */
	unsimulated?(): readonly UnsimulatedCall[];
	/** Call it after all nodes have stopped. */
	dispose?(): void;
}

import {
	type ClusterFaultKind,
	type FaultKind,
	isConnectionKind,
	needsExternalNode,
	needsOf,
	type Program,
	type RuntimeName,
	type RuntimeTraits,
	type ServerProgram,
} from '../model/index.ts';
import type { Cluster } from './cluster.ts';
import type { Deployment } from './deployment.ts';
import { needsSimulatedLinux, type Support, supported } from './support.ts';

/** An environment for nodes. All three runtimes pass the test suite in `contract/`. */
export interface Runtime<Running extends Cluster = Cluster> {
	readonly name: RuntimeName;
	readonly traits: RuntimeTraits;
	/** Whether the program can run here. */
	runs(program: Program): Support;
	/** Whether this kind of fault can be injected into the program here. */
	supports(kind: ClusterFaultKind, program: Program): Support;
	/** Whether a crash can lose unsynced writes. */
	supportsPowerFailure(program: Program): Support;
	/** Starts every node. If one does not become ready, removes everything and rejects with a `RuntimeError`. */
	deploy(deployment: Deployment): Promise<Running>;
}

/**
 * Whether a runtime supports faults of this kind for a program. It must support all faults that they consist of.
 *
 * @param program default: a program that is written against `NodeContext`, or an executable or a server if the fault needs one
 */
export function supportOf(
	runtime: Pick<Runtime, 'supports'>,
	kind: FaultKind,
	program: Program = anyProgramFor(kind),
): Support {
	const lacking = needsOf(kind)
		.map((need) => runtime.supports(need, program))
		.find((support) => !support.supported);
	return lacking ?? supported;
}

function anyProgramFor(kind: FaultKind): Program {
	if (needsExternalNode(kind)) {
		return {
			kind: 'roles',
			roles: [{ nodes: ['stub'], server: anyServer, after: [], isExternal: true, isContact: false }],
		};
	}
	if (isConnectionKind(kind) || kind === 'stop' || kind === 'new-address') return anyServer;
	return needsSimulatedLinux(kind) ? anyExecutable : anyContextProgram;
}

const anyServer: ServerProgram = { kind: 'server', command: () => ['true'], port: 80 };

const anyExecutable: Program = { kind: 'executable', command: ['true'] };

const anyContextProgram: Program = {
	kind: 'node',
	createNode() {
		throw new Error('This program only stands for others of its kind');
	},
};

import { type CreateNode, dependenciesOf, type NodeId, UsageError } from '../../../model/index.ts';
import type { NodeExit } from '../../exits.ts';
import { epochMs } from '../engine/epoch.ts';
import type { MachineFiles } from '../linux/machine/linux-machine.ts';
import type { LoadedNodes } from '../nodes/loaded-nodes.ts';
import { addressOf } from '../os/network/addresses.ts';
import { type ServerEnvironment, serverNode } from '../os/server-node.ts';
import type { SimulatedRole } from '../os/simulated-role.ts';
import type { Setups } from '../setup/run-setup.ts';
import { loadLinuxNodes } from './linux-nodes.ts';

/** The interval at which a node polls its dependencies, in milliseconds. */
const dependencyIntervalMs = 100;

export interface ServerNodesOptions {
	readonly roles: readonly (SimulatedRole & MachineFiles)[];
	readonly hasStalls: boolean;
	readonly setups?: Setups;
}

/** Loads the nodes of all roles. A node starts when those that it depends on are ready. */
export function loadServerNodes(options: ServerNodesOptions, environment: ServerEnvironment): LoadedNodes {
	const { roles, hasStalls, setups } = options;
	const roleOf = new Map(roles.flatMap((role) => role.nodes.map((node) => [node, role] as const)));
	assertDistinctAddresses([...roleOf.keys()]);
	const ready = new Set<NodeId>();
	/** Nodes that have met their condition. As in Compose, a restart does not repeat the check. */
	const met = new Set<NodeId>();
	const isAwaited = (node: NodeId): boolean =>
		!ready.has(node) || (roleOf.get(node)?.condition !== undefined && !met.has(node));
	const isUnchecked = (node: NodeId): boolean => roleOf.get(node)?.program.port === 0 && !roleOf.get(node)?.condition;
	const common = {
		...environment,
		epochMs,
		portOf: (node: NodeId): number => roleOf.get(node)?.program.port ?? 0,
		ready(node: NodeId): void {
			ready.add(node);
			environment.ready(node);
		},
		exited(node: NodeId, exit: NodeExit, replaced?: NodeExit): void {
			// The same object may be replaced by a later exit.
			if (roleOf.get(node)?.after.some(isUnchecked)) Object.assign(exit, { mayLackDependency: true });
			environment.exited?.(node, exit, replaced);
		},
	};
	const loaded = roles.map(
		({
			program: given,
			workingFolder,
			after,
			nodes,
			members,
			hostNames,
			extraHosts = [],
			condition,
			image,
			places,
		}) => {
			const program: typeof given = condition
				? { ...given, command: ({ node }) => (met.has(node) ? condition.after : condition.before) }
				: given;
			const before = (node: NodeId): readonly NodeId[] =>
				dependenciesOf({ nodes, after }, program, node).filter((other) => roleOf.has(other));
			return loadLinuxNodes(
				hasStalls,
				workingFolder,
				(programs) => {
					const createNode = serverNode(programs, { ...common, program, members, hostNames, extraHosts });
					const watched = condition ? watchingLog(createNode, condition.line, (node) => met.add(node)) : createNode;
					return startingAfter(watched, (node) => !before(node).some(isAwaited));
				},
				environment.crashState,
				setups,
				{ image, places },
			);
		},
	);
	return merge(loaded, (node) => loaded[roles.indexOf(roleOf.get(node)!)]!);
}

function merge(all: readonly LoadedNodes[], of: (node: NodeId) => LoadedNodes): LoadedNodes {
	return {
		...all[0],
		createNode: (context) => of(context.id).createNode(context),
		openFiles: (node, disk) => of(node).openFiles(node, disk),
		ownersOf: (node) => of(node).ownersOf?.(node) ?? [],
		workingFolderOf: (node) => of(node).workingFolderOf?.(node),
		usedFiles: () => [...new Set(all.flatMap((one) => one.usedFiles?.() ?? []))],
		usesBreakpoints: () => all.some((one) => one.usesBreakpoints?.()),
		work: () => all.reduce((sum, one) => sum + (one.work?.() ?? 0), 0),
		unsimulated: () => all.flatMap((one) => one.unsimulated?.() ?? []),
		dispose() {
			for (const one of all) one.dispose?.();
		},
	};
}

/** The address of a node is a hash of its name. */
function assertDistinctAddresses(nodes: readonly NodeId[]): void {
	for (const node of nodes) {
		const first = nodes.find((other) => addressOf(other) === addressOf(node));
		if (first !== node)
			throw new UsageError(`The nodes \`${first}\` and \`${node}\` would have the same address. Rename one of them`);
	}
}

/** Calls `seen` when a node logs a line that ends with this text. */
function watchingLog(createNode: CreateNode, text: string, seen: (node: NodeId) => void): CreateNode {
	return (context) => {
		const log = (line: string): void => {
			if (line.endsWith(text)) seen(context.id);
			context.log(line);
		};
		return createNode(Object.create(context, { log: { value: log } }));
	};
}

/** Delays a start until a condition holds. */
function startingAfter(createNode: CreateNode, mayStart: (node: NodeId) => boolean): CreateNode {
	return (context) => {
		const node = createNode(context);
		const start = node.start.bind(node);
		node.start = () => {
			if (mayStart(context.id)) start();
			else context.setTimer('dependencies', dependencyIntervalMs, () => node.start());
		};
		return node;
	};
}

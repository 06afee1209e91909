import type { CreateNode, NodeId } from '../../../model/index.ts';
import { type LinuxPrograms, linuxPrograms } from '../linux/index.ts';
import type { LoadedNodes } from '../nodes/loaded-nodes.ts';
import { type ServerEnvironment, serverNode } from '../os/server-node.ts';
import { conditionMet } from './conditions.ts';
import type { SimulatedServices } from './simulated-service.ts';

/** The interval at which a service polls its dependencies, in milliseconds. */
const dependencyIntervalMs = 100;

/** The nodes of a Compose project: each has the files and the program of its service. */
export function loadServices(
	hasStalls: boolean,
	services: SimulatedServices,
	environment: ServerEnvironment,
	epochMs: number,
): LoadedNodes {
	const ready = new Set<NodeId>();
	/** Nodes that have met their condition. As in Compose, a restart does not repeat the check. */
	const met = new Set<NodeId>();
	const isAwaited = (node: NodeId): boolean =>
		!ready.has(node) || (services.get(node)?.condition !== undefined && !met.has(node));
	const programs = new Map<NodeId, LinuxPrograms>();
	const nodes = new Map<NodeId, CreateNode>();
	const portOf = (node: NodeId): number => services.get(node)?.program.port ?? 0;
	for (const [node, { program, image, workingFolder, after, condition }] of services) {
		const loaded = linuxPrograms(workingFolder, () => ({ image, owners: environment.crashState?.owners }), hasStalls);
		programs.set(node, loaded);
		const createNode = serverNode(loaded, {
			...environment,
			program: condition
				? { ...program, command: () => (met.has(node) ? condition.after : condition.before) }
				: program,
			epochMs,
			portOf,
			ready(id) {
				ready.add(id);
				environment.ready(id);
			},
		});
		const before = after.filter((other) => services.has(other));
		const watched = condition ? watchingLog(createNode, conditionMet, () => met.add(node)) : createNode;
		nodes.set(
			node,
			startingAfter(watched, () => !before.some(isAwaited)),
		);
	}
	const programsOf = (node: NodeId): LinuxPrograms => programs.get(node)!;
	return {
		createNode: (context) => nodes.get(context.id)!(context),
		openFiles: (node, disk) => programsOf(node).openFiles(node, disk),
		ownersOf: (node) => programsOf(node).ownersOf(node),
		usesBreakpoints: () => [...programs.values()].some((loaded) => loaded.usesBreakpoints()),
		unsimulated: () => [...programs.values()].flatMap((loaded) => loaded.unsimulated()),
		dispose() {
			for (const loaded of programs.values()) loaded.dispose();
		},
	};
}

/** Calls `seen` when the node logs a line that ends with this text. */
function watchingLog(createNode: CreateNode, text: string, seen: () => void): CreateNode {
	return (context) => {
		const log = (line: string): void => {
			if (line.endsWith(text)) seen();
			context.log(line);
		};
		return createNode(Object.create(context, { log: { value: log } }));
	};
}

/** Delays a start until a condition holds. */
function startingAfter(createNode: CreateNode, mayStart: () => boolean): CreateNode {
	return (context) => {
		const node = createNode(context);
		const start = node.start.bind(node);
		node.start = () => {
			if (mayStart()) start();
			else context.setTimer('dependencies', dependencyIntervalMs, () => node.start());
		};
		return node;
	};
}

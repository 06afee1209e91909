import type { ScriptContext } from '../client/script.ts';
import type { ClusterView, Nemesis, NodeChoice } from '../fault/nemesis.ts';
import { chosenNodes, nodesNamed } from '../fault/node-choice.ts';
import type { NodeId } from '../node/message.ts';
import { didYouMean, UsageError } from '../support/errors.ts';
import type { JsonValue } from '../support/json.ts';
import { countOf } from '../support/words.ts';

/** What the code of an action can use. */
export interface ActionContext extends ScriptContext {
	/** The node on which the operator acts. */
	readonly node: NodeId;
	/** The node that has the name of each role with a standby. A failover changes it. */
	readonly primaries: Map<string, NodeId>;
	/** Whether the system must serve without a minority (`--heal quorum`). An action must then leave its voters as they are. */
	readonly healsOnlyQuorum: boolean;
}

/** What the restore of a backup can use. */
export interface RestoreContext extends ActionContext {
	/**
	 * Runs a script of `sh` on the host, in a new folder with these files, and returns its output. It gets only the variable
	 * `PATH`, and no virtual time passes. Throws if it fails or takes more than 60 s.
	 */
	runOnHost(script: string, files?: Readonly<Record<string, Uint8Array>>): string;
}

/** Something that an operator does to a running system, such as a compaction or a failover. */
export interface Action {
	/** Resolves when the system has done it, or has accepted the order. It may reject while faults are active. */
	run(context: ActionContext): Promise<unknown>;
	/** The role whose nodes are its `nodes`, or one node. Default: all nodes. */
	readonly role?: string;
	/** Selects those of them from which its `node` is drawn. Default: all. */
	among?(nodes: readonly NodeId[]): readonly NodeId[];
	/** The smallest number of these nodes with which it is possible. Default: 1. */
	readonly nodeCountMin?: number;
	/** The largest number of these nodes with which it is possible. Default: any. */
	readonly nodeCountMax?: number;
	/** Operations may fail while it runs, as during a fault. */
	readonly interruptsService?: true;
	/** False if a deployment does not get it from the server of a role, because it needs that server's own tables or settings. */
	readonly isInherited?: boolean;
	/** The time after which it counts as failed, in milliseconds. Default: 10,000. */
	readonly timeoutMs?: number;
	/**
	 * Makes the action a backup. After the run, this function gets what `run` has returned, restores it, and returns the
	 * values that it contains, as a list or by their keys. They must include every write that was acknowledged before
	 * `run` began, unless a later write has replaced it.
	 */
	restore?(context: RestoreContext, backup: unknown): Promise<readonly JsonValue[] | ReplicaState['data']>;
	/** For a backup: the function of the operations that add values which nothing deletes. Default: `add`. */
	readonly writes?: string;
}

/** How to ask a node for its own copy of replicated data. */
export interface ReplicaData {
	/** The role whose nodes are replicas of each other. Default: all nodes. */
	readonly role?: string;
	/** Reads the data of `node`, which must not forward the request. */
	read(context: ActionContext): Promise<ReplicaState>;
}

/** The data of one replica. */
export interface ReplicaState {
	/** The values by their keys. */
	readonly data: { readonly [key: string]: JsonValue };
	/** Its position in the replicated log, if it has one. Replicas at the same position must have the same data. */
	readonly position?: string | number;
}

/** An action, or only its `run`. */
export type ActionDefinition = Action | Action['run'];

/** Actions by their names, which are also the names of their nemeses. */
export type Actions = Readonly<Record<string, ActionDefinition>>;

interface HasActions {
	readonly name: string;
	readonly actions?: Actions;
}

/** The nemesis that runs any action of the system. */
export const anyActionName = 'action';

/** Throws a `UsageError` if the system has no such action. */
export function actionOf({ name: system, actions = {} }: HasActions, name: string): Action {
	const action = Object.hasOwn(actions, name) ? actions[name] : undefined;
	if (action !== undefined) return typeof action === 'function' ? { run: action } : action;
	throw new UsageError(
		`Expected an action of \`${system}\`, got \`${name}\`.${didYouMean(name, Object.keys(actions))}`,
	);
}

/** The nodes of a cluster that an action is about. */
export function nodesOfAction({ role }: Pick<Action, 'role'>, nodes: readonly NodeId[]): readonly NodeId[] {
	return role === undefined ? nodes : nodesNamed(role, nodes);
}

/** Whether an action is possible with this number of its nodes. */
export function isPossibleWith({ nodeCountMin = 1, nodeCountMax = Infinity }: Action, nodeCount: number): boolean {
	return nodeCount >= nodeCountMin && nodeCount <= nodeCountMax;
}

/**
 * The actions of the server of a role, for its nodes: `vacuum` of the role `db` becomes `db-vacuum`. Backups are left out,
 * because the history of a deployment does not say what its servers must contain.
 */
export function actionsOfRole(role: string, server: HasActions, nodeCount: number): Readonly<Record<string, Action>> {
	const fitsRole = (action: Action): boolean =>
		action.restore === undefined && action.isInherited !== false && isPossibleWith(action, nodeCount);
	const names = Object.keys(server.actions ?? {}).filter((name) => fitsRole(actionOf(server, name)));
	return Object.fromEntries(names.map((name) => [`${role}-${name}`, { ...actionOf(server, name), role }]));
}

/** Throws a `UsageError` for an action that a schedule could not name, or that has no code. */
export function assertActions(system: HasActions): void {
	for (const name of Object.keys(system.actions ?? {})) {
		if (!/^[a-z][a-z\d-]*$/.test(name))
			throw new UsageError(`Expected the name of an action to look like \`rewrite-log\`, got \`${name}\``);
		if (typeof actionOf(system, name)?.run !== 'function')
			throw new UsageError(`Expected the action \`${name}\` to be a function, or an object with the function \`run\``);
	}
}

/** Throws a `UsageError` for an action or a comparison of replicas that is never possible, because the nodes are fixed. */
export function assertEnoughNodes(
	system: HasActions & { readonly replicaData?: ReplicaData },
	nodes: readonly NodeId[],
): void {
	for (const name of Object.keys(system.actions ?? {})) {
		const action = actionOf(system, name);
		const count = action && nodesOfAction(action, nodes).length;
		if (count > 0 && !isPossibleWith(action, count))
			throw new UsageError(
				`Expected the action \`${name}\` to be possible with the ${countOf(count, 'node')} of its role`,
			);
	}
	if (system.replicaData !== undefined && nodesOfAction(system.replicaData, nodes).length === 1)
		throw new UsageError('Expected the role of `replicaData` to have at least two `replicas`');
}

/** The registered nemeses and those of the system's actions. Throws a `UsageError` if an action has a reserved name. */
export function nemesesFor(system: HasActions, registered: readonly Nemesis[]): readonly Nemesis[] {
	const names = Object.keys(system.actions ?? {});
	if (names.length === 0) return registered;
	const reserved = [anyActionName, 'swarm', 'none', 'heal', 'cut', ...registered.map(({ name }) => name)];
	const taken = names.find((name) => reserved.includes(name));
	if (taken !== undefined)
		throw new UsageError(`Expected another name for the action \`${taken}\`, because a nemesis has this one`);
	return [...registered, ...actionNemesesOf(system), nemesisOf(system, anyActionName, names)];
}

/** One nemesis for each action. */
export function actionNemesesOf(system: HasActions): readonly Nemesis[] {
	return Object.keys(system.actions ?? {}).map((name) => nemesisOf(system, name, [name]));
}

function nemesisOf(system: HasActions, name: string, actions: readonly string[], choice?: NodeChoice): Nemesis {
	return {
		name,
		description: `runs ${actions.join(' or ')}, as an operator would`,
		kinds: ['action'],
		choose(view) {
			for (const action of view.random.shuffle(actions)) {
				const nodes = candidatesOf(actionOf(system, action), view, choice);
				if (nodes.length === 0) continue;
				const { interruptsService } = actionOf(system, action);
				return {
					kind: 'action',
					name: action,
					nodes: [view.random.pick(nodes)],
					...(interruptsService && { interruptsService }),
				};
			}
			return undefined;
		},
		aimedAt: (other) => nemesisOf(system, name, actions, other),
	};
}

function candidatesOf(action: Action, view: ClusterView, choice: NodeChoice | undefined): readonly NodeId[] {
	const nodes = nodesOfAction(action, view.nodes);
	if (!isPossibleWith(action, nodes.length)) return [];
	const possible = action.among?.(nodes) ?? nodes;
	if (choice === undefined) return possible;
	return chosenNodes(choice, { ...view, nodes: possible }).filter((node) => possible.includes(node));
}

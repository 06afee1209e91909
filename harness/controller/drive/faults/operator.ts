import {
	type Action,
	type ActionContext,
	type ActionFault,
	actionOf,
	type NodeId,
	nodesOfAction,
	type ScriptContext,
	type System,
	type TestOptions,
} from '../../../model/index.ts';
import type { Cluster } from '../../../runtimes/cluster.ts';
import { type CallOptions, type ClientScriptResult, callOnce, driveCall } from '../clients/call-once.ts';

/** The numbers of its clients. They are above those of the history, and each has an address in the simulation. */
const processes = { first: 50_000, count: 15_000 } as const;
const timeoutMsDefault = 10_000;

/** An action that has succeeded. */
export interface Success {
	readonly fault: ActionFault;
	/** Nanoseconds since the start of the run. */
	readonly beganAt: number;
	/** What a backup has returned. */
	readonly backup?: unknown;
}

/** Where a script runs, and for how long at most. */
export type ScriptOptions = Pick<Action, 'role' | 'timeoutMs'> &
	Pick<CallOptions, 'subject'> & { readonly node: NodeId };

/** Runs the actions of a system, each as a client of its own, while clients and faults go on. */
export class Operator {
	readonly successes: Success[] = [];
	/** The last attempt of each action, by its name. */
	readonly #tried = new Map<string, ActionFault>();
	readonly #system: System;
	readonly #healsOnlyQuorum: boolean;
	readonly #cluster: Cluster;
	readonly #failed: (error: Error) => void;
	#calls = 0;

	/** @param failed aborts the run, because the code of an action cannot work */
	constructor(system: System, { heal }: Pick<TestOptions, 'heal'>, cluster: Cluster, failed: (error: Error) => void) {
		this.#system = system;
		this.#healsOnlyQuorum = heal === 'quorum';
		this.#cluster = cluster;
		this.#failed = failed;
	}

	/** Starts an action. `ended` is called once, with the reason if it did not succeed. */
	start(fault: ActionFault, ended: (error?: string) => void): void {
		const action = actionOf(this.#system, fault.name);
		const where = { ...action, node: fault.nodes[0]!, subject: `The action \`${fault.name}\`` };
		const beganAt = this.#cluster.clock.now();
		this.#tried.set(fault.name, fault);
		const options = { ...this.#optionsOf(where), failed: this.#failed };
		callOnce(
			(context) => action.run(this.#contextOf(context, where)),
			options,
			(result) => {
				if (result.type !== 'returned') return ended(whyFailed(result, where));
				this.successes.push({ fault, beganAt, ...(action.restore && { backup: result.value }) });
				ended();
			},
		);
	}

	/** Calls a script after the run, and lets the cluster's time pass until it has ended. */
	call<Value>(
		script: (context: ActionContext) => Promise<Value>,
		where: ScriptOptions,
	): Promise<ClientScriptResult<Value>> {
		return driveCall((context) => script(this.#contextOf(context, where)), this.#optionsOf(where));
	}

	hasSucceeded(name: string): boolean {
		return this.successes.some(({ fault }) => fault.name === name);
	}

	/** The actions whose last attempt has not succeeded. One that interrupts the service, as a failover does, may work only once. */
	failing(): readonly ActionFault[] {
		return [...this.#tried.values()].filter((last) =>
			last.interruptsService ? !this.hasSucceeded(last.name) : !this.successes.some(({ fault }) => fault === last),
		);
	}

	#optionsOf({ node, subject, timeoutMs = timeoutMsDefault }: ScriptOptions): Omit<CallOptions, 'failed'> {
		const process = processes.first + (this.#calls++ % processes.count);
		return { cluster: this.#cluster, process, home: node, subject, timeoutMs };
	}

	#contextOf(context: ScriptContext, where: ScriptOptions): ActionContext {
		const nodes = nodesOfAction(where, context.nodes);
		const { primaries = new Map() } = this.#cluster;
		return { ...context, nodes, node: where.node, primaries, healsOnlyQuorum: this.#healsOnlyQuorum };
	}
}

/** Why a script did not succeed. */
export function whyFailed(
	result: Exclude<ClientScriptResult<unknown>, { readonly type: 'returned' }>,
	{ timeoutMs = timeoutMsDefault }: Pick<Action, 'timeoutMs'>,
): string {
	return result.type === 'threw' ? result.error : `it did not end within ${timeoutMs} ms`;
}

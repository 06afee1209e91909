import { type AimedFault, type FaultEvent, type GeneratorEvent, isAimed, type NodeId } from '../../../model/index.ts';

/** A triggered fault that has been injected. */
export interface TriggeredInjection {
	readonly fault: AimedFault;
	/** Whether the operation that was pending at the injection has succeeded. */
	readonly isAcknowledged: boolean;
}

/** The triggered faults that have been injected during a recording run. */
export class InjectionLog {
	/** The node on which a sync has failed, if any. */
	nodeOfFailedSync: NodeId | undefined;
	#newest: AimedFault | undefined;
	#nextCompletion: GeneratorEvent | undefined;
	#unhealed = 0;

	/** Whether a fault has been injected since the last `take`. */
	get hasNew(): boolean {
		return this.#newest !== undefined;
	}

	get areHealed(): boolean {
		return this.#unhealed === 0;
	}

	/** Returns the newest injection. Requires `hasNew`. */
	take(): TriggeredInjection {
		const fault = this.#newest!;
		this.#newest = undefined;
		return { fault, isAcknowledged: this.#nextCompletion?.type === 'ok' };
	}

	hearCompletion(completion: GeneratorEvent): void {
		this.#nextCompletion ??= completion;
	}

	onFault({ type, fault }: FaultEvent): void {
		if (!isAimed(fault)) return;
		if (type === 'inject') this.#onInjected(fault);
		else this.#unhealed--;
	}

	#onInjected(fault: AimedFault): void {
		this.#newest = fault;
		this.#nextCompletion = undefined;
		this.#unhealed++;
		if (fault.kind === 'syscall-error' && fault.at.call === 'sync') this.nodeOfFailedSync = fault.nodes[0];
	}
}

import {
	type AimedFault,
	type FaultEvent,
	type GeneratorEvent,
	isAimed,
	type NodeId,
	type RefusedFault,
} from '../../model/index.ts';

/** A fault at a place that has struck. */
export interface Strike {
	readonly fault: AimedFault;
	/** Whether the operation that was pending at the strike has succeeded. */
	readonly isAcknowledged: boolean;
}

/** The faults at places that have struck during a tour. */
export class StrikeLog {
	/** The node on which a sync has failed, if any. */
	nodeOfFailedSync: NodeId | undefined;
	#newest: AimedFault | undefined;
	#nextCompletion: GeneratorEvent | undefined;
	#unhealed = 0;

	/** Whether a fault has struck since the last `take`. */
	get hasNew(): boolean {
		return this.#newest !== undefined;
	}

	get areHealed(): boolean {
		return this.#unhealed === 0;
	}

	/** Returns the newest strike. Requires `hasNew`. */
	take(): Strike {
		const fault = this.#newest!;
		this.#newest = undefined;
		return { fault, isAcknowledged: this.#nextCompletion?.type === 'ok' };
	}

	hearCompletion(completion: GeneratorEvent): void {
		this.#nextCompletion ??= completion;
	}

	hearFault({ type, fault }: FaultEvent | RefusedFault): void {
		if (!isAimed(fault)) return;
		if (type === 'inject') this.#struck(fault);
		else this.#unhealed--;
	}

	#struck(fault: AimedFault): void {
		this.#newest = fault;
		this.#nextCompletion = undefined;
		this.#unhealed++;
		if (fault.kind === 'syscall-error' && fault.at.call === 'sync') this.nodeOfFailedSync = fault.nodes[0];
	}
}

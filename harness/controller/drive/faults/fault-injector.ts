import {
	type ActionFault,
	type Fault,
	isClusterFault,
	type LoadFault,
	type MembershipFault,
	type RepeatedFault,
} from '../../../model/index.ts';
import type { Cluster, FaultDone } from '../../../runtimes/cluster.ts';
import type { Load } from '../clients/load.ts';
import { FaultCycle } from './fault-cycle.ts';
import type { InjectDone, MembershipChanges } from './membership-changes.ts';

/** A fault that lasts until it is healed. */
export type InjectedFault = Exclude<Fault, ActionFault>;

export interface FaultInjectorEnvironment {
	readonly cluster: Cluster;
	readonly load: Load;
	/** Absent if the system has no operations for this. */
	readonly membership?: MembershipChanges | undefined;
	/** Called for an error between the injection of a fault and its healing. */
	readonly failed: (error: Error) => void;
}

/** Injects and heals cluster faults, composite faults and load faults. */
export class FaultInjector {
	readonly #cluster: Cluster;
	readonly #load: Load;
	readonly #membership: MembershipChanges | undefined;
	readonly #failed: (error: Error) => void;
	readonly #cycles = new Map<Fault, FaultCycle>();

	constructor({ cluster, load, membership, failed }: FaultInjectorEnvironment) {
		this.#cluster = cluster;
		this.#load = load;
		this.#membership = membership;
		this.#failed = failed;
	}

	inject(fault: InjectedFault, done: InjectDone): void {
		if (isClusterFault(fault)) this.#cluster.inject(fault, done);
		else if (isRepeated(fault)) this.#begin(fault, done);
		else if (isLoad(fault)) {
			this.#load.inject(fault);
			done();
		} else if (this.#membership === undefined) done(noMembership(fault));
		else this.#membership.inject(fault, done);
	}

	heal(fault: InjectedFault, done: FaultDone): void {
		if (isClusterFault(fault)) this.#cluster.heal(fault, done);
		else if (isRepeated(fault)) this.#end(fault, done);
		else if (isLoad(fault)) {
			this.#load.heal(fault);
			done();
		} else if (this.#membership === undefined) done(noMembership(fault));
		else this.#membership.heal(fault, done);
	}

	#begin(fault: RepeatedFault, done: FaultDone): void {
		const cycle = new FaultCycle(this.#cluster, fault, this.#failed);
		this.#cycles.set(fault, cycle);
		cycle.begin(done);
	}

	#end(fault: RepeatedFault, done: FaultDone): void {
		const cycle = this.#cycles.get(fault);
		this.#cycles.delete(fault);
		if (cycle === undefined) done(new Error(`The fault is not active: ${JSON.stringify(fault)}`));
		else cycle.end(done);
	}
}

function noMembership({ kind }: MembershipFault): Error {
	return new Error(`The system has no operations for ${kind}`);
}

function isRepeated(fault: Fault): fault is RepeatedFault {
	return fault.kind === 'crash-loop' || fault.kind === 'clock-strobe';
}

function isLoad(fault: Fault): fault is LoadFault {
	return fault.kind === 'burst' || fault.kind === 'client-slow' || fault.kind === 'client-crash';
}

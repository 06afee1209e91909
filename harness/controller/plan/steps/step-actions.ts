import { actionNemesesOf, type FaultEvent, type Nemesis, type System } from '../../../model/index.ts';

/** The nemeses with which a recording run runs the actions of a system, so that their file operations are fault points. */
export class StepActions {
	readonly nemeses: readonly Nemesis[];
	#running = 0;

	constructor(system: System) {
		this.nemeses = actionNemesesOf(system).map((action) => ({ ...action, name: `steps-action-${action.name}` }));
	}

	get haveEnded(): boolean {
		return this.#running === 0;
	}

	onFault({ type, fault }: FaultEvent): void {
		if (fault.kind === 'action') this.#running += type === 'inject' ? 1 : -1;
	}
}

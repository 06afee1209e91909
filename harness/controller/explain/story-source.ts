import type { FaultEvent, History, NodeId, System, Verdict } from '../../model/index.ts';

/** The run that a story is about. */
export interface StorySource {
	readonly system: Pick<System, 'describeChange'>;
	readonly nodes: readonly NodeId[];
	/** The nodes that no client contacts. Any answer may depend on them. */
	readonly backends?: readonly NodeId[];
	/** Set for simulated Linux programs. Their traces cannot show which file matters, so that is left to the diagnosis. */
	readonly omitsFiles?: boolean;
	readonly history: History;
	readonly faults: readonly FaultEvent[];
	readonly checkers: Verdict['checkers'];
}

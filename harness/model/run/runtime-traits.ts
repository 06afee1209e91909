/** Properties of a runtime that do not depend on the program. */
export interface RuntimeTraits {
	/** Time is virtual, and the same seed gives the same run, event by event. */
	readonly deterministic: boolean;
	/** Records the messages between nodes. Otherwise only the states that nodes report are known. */
	readonly seesMessages: boolean;
	/** The runtime supports `--delays 100ms`. */
	readonly setsDelays: boolean;
	/** Nodes run in containers, and the image can be chosen. */
	readonly hasImages: boolean;
}

/** The name of a runtime: `sim`, `process` or `docker`. */
export type RuntimeName = 'sim' | 'process' | 'docker';

const runtimes: Readonly<Record<RuntimeName, RuntimeTraits>> = {
	sim: { deterministic: true, seesMessages: true, setsDelays: true, hasImages: false },
	process: { deterministic: false, seesMessages: true, setsDelays: true, hasImages: false },
	docker: { deterministic: false, seesMessages: false, setsDelays: false, hasImages: true },
};

/** Every runtime, in the order in which a campaign uses them. */
export const runtimeNames: readonly RuntimeName[] = Object.keys(runtimes) as RuntimeName[];

/** The properties of a runtime by its name. */
export function traitsOf(runtime: RuntimeName): RuntimeTraits {
	return runtimes[runtime];
}

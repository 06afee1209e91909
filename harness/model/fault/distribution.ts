/** The distribution of a duration, in milliseconds. */
export type Distribution =
	| { readonly kind: 'constant'; readonly ms: number }
	| { readonly kind: 'uniform'; readonly minMs: number; readonly maxMs: number }
	/** `minMs` plus an exponentially distributed time with this mean: most durations are short, a few are long. */
	| { readonly kind: 'exponential'; readonly minMs: number; readonly meanMs: number }
	/**
	 * Durations with a long tail, as in a congested network: the bounded Pareto distribution of shape 1. Half of the
	 * durations are below twice `minMs`, one in ten is above ten times `minMs`, and one in a hundred above a hundred
	 * times. None is above `maxMs`.
	 */
	| { readonly kind: 'long-tail'; readonly minMs: number; readonly maxMs: number };

import type { Delays, Distribution } from '../../../model/index.ts';
import { drawNanos, withMean } from '../../shared/distribution.ts';
import type { DelayEnvironment, LinkDelays } from './delay-environment.ts';
import { priorityDelays } from './priority-delays.ts';

export function linkDelays(environment: DelayEnvironment): LinkDelays {
	const { delays, options } = environment;
	switch (delays?.kind) {
		case undefined:
			return drawn(options.latency);
		case 'drawn':
			return until(delays.untilMs, drawn(withMean(delays.meanMs)), environment);
		case 'priorities':
			return until(delays.untilMs, priorityDelays(environment), environment);
		case 'adversary':
			return until(delays.untilMs, adversaryDelays(environment), environment);
		case 'constant':
			return constant(delays, options.latency);
	}
}

function drawn(latency: Distribution): LinkDelays {
	return (_from, _to, random) => () => drawNanos(latency, random);
}

/** After `ms`, the network has the default delays of the runtime. */
function until(ms: number | undefined, before: LinkDelays, { options, now }: DelayEnvironment): LinkDelays {
	if (ms === undefined) return before;
	const afterwards = drawn(options.latency);
	return (from, to, random) => {
		const early = before(from, to, random);
		const late = afterwards(from, to, random);
		return () => (now() < ms * 1e6 ? early() : late());
	};
}

function constant({ ms, except = [] }: Extract<Delays, { kind: 'constant' }>, latency: Distribution): LinkDelays {
	const nanos = Math.round(ms * 1e6);
	const drawnAsWell = drawn(latency);
	return (from, to, random) => {
		const isExcepted = except.some((link) => link.from === from && link.to === to);
		return isExcepted ? drawnAsWell(from, to, random) : () => nanos;
	};
}

/** Longer than the timeouts of most protocols. */
const lateNanos = 300 * 1e6;
/** The node that seems to have crashed. */
const lastNanos = 4 * lateNanos;

/**
 * The adversary of Fischer, Lynch and Paterson, *Impossibility of Distributed Consensus with One Faulty Process* (JACM 1985): it loses
 * no message, but sets the delay of each. Messages within each half of the nodes arrive at once. Messages between the halves arrive
 * after the receiver has started a new round. If the number of nodes is odd, messages of the last node arrive after every timeout.
 * So neither half has a majority, and each receives only old messages of the other.
 */
function adversaryDelays({ options, nodes }: DelayEnvironment): LinkDelays {
	const half = nodes.length >> 1;
	const sideOf = (name: string): number => Math.floor(nodes.indexOf(name) / half);
	return (from, to, random) => {
		const areNodes = nodes.includes(from) && nodes.includes(to) && from !== to;
		const a = sideOf(from);
		const b = sideOf(to);
		const late = !areNodes || a === b ? 0 : Math.max(a, b) > 1 ? lastNanos : lateNanos;
		return () => late + drawNanos(options.latency, random);
	};
}

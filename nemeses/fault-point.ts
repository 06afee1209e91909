/**
 * Faults at rarely reached syscalls of a simulated Linux program. A fault at a random time mostly hits a program that waits, or its
 * busiest loop. The bugs are in the code that rotates a log, writes a snapshot or recovers. These nemeses spread the faults
 * of one run over fault points instead of time, as Legolas does (Wu et al., NSDI 2024).
 */
import {
	type AimedFault,
	type ClusterView,
	describeFaultPoint,
	type FaultPointCall,
	type Nemesis,
	type ReachedCall,
} from '../harness/model/index.ts';

/** A crash after one of these leaves the same files as a crash before it. */
const ignoredCalls: readonly FaultPointCall[] = ['open', 'read'];
/** The probability of an injection at a fault point that has never had this kind of fault. It is below 1, so that seeds differ. */
const untriedChance = 3 / 4;
/** Each wait remembers at most this many earlier calls at a fault point. Otherwise a long run would have ever fewer injections. */
const rememberedCalls = 3;

/** Kills a node at a rarely reached fault point. */
export const faultPointKill: Nemesis = atRareFaultPoints(
	{ name: 'fault-point-kill', description: 'kills a node at a rarely reached syscall', kinds: ['crash'] },
	({ node, at }) => ({ kind: 'crash', nodes: [node], at }),
);

/** Cuts the power of a node at a rarely reached fault point. */
export const faultPointPowerFailure: Nemesis = atRareFaultPoints(
	{
		name: 'fault-point-power-failure',
		description: 'cuts the power of a node at a rarely reached syscall',
		kinds: ['crash'],
		cutsPower: true,
	},
	({ node, at }, { random }) => ({
		kind: 'crash',
		nodes: [node],
		unsynced: random.pick(['lost', 'torn'] as const),
		at,
	}),
);

/** Makes a rarely reached syscall fail, with an error that Linux can return for it. It prefers syncs, whose errors are most often mishandled. */
export const faultPointError: Nemesis = atRareFaultPoints(
	{ name: 'fault-point-error', description: 'makes a rarely reached syscall fail', kinds: ['syscall-error'] },
	({ node, at, errors }, { random }) =>
		errors.length === 0 ? undefined : { kind: 'syscall-error', nodes: [node], error: random.pick(errors), at },
	({ at }) => (at.call === 'sync' ? 1 : 1 / 4),
);

/** Blocks one thread in a rarely reached syscall, while the other threads and nodes go on. */
export const faultPointSlow: Nemesis = atRareFaultPoints(
	{ name: 'fault-point-slow', description: 'blocks one thread in a rarely reached syscall', kinds: ['syscall-slow'] },
	({ node, at }) => ({ kind: 'syscall-slow', nodes: [node], at }),
);

/** Holds back an answer of another node until the caller gives up, and then others until just before and just after that moment. */
export const faultPointLateAnswer: Nemesis = aroundTimeout('answer');

/** The same for a request. */
export const faultPointLateRequest: Nemesis = aroundTimeout('request');

export const faultPoints: readonly Nemesis[] = [
	faultPointKill,
	faultPointPowerFailure,
	faultPointError,
	faultPointSlow,
	faultPointLateAnswer,
	faultPointLateRequest,
];

function aroundTimeout(message: 'answer' | 'request'): Nemesis {
	const kind = `connection-late-${message}` as const;
	const description = `measures the timeout of a call to another node, and delays its ${message} until just before and after it`;
	return atRareFaultPoints(
		{ name: `fault-point-late-${message}`, description, kinds: [kind] },
		({ node, at, connectionEffects }) =>
			connectionEffects?.includes(`late-${message}`) ? { kind, nodes: [node], probability: 0, at } : undefined,
	);
}

/**
 * Begins with a fault point that has not had its kind of fault. Among the others it prefers rare ones, and those that have not had it
 * beside the fault that is active now.
 *
 * @param weightOf from 0 to 1
 */
function atRareFaultPoints(
	traits: Pick<Nemesis, 'name' | 'description' | 'kinds' | 'cutsPower'>,
	faultAt: (call: ReachedCall, view: ClusterView) => AimedFault | undefined,
	weightOf: (call: ReachedCall) => number = () => 1,
): Nemesis {
	return {
		...traits,
		description: `${traits.description}; only for simulated Linux programs`,
		choose: () => undefined,
		waitForCall(view, noveltyOf) {
			for (const [faultPoint, calls] of view.notes)
				view.notes.set(faultPoint, Math.min(Number(calls), rememberedCalls));
			// A nemesis that is less eager gets further into a sequence of rare calls.
			const eagerness = 1 / (2 << view.random.integer(0, 3));
			return (call) => {
				if (ignoredCalls.includes(call.at.call) || !view.nodes.includes(call.node)) return undefined;
				const fault = faultAt(call, view);
				if (fault === undefined) return undefined;
				const rarity = 1 / count(view, describeFaultPoint(call.at));
				const chance = eagerness * rarity * weightOf(call);
				const chances = { faultPoint: untriedChance, kind: untriedChance, combination: chance, nothing: chance / 2 };
				return view.random.chance(chances[noveltyOf(fault)]) ? fault : undefined;
			};
		},
	};
}

/** Returns the new count. */
function count({ notes }: ClusterView, name: string): number {
	const counted = Number(notes.get(name) ?? 0) + 1;
	notes.set(name, counted);
	return counted;
}

import { clients, nemesis, once, phases, sequence, sleepMs, timetable } from '../../generator/index.ts';
import { faultTraits, type Generator, type Nemesis, type Workload } from '../../model/index.ts';

/** Kills all nodes while the clients are idle. */
export const idleKill: Nemesis = {
	name: 'idle-kill',
	description: 'kills all nodes while the clients are idle',
	kinds: ['crash'],
	choose: ({ nodes }) => ({ kind: 'crash', nodes }),
};

/** Cuts the power of all nodes while the clients are idle. */
export const idlePowerFailure: Nemesis = {
	name: 'idle-power-failure',
	description: 'cuts the power of all nodes while the clients are idle',
	kinds: ['crash'],
	cutsPower: true,
	choose: ({ nodes }) => ({ kind: 'crash', nodes, unsynced: 'lost' }),
};

/** Many servers flush their memory to disk once a second, so wait longer than that. */
const idleMs = 2000;
const downMs = 50;

/**
 * The idle crashes that correspond to a run's nemeses. Data that survives them is expected to survive the other crashes
 * too.
 */
export function idleCrashesOf(
	{ preparation }: Pick<Workload, 'preparation'>,
	nemeses: readonly Nemesis[],
): readonly Nemesis[] {
	if (preparation?.afterCrash === undefined) return [];
	if (!nemeses.some(({ kinds }) => kinds.some((kind) => faultTraits[kind].restart !== 'never'))) return [];
	const cutPower = nemeses.some((nemesis) => nemesis.cutsPower ?? nemesis.withoutPowerFailures !== undefined);
	return cutPower ? [idleKill, idlePowerFailure] : [idleKill];
}

/** Ends when the fault has taken effect. In real time a kill can take longer than `downMs`, and an earlier heal would do nothing. */
function injected(name: string): Generator {
	return timetable([{ atMs: 0, f: 'inject', nemesis: name }]);
}

/** Injects each crash once. `after` gives the operations that follow each of them. */
export function idleCrashes(crashes: readonly Nemesis[], after: () => Generator): Generator {
	return phases(
		sleepMs(crashes.length === 0 ? 0 : idleMs),
		...crashes.flatMap(({ name }) => [
			nemesis(sequence([injected(name), sleepMs(downMs), once({ f: 'heal', value: name })])),
			clients(after()),
		]),
	);
}

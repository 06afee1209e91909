import type { Anomaly, History, StoryStep, TracedCall } from '../../model/index.ts';
import { endOf, isChange, type Proof } from '../proof.ts';

/** More syncs than these say nothing at a glance. */
const syncsMax = 4;

/**
 * The syncs during a change that had its effect twice. They show the code of both commits to an embedded database, whose
 * statements are not on the wire. Returns none if another change was in progress, because they might be its syncs.
 */
export function commitSteps(
	{ kind, type }: Anomaly,
	{ change }: Proof,
	history: History,
	calls: readonly TracedCall[],
): readonly StoryStep[] {
	if (change === undefined || !(kind ?? type).startsWith('doubled-')) return [];
	const from = change.invokedAt;
	const to = endOf(change, history);
	const isAlone = [...history.operations()].every(
		(other) =>
			other.invoked === change.invoked || !isChange(other) || other.invokedAt > to || endOf(other, history) < from,
	);
	const syncs = calls.filter(({ call, time, error }) => call === 'sync' && !error && time >= from && time <= to);
	if (!isAlone || syncs.length < 2 || syncs.length > syncsMax) return [];
	return syncs.map(({ time, node, path, frames }) => {
		return { time, kind: 'state', subject: node, text: `${node} syncs ${path}`, ...(frames && { frames }) };
	});
}

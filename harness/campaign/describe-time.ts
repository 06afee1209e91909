import type { PhaseKind, TimeByPhase } from '../model/support/phases.ts';
import { formatDuration, listOf } from '../model/support/words.ts';

const phases: Readonly<Record<PhaseKind, { readonly name: string; readonly remedy: string }>> = {
	start: { name: 'starting the nodes', remedy: 'A larger `--budget` helps, or a server that does less at its start' },
	learning: { name: 'learning the API', remedy: "`--hints 'only /path'` learns fewer resources" },
	operations: { name: 'the operations', remedy: 'A shorter `--time` or a lower `--rate` makes a run cheaper' },
	recovery: { name: 'the operations after the faults', remedy: 'A shorter `--recovery` makes a run cheaper' },
	wait: { name: 'waiting for a recovery or for work', remedy: '`--recovery-limit 30s` shortens these waits' },
	check: { name: 'checking', remedy: 'A shorter `--time` or a lower `--concurrency` makes a history easier to check' },
};

/** Says where the time of a campaign went, and which option shortens the largest part. Empty if nothing was measured. */
export function describeTime(time: TimeByPhase): string {
	const parts = (Object.entries(time) as [PhaseKind, number][])
		.filter(([, ms]) => ms >= 100)
		.sort((a, b) => b[1] - a[1]);
	if (parts[0] === undefined) return '';
	const spent = parts.map(([kind, ms]) => `${phases[kind].name} (${formatDuration(ms * 1e6, 2)})`);
	return `The time went into ${listOf(spent)}. ${phases[parts[0][0]].remedy}.`;
}

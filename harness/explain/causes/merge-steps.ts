import type { StoryStep } from '../../model/index.ts';
import { type DiskEvidence, isFailed } from './evidence.ts';
import type { CauseStep } from './finding.ts';

/**
 * Inserts the steps of a finding into a story. Calls, answers and a crash often have the same time, and their order is
 * what matters. A failed call that the story has already is not repeated.
 */
export function mergeSteps(
	story: readonly StoryStep[],
	steps: readonly CauseStep[],
	evidence: DiskEvidence,
): readonly StoryStep[] {
	const merged = story.map((step) => ({ step, order: orderOf(step, evidence) }));
	for (const { order, ...step } of steps) {
		if (merged.some((one) => one.order === order)) continue;
		const next = merged.findIndex(
			(one) => one.step.time > step.time || (one.step.time === step.time && one.order > order),
		);
		merged.splice(next < 0 ? merged.length : next, 0, { step, order });
	}
	return merged.map(({ step }) => step);
}

/** The order of the answer, the failed call or the crash that a step tells; -1 for other steps, which come first. */
function orderOf({ time, kind, subject, text }: StoryStep, { calls, crashes }: DiskEvidence): number {
	const then = calls.filter((call) => call.time === time);
	if (kind !== 'fault')
		return then.findLast(({ client }) => client === `c${subject}`)?.order ?? (kind === 'anomaly' ? Infinity : -1);
	if (text.includes('(SIGTERM')) return -1;
	const failed = then.find(
		(call) =>
			isFailed(call) &&
			call.node === subject &&
			text.startsWith(`${call.syscall} of ${call.path} ${call.error ? 'fails' : 'writes'}`),
	);
	const crash = crashes.find((one) => one.time === time);
	return failed?.order ?? (crash === undefined ? -1 : crash.order - 0.5);
}

import { allowedDelayMs, type CheckerChoice, type TestOptions, usualRecoveryMs } from '../../model/index.ts';

const progress = 'progress';

/** Whether the clients stop with the faults. A run with `steps` has no recovery time. */
export function isQuiet({ recoveryLoad, steps }: TestOptions): boolean {
	return recoveryLoad === 'off' && steps === undefined;
}

/** Passes `--recovery-limit` to the checker `progress`, and adds that checker if the workload lacks it. */
export function withRecoveryLimit(
	checkers: readonly CheckerChoice[],
	boundMs: number | undefined,
): readonly CheckerChoice[] {
	if (boundMs === undefined) return checkers;
	const all = checkers.some(({ checker }) => checker === progress) ? checkers : [...checkers, { checker: progress }];
	return all.map((choice) =>
		choice.checker === progress ? { ...choice, options: { ...choice.options, boundMs } } : choice,
	);
}

/** The limit that the checker `progress` requires, in milliseconds. */
export function recoveryLimitOf(checkers: readonly CheckerChoice[]): number | undefined {
	const boundMs = checkers.find(({ checker }) => checker === progress)?.options?.['boundMs'];
	return typeof boundMs === 'number' ? boundMs : undefined;
}

/** How long a recovery may take before it is to review, in milliseconds. */
export function expectedRecoveryOf(checkers: readonly CheckerChoice[], allow: readonly string[]): number {
	const own = checkers.find(({ checker }) => checker === progress)?.options?.['expectedMs'];
	const expectedMs = typeof own === 'number' ? own : usualRecoveryMs;
	return Math.max(recoveryLimitOf(checkers) ?? expectedMs, allowedDelayMs('recovery', allow) ?? 0);
}

/** Tells the checker `progress` how long a recovery may take. */
export function withExpectedRecovery(checkers: readonly CheckerChoice[], expectedMs: number): readonly CheckerChoice[] {
	return checkers.map((choice) =>
		choice.checker === progress && expectedMs > usualRecoveryMs
			? { ...choice, options: { ...choice.options, expectedMs } }
			: choice,
	);
}

import type { ShrinkOptions, Shrunk } from './shrunk.ts';
import { sizeOf } from './trials/candidate.ts';
import { type Trials, TrialsEnded } from './trials/trials.ts';

export type Pass = readonly [name: string, run: (trials: Trials) => Promise<void>];

const roundsMax = 4;

/** Runs the steps of a search, and returns why it ended. */
export async function search(
	steps: () => Promise<Shrunk['ended']>,
	signal: AbortSignal | undefined,
): Promise<Shrunk['ended']> {
	try {
		return await steps();
	} catch (error) {
		if (error instanceof TrialsEnded) return error.reason;
		if (signal?.aborted !== true) throw error;
		return signal.reason instanceof TrialsEnded ? signal.reason.reason : 'interrupted';
	}
}

/** Repeats the passes until a round changes nothing, or until the limit of rounds. */
export async function untilFixedPoint(
	trials: Trials,
	passesOf: (round: number) => readonly Pass[],
	options: ShrinkOptions,
): Promise<'smallest' | 'effort'> {
	for (let round = 0; round < roundsMax; round++) {
		const before = JSON.stringify(trials.best);
		await runPasses(trials, passesOf(round), options);
		if (JSON.stringify(trials.best) === before) return 'smallest';
	}
	return 'effort';
}

export async function runPasses(trials: Trials, passes: readonly Pass[], { onProgress }: ShrinkOptions): Promise<void> {
	for (const [pass, run] of passes) {
		const report = (): void => onProgress?.({ pass, size: sizeOf(trials.best), candidates: trials.count });
		trials.onSmaller = report;
		await run(trials);
		report();
	}
}

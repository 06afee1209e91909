import { describe, expect, it } from 'vitest';
import type { Pin, PinnedOutcome } from './outcomes.ts';

/** What keeps the host from comparing; undefined if nothing does. */
export interface Obstacles {
	readonly whyNoRuns?: string | undefined;
	readonly whyNoHashes?: string | undefined;
}

/** Declares two tests for each run, which compare its verdict and its hash with the snapshot of the test file. */
export function pin(
	group: string,
	pins: Readonly<Record<string, Pin>>,
	{ whyNoRuns, whyNoHashes }: Obstacles = {},
): void {
	if (whyNoRuns !== undefined) console.log(`The pinned runs "${group}" are skipped: ${whyNoRuns}.`);
	else if (whyNoHashes !== undefined) console.log(`The hashes of "${group}" are not compared: ${whyNoHashes}.`);
	for (const [name, execute] of Object.entries(pins)) {
		describe.skipIf(whyNoRuns !== undefined)(`${group}: ${name}`, () => {
			let outcome: Promise<PinnedOutcome> | undefined;
			const once = (): Promise<PinnedOutcome> => {
				outcome ??= execute();
				return outcome;
			};
			it('verdict', async () => expect(`\n${(await once()).verdict.join('\n')}\n`).toMatchSnapshot());
			it.skipIf(whyNoHashes !== undefined)('hash', async () => expect((await once()).hash).toMatchSnapshot());
		});
	}
}

import { expect, test } from 'vitest';
import { endedRun, summaryOf } from '../../harness/campaign/testing/runs.ts';
import type { CampaignReporter } from '../../harness/model/index.ts';
import { list } from './list.ts';

function printed(events: (reporter: CampaignReporter) => void): readonly string[] {
	const texts: string[] = [];
	events(list.create({ color: false, write: (text) => texts.push(text), writeFile() {}, appendSummary() {} }));
	return texts.join('\n').split('\n');
}

test('a failure has one mark and one replay command, from its verdict on', () => {
	const run = endedRun(7, { result: 'invalid', anomalies: [{ checker: 'set', type: 'lost', message: 'lost' }] });
	const lines = printed((reporter) => {
		reporter.onFound?.(run);
		reporter.onRunEnd?.({ ...run, directory: 'runs/7' });
	});
	expect(lines).toEqual([
		expect.stringMatching(/^✗ primary.*seed 7 {2}invalid: lost \(set\)/),
		'    replay  faultline run primary --seed 7',
		'  primary/register with no nemesis, seed 7 is recorded',
		'    folder  runs/7',
	]);
});

test('the end lists the checks of an API that were skipped, unless another run had them', () => {
	const runOf = (tested: readonly string[], subjects: readonly string[]) => {
		const skipped = subjects.map((subject) => ({ subject, reason: 'no luck' }));
		return endedRun(1, {
			tested: { faults: {}, nanos: 1, isVirtual: true, api: { system: 'api', described: 2, tested, skipped } },
		});
	};
	const runs = [runOf([], ['PUT /notes', 'durability of notes']), runOf(['PUT /notes'], ['durability of notes'])];
	expect(printed((reporter) => reporter.onEnd?.(summaryOf(runs)))).toEqual(['Skipped durability of notes: no luck']);
});

import { expect, test } from 'vitest';
import { registry } from '../../../registry.ts';
import { resolveOptions } from '../../controller/prepare/resolve-options.ts';
import { type FaultAtPoint, type FaultPointPhase, groupOf } from '../../model/index.ts';
import { Failures } from './failures.ts';
import type { Invalid, TrialResult } from './trial-result.ts';
import type { RecordedCall } from './trials.ts';

const options = resolveOptions({ system: 'redis', steps: 60, nodeCount: 1 }, registry, () => '1');
const phases: readonly FaultPointPhase[] = ['first-start', 'serving', 'serving'];
const calls = phases.map(
	(phase, index): RecordedCall => ({
		index,
		node: 'n1',
		at: { phase, call: 'write', target: 'db', occurrence: index },
	}),
);

/** A kill at the first and at the last write prevents the next start. Returns the groups of the failures. */
async function groupsWith(firstError: string, lastError: string): Promise<readonly string[]> {
	const failed = (error: string): Invalid => ({
		kind: 'invalid',
		signatures: [{ checker: 'recovery', type: 'failed-start', error }],
	});
	const results: readonly TrialResult[] = [failed(firstError), { kind: 'valid' }, failed(lastError)];
	const run = async ([fault]: readonly FaultAtPoint[]): Promise<TrialResult> => results[fault!.at.occurrence]!;
	const recording = {
		options,
		result: { kind: 'valid' },
		startNanos: 0,
		infrastructure: [],
		visits: calls.length,
		calls,
	} as const;
	const failures = new Failures({ recording, optionsOf: () => options, quick: run, verdict: run }, { kinds: ['kill'] });
	await failures.judge({ call: calls[0]!, effect: 'kill' }, failed(firstError));
	await failures.judge({ call: calls[2]!, effect: 'kill' }, failed(lastError));
	return [...new Set(failures.list().map(groupOf))];
}

test('a failed first start explains a later failure with the same error', async () => {
	expect(await groupsWith('empty file', 'empty file')).toEqual(['crash first-start write db']);
});

test('a failed first start does not hide a later failure with another error', async () => {
	expect(await groupsWith('not a database', 'bad checksum')).toEqual([
		'crash first-start write db',
		'crash later write db',
	]);
});

import { describe, expect, it } from 'vitest';
import type { CheckerResult } from '../../harness/model/index.ts';
import { replayCommand } from '../../harness/model/run/replay-command.ts';
import { lostElement } from '../fixtures/lost-element.ts';
import { nastyRun } from '../fixtures/nasty.ts';
import { staleRead } from '../fixtures/stale-read.ts';
import { unknownRun, validRun } from '../fixtures/valid.ts';
import { terminal } from './terminal.ts';

const escapeCharacter = String.fromCharCode(27);

describe('terminal', () => {
	it('ends a failure with verdict, witness, explanation, seed, replay and report', () => {
		const run = staleRead();
		const text = terminal(run, { color: false });
		expect(text).toMatch(/^INVALID {2}raft · register · sim/);
		expect(text).toContain(
			[
				'  client 0  |- write k3 4 -|',
				'  client 1                  |- write k3 5 -|',
				'  client 2                                  |- read k3 → 5 -|',
				'  client 3                   |------------------ cas k3 5→6 ------------------?',
				'  client 4                                                   |= read k3 → 4 =|',
			].join('\n'),
		);
		expect(text).toContain('=== read k3 → 4 by client 4 fits into no order; possible states then: 5 or 6');
		expect(text).toContain('What it means: A linearizable system');
		expect(text).toContain('seed    4711  trace 9f86d081884c7d65');
		expect(text).toContain(`replay  ${replayCommand(run.options)}`);
		expect(text).toMatch(/report {2}runs\/raft-register-4711-\S+\/report\.html$/);
	});

	it('ends a valid run with its counts and checkers, and no witness', () => {
		const run = validRun();
		const text = terminal(run, { color: false });
		const { ok, fail, info } = run.verdict.operations;
		expect(text).toMatch(/^VALID/);
		expect(text).toContain(`${ok} ok, ${fail} fail, ${info} info`);
		expect(text).toContain('linearizability  valid');
		expect(text).not.toContain('process');
	});

	it('names what the simulation ignored or refused', () => {
		const run = validRun();
		const unsimulated = [{ call: 'io_uring_setup', result: 'ENOSYS', programs: ['node'] }];
		expect(terminal(run, { color: false })).not.toContain('Not simulated');
		expect(terminal({ ...run, verdict: { ...run.verdict, unsimulated } }, { color: false })).toContain(
			'\nNot simulated: io_uring_setup (fails with ENOSYS)\n',
		);
	});

	it('never shows an unknown verdict as valid', () => {
		const text = terminal(unknownRun(), { color: false });
		expect(text).toMatch(/^UNKNOWN/);
		expect(text).toContain('linearizability  unknown: The time limit of 60 s passed.');
	});

	it('uses colours only if enabled', () => {
		expect(terminal(staleRead(), { color: false })).not.toContain(escapeCharacter);
		expect(terminal(staleRead(), { color: true })).toContain(`${escapeCharacter}[31m`);
	});

	it('escapes characters that would move the cursor or forge a line', () => {
		const text = terminal(nastyRun(), { color: false });
		expect(text.replaceAll('\n', 'shortens long texts')).not.toMatch(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u);
		expect(text).toContain('\\u001b[31m');
	});

	it('shows the beginning of what is too long for people', () => {
		const run = staleRead();
		const endless = 'x'.repeat(1_000_000);
		const [name = '', result] = Object.entries(run.verdict.checkers).find(([, { valid }]) => valid === false) ?? [];
		const anomalies = result?.anomalies.map((anomaly) => ({ ...anomaly, message: endless })) ?? [];
		const checkers = { [name]: { ...result, anomalies, remark: endless } as CheckerResult };
		const text = terminal({ ...run, verdict: { ...run.verdict, checkers } }, { color: false });
		expect(text).toMatch(/xxx…\s\(1,000,000 characters in total\)/);
		expect(text.length).toBeLessThan(10_000);
	});

	it('tells what happened to a change that was lost', () => {
		const text = terminal(lostElement(), { color: false, width: 60 });
		expect(text).toContain(
			[
				'     5.002 s  client 1 adds 7: acknowledged by n1',
				'    30.000 s  n1 crashes',
				'    40.002 s  client 2 reads all elements from n2: 7 is',
				'              missing',
			].join('\n'),
		);
	});

	it('shows the smallest of several witnesses and counts the others', () => {
		const run = staleRead();
		const checker = run.verdict.checkers['linearizability'];
		const [anomaly] = checker?.anomalies ?? [];
		if (checker === undefined || anomaly === undefined) throw new Error('Expected an anomaly in the sample');
		const bigger = { ...anomaly, message: 'bigger', operations: [...anomaly.operations, 0, 1] };
		const checkers = { linearizability: { ...checker, anomalies: [bigger, anomaly] } };
		const text = terminal({ ...run, verdict: { ...run.verdict, checkers } }, { color: false });
		expect(text).not.toContain('bigger');
		expect(text).toContain('1 more in the report.');
	});

	it('names the findings of other checkers, each kind once', () => {
		const run = staleRead();
		const broken = { type: 'election-safety', message: 'n1 and n2 lead term 4', operations: [] };
		const invariants = { valid: false as const, anomalies: [broken, broken], millis: 0 };
		const checkers = { ...run.verdict.checkers, invariants };
		const text = terminal({ ...run, verdict: { ...run.verdict, checkers } }, { color: false });
		expect(text.match(/Also: Election safety \(invariants\): n1 and n2 lead term 4/g)).toHaveLength(1);
		expect(text).toContain('2 more in the report.');
		expect(text.replaceAll('\n', ' ')).toContain('A correct system cannot produce these results');
	});

	it('says that clients saw no anomaly if only an invariant was violated', () => {
		const run = validRun();
		const broken = { type: 'election-safety', message: 'n1 and n2 lead term 4', operations: [] };
		const invariants = { valid: false as const, anomalies: [broken], millis: 0 };
		const verdict = { ...run.verdict, valid: false as const, checkers: { ...run.verdict.checkers, invariants } };
		const text = terminal({ ...run, verdict }, { color: false }).replaceAll('\n', ' ');
		expect(text).toContain('The clients saw no anomaly, but an invariant of the cluster was violated');
		expect(text).toContain('Election safety (invariants): n1 and n2 lead term 4');
	});
});

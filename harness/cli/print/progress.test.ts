import { expect, onTestFinished, test, vi } from 'vitest';
import { reportBusy } from '../../model/support/busy-programs.ts';
import { nowUnlessInterrupted } from '../../model/support/interruption.ts';
import { enterPhase } from '../../model/support/phases.ts';
import type { Output } from './output.ts';
import { startProgress } from './progress.ts';

test('a log gets a line every five seconds, also while a checker keeps the timer from firing', () => {
	vi.useFakeTimers({ now: 0 });
	onTestFinished(() => void vi.useRealTimers());
	const lines: string[] = [];
	const output = { live: false, short: false, line: (text: string) => void lines.push(text) } as Output;
	const progress = startProgress(output, () => `checking, ${performance.now() / 1000} s`);
	vi.advanceTimersByTime(12_000);
	vi.spyOn(performance, 'now').mockReturnValue(16_000);
	nowUnlessInterrupted();
	progress.stop();
	expect(lines).toEqual(['checking, 5 s', 'checking, 10 s', 'checking, 16 s']);
});

test('the line names a busy thread, also while that keeps the timer from firing', () => {
	const lines: (string | undefined)[] = [];
	const output = { live: true, short: false, drawBelow: (text?: string) => void lines.push(text) } as Output;
	const progress = startProgress(output, () => 'running');
	reportBusy('thread 7 (blas) of python3 is busy in spin');
	progress.stop();
	expect(lines).toEqual(['running', 'running; thread 7 (blas) of python3 is busy in spin', undefined]);
});

test('the line names the current phase, within the phases that group it', () => {
	vi.useFakeTimers({ now: 0 });
	onTestFinished(() => void vi.useRealTimers());
	const lines: string[] = [];
	const output = { live: false, short: false, line: (text: string) => void lines.push(text) } as Output;
	const progress = startProgress(output, () => 'replaying');
	{
		using _run = enterPhase({ describe: () => 'control run' });
		using _operations = enterPhase({ kind: 'operations', describe: () => `at ${Date.now() / 1000} s` });
		vi.advanceTimersByTime(10_000);
		using _wait = enterPhase({ kind: 'wait', describe: () => 'waiting for n1' });
		vi.advanceTimersByTime(5_000);
	}
	vi.advanceTimersByTime(5_000);
	progress.stop();
	expect(lines).toEqual([
		'replaying; control run, at 5 s',
		'replaying; control run, at 10 s',
		'replaying; control run, waiting for n1',
		'replaying',
	]);
});

test('short tasks in a row get a line every five seconds too', () => {
	vi.useFakeTimers({ now: 0 });
	onTestFinished(() => void vi.useRealTimers());
	const lines: string[] = [];
	const output = { live: false, short: false, line: (text: string) => void lines.push(text) } as Output;
	for (const task of ['replaying', 'shrinking', 'explaining']) {
		const progress = startProgress(output, () => `${task} at ${Date.now() / 1000} s`);
		vi.advanceTimersByTime(4_000);
		progress.stop();
	}
	expect(lines).toEqual(['shrinking at 5 s', 'explaining at 10 s']);
});

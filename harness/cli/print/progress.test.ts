import { expect, onTestFinished, test, vi } from 'vitest';
import { reportBusy } from '../../model/support/busy-programs.ts';
import { enterPhase } from '../../model/support/phases.ts';
import type { Output } from './output.ts';
import { startProgress } from './progress.ts';

test('a log gets a line when there is news, and otherwise one a minute', () => {
	vi.useFakeTimers({ now: 0 });
	onTestFinished(() => void vi.useRealTimers());
	const lines: string[] = [];
	const output = { live: false, short: false, line: (text: string) => void lines.push(text) } as Output;
	const news = (): string => (Date.now() < 25_000 ? '0 runs' : '1 run');
	const progress = startProgress(output, () => `${news()}, ${Date.now() / 1000} s`, news);
	vi.advanceTimersByTime(100_000);
	progress.stop();
	expect(lines).toEqual(['0 runs, 10 s', '1 run, 30 s', '1 run, 90 s']);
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
		vi.advanceTimersByTime(20_000);
		using _wait = enterPhase({ kind: 'wait', describe: () => 'waiting for n1' });
		vi.advanceTimersByTime(10_000);
	}
	vi.advanceTimersByTime(10_000);
	progress.stop();
	expect(lines).toEqual([
		'replaying; control run, at 10 s',
		'replaying; control run, at 20 s',
		'replaying; control run, waiting for n1',
		'replaying',
	]);
});

import { checkCrashes } from '../../campaign/fault-points/command/check-crashes.ts';
import { commandLine } from '../../model/index.ts';
import type { CrashTest } from '../../runtimes/simulation/exec/check/crash-test.ts';
import { exitCodeOf } from '../exit-codes.ts';
import type { Output } from '../print/output.ts';
import { withProgress } from '../print/progress.ts';
import { describeReport } from './describe-report.ts';
import { noteUnsimulated } from './describe-result.ts';
import { HostInput } from './standard-input.ts';

interface CheckRun {
	readonly output: Output;
	readonly json: boolean;
	/** The options that a repetition needs, as they were given. */
	readonly options: Readonly<Record<string, string | boolean | readonly string[] | undefined>>;
}

/** Checks the states that the command can leave, and prints the report. Returns the exit code. */
export async function execCheck(test: Omit<CrashTest, 'input'>, { output, json, options }: CheckRun): Promise<number> {
	const input = new HostInput();
	const report = await withProgress(output, 'recording the fault points', (show) =>
		checkCrashes({
			...test,
			input: () => input.fromStart(),
			progress: (done, total, failed) => show(describeProgress(done, total, failed)),
		}),
	).finally(() => input.close());
	const repeat = (fault: string): string =>
		commandLine('exec', ...wordsOf({ ...options, only: fault }), '--', ...test.args);
	if (json) output.json({ ...report, findings: report.findings.map((one) => ({ ...one, repeat: repeat(one.fault) })) });
	else output.line(describeReport(report, test, repeat, output.chalk).join('\n'));
	noteUnsimulated(output, report.unsimulated);
	return exitCodeOf(report.valid);
}

function describeProgress(done: number, total: number, failed: number): string {
	return `${done} of ${total} faults${failed === 0 ? '' : `, ${failed} failed. Ctrl-C prints the findings so far`}`;
}

function wordsOf(options: CheckRun['options']): readonly string[] {
	return Object.entries(options).flatMap(([name, value = false]) => {
		if (typeof value === 'boolean') return value ? [`--${name}`] : [];
		return [value].flat().flatMap((word) => (word.startsWith('-') ? [`--${name}=${word}`] : [`--${name}`, word]));
	});
}

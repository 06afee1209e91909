import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { exitCodes } from '../../../harness/cli/exit-codes.ts';
import type { ConformanceKernel } from './kernels.ts';
import type { PreparedSuite, SuiteOutcome, SuiteOutcomes } from './suite.ts';

/** A run of all tests of a suite on one kernel. */
export interface SuiteRun {
	readonly outcomes: SuiteOutcomes;
	/** What Faultline printed: the calls that it refused or ignored, and why it ended a run. */
	readonly messages: string;
}

/** How one process of a suite ended. */
interface Attempt {
	readonly isFinished: boolean;
	/** The test that had started and not ended. */
	readonly current: string | undefined;
	readonly messages: string;
	readonly end: SuiteOutcome;
}

/** Only a guard against hangs. The slowest tests copy gigabytes, which takes minutes on a busy host. */
const silenceMaxMs = 600_000;

/** Runs a suite. If a test ends the process, a new process continues with the next test. */
export async function runSuite(suite: PreparedSuite, kernel: ConformanceKernel): Promise<SuiteRun> {
	const outcomes: SuiteOutcomes = new Map();
	let messages = '';
	for (;;) {
		const before = outcomes.size;
		const attempt = await kernel.run(suite.command(outcomes), (line) => runProcess(line, suite, outcomes));
		messages += attempt.messages;
		if (attempt.isFinished) return { outcomes, messages };
		if (attempt.current !== undefined) outcomes.set(attempt.current, attempt.end);
		else if (attempt.end.status !== 'died' || outcomes.size === before)
			throw new Error(`The suite ended outside of a test: ${attempt.end.detail}`);
	}
}

async function runProcess(
	[file, ...args]: readonly string[],
	suite: PreparedSuite,
	outcomes: SuiteOutcomes,
): Promise<Attempt> {
	const child = spawn(file!, args, { stdio: ['ignore', 'pipe', 'pipe'] });
	const silence = setTimeout(() => child.kill('SIGKILL'), silenceMaxMs);
	const parse = suite.parser();
	let isFinished = false;
	let tail = '';
	let current: string | undefined;
	createInterface(child.stdout).on('line', (line) => {
		const report = parse(line);
		if (report === undefined) tail = `${tail} ${line}`.slice(-400);
		else if (report.kind === 'finished') isFinished = true;
		else {
			silence.refresh();
			tail = '';
			current = report.kind === 'started' ? report.test : undefined;
			if (report.kind === 'ended') outcomes.set(report.test, { status: report.status, detail: report.detail });
		}
	});
	const [messages] = await Promise.all([text(child.stderr), once(child, 'close')]).finally(() => clearTimeout(silence));
	const end: SuiteOutcome = child.killed
		? { status: 'broken', detail: `no test ended within ${silenceMaxMs / 1000} s of real time` }
		: { status: statusOf(child.exitCode, messages), detail: `exit code ${child.exitCode}: ${messages}${tail}`.trim() };
	return { isFinished, current, messages, end };
}

function statusOf(exitCode: number | null, messages: string): SuiteOutcome['status'] {
	if (exitCode !== exitCodes.failed || !messages.includes('faultline: ')) return 'died';
	return /the simulation does not support|computes without end/.test(messages) ? 'refused' : 'broken';
}

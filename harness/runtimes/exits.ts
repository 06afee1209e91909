/** The exits that no fault has ordered. Runtimes record them, and the judge decides what they mean. */
import type { NodeId } from '../model/index.ts';
import { logLinesRead } from '../model/support/log-excerpt.ts';
import type { CapturedStack } from './captured-stack.ts';

/** How a process has ended. */
export interface ProcessEnd {
	/** As a shell reports it: 128 plus the number of a signal. Absent for an exception or a WebAssembly trap. */
	readonly code?: number | undefined;
	/** The signal that killed it, or in whose handler it exited: `SIGSEGV`. */
	readonly signal?: string | undefined;
	/** The end of its output. */
	readonly log: readonly string[];
	/** The part of `log` that it wrote just before it ended. */
	readonly lastLines: readonly string[];
	/** Where a signal killed it. Only the simulation knows that. */
	readonly stack?: CapturedStack | undefined;
	/** The nanoseconds since its program received an injected disk error. Absent without one, or if the runtime cannot see that. */
	readonly sinceDiskError?: number | undefined;
}

/** An exit, as a node reports it. */
export interface NodeExit extends ProcessEnd {
	/** `server` is the program of the node, which is then down. After the exit of a `child`, the node keeps running. */
	readonly process: 'server' | 'child';
	/** The name of a child's executable. */
	readonly program?: string;
	/** Set for a child that may be a worker that has failed, or a helper that answers with its exit code. */
	readonly mayBeHelper?: true;
	/** Set if it had not come up yet: the nanoseconds since its start. */
	readonly failedStartAfter?: number | undefined;
	/** Set if the node depends on another one whose readiness nobody checks, so that it may have started too early. */
	readonly mayLackDependency?: true;
	/** Set if the node is not restarted, so that the run ends with a `RuntimeError`. */
	readonly endsRun?: true;
}

export interface Exit extends NodeExit {
	readonly node: NodeId;
	/** Nanoseconds since the start of the run; negative during the deployment. */
	readonly time: number;
}

/** signal(7), from 1. */
const signalNames = 'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM'.split(' ');
const crashSignals: readonly string[] = ['SIGSEGV', 'SIGBUS', 'SIGILL', 'SIGFPE'];

export function signalName(signal: number): string {
	const name = signalNames[signal - 1];
	return name === undefined ? `signal ${signal}` : `SIG${name}`;
}

export function isCrashSignal(name: string | undefined): boolean {
	return name !== undefined && crashSignals.includes(name);
}

/** The signal that a shell, an init process or a container engine reports with this exit code, if any. */
export function signalOfCode(code: number): string | undefined {
	return code > 128 && code <= 128 + signalNames.length ? signalName(code - 128) : undefined;
}

/** What Go and the JVM print for a fatal signal. Go then exits with code 2, and the JVM aborts. */
const signalReport = /^(?:\[signal |# {2})(SIG(?:SEGV|BUS|ILL|FPE))\b|^(SIG(?:SEGV|BUS|ILL|FPE)): /;
/** A program goes on after a report of ThreadSanitizer, which prints the number of its reports at the exit. */
const sanitizerReport =
	/(?:==\S+== ?)?(?:ERROR|WARNING|SUMMARY): (\w+Sanitizer)\b|(ThreadSanitizer): reported \d+ warnings/;

/** The cause of a crash, which no program intends: `SIGSEGV`, `AddressSanitizer`. Undefined for any other exit. */
export function crashOf({ signal, log }: Pick<ProcessEnd, 'signal' | 'log'>): string | undefined {
	const reported = (report: RegExp): string | undefined =>
		log.map((line) => report.exec(line)?.slice(1).find(Boolean)).findLast(Boolean);
	return reported(sanitizerReport) ?? (isCrashSignal(signal) ? signal : reported(signalReport));
}

/** A log may only quote a report. A runtime begins a line with it, and then aborts or exits with an error. */
export function endsInCrash({ code, signal, lastLines }: ProcessEnd): boolean {
	const hasGivenUp = signal === undefined ? code !== 0 : signal === 'SIGABRT';
	const beginsWithReport = (line: string): boolean => signalReport.test(line) || line.search(sanitizerReport) === 0;
	return isCrashSignal(signal) || (hasGivenUp && lastLines.some(beginsWithReport));
}

/** Whether a process that was asked to stop has failed instead. It may exit with any code. */
export function failsToStop(end: ProcessEnd): boolean {
	return crashOf(end) !== undefined || end.signal === 'SIGABRT';
}

/** A line that is older than this does not say why a process has ended. In milliseconds. */
const lastLinesMs = 1_000;

/** The last lines that a process has written. */
export class OutputTail {
	readonly #lines: { readonly atMs: number; readonly line: string }[] = [];

	add(line: string, atMs: number): void {
		if (this.#lines.push({ atMs, line }) > logLinesRead) this.#lines.shift();
	}

	/** For a process that ends at this time. */
	at(nowMs: number): Pick<ProcessEnd, 'log' | 'lastLines'> {
		return {
			log: this.#lines.map(({ line }) => line),
			lastLines: this.#lines.filter(({ atMs }) => nowMs - atMs <= lastLinesMs).map(({ line }) => line),
		};
	}
}

/** The exits of a cluster. */
export class ExitLog {
	readonly #entries: { readonly node: NodeId; readonly time: number; readonly exit: NodeExit }[] = [];

	/** @param replaced the exit of a child that this one only passes on, as a shell does */
	add(node: NodeId, time: number, exit: NodeExit, replaced?: NodeExit): void {
		const index = this.#entries.findLastIndex((entry) => entry.exit === replaced);
		if (index !== -1) this.#entries.splice(index, 1);
		this.#entries.push({ node, time, exit });
	}

	/** @param origin the start of the run, on the clock of `add` */
	since(origin: number): readonly Exit[] {
		return this.#entries.map(({ node, time, exit }) => ({ ...exit, node, time: time - origin }));
	}
}

/** How many lines of a log `logExcerpt` should get, so that it can find the start of a long stack trace. */
export const logLinesRead = 300;

/** The maximum number of lines of a stack trace with its message. */
const traceLinesMax = 16;

/** The line that the simulation adds when a program has exited. */
const isExit = /^\(.*, starts again in .*\)$/;
/** The first line of a stack trace of Python, Go, Rust or Java. */
const isHeader = /^Traceback \(most recent|^panic: |^fatal error: |panicked at |^Exception in thread /;
/** A frame of Node or Java. */
const isFrame = /^\s+at \S/;
const isRuntimeFrame =
	/^\s+at (?:.*[( ])?node:|^\s+at (?:java|jdk)\.|^\s+File "(?:<frozen|.*\/lib\/python[\d.]+\/(?!(?:site|dist)-packages))/;

/**
 * The end of a log that explains why a program failed. If the program has exited, it is the output of its last start. If
 * that has a stack trace, it is the trace without the frames of the language's runtime, so that those of the program
 * are visible. Otherwise it is the last `linesMax` lines.
 */
export function logExcerpt(log: readonly string[], linesMax: number): readonly string[] {
	const lines = lastStartOf(log);
	const start = startOfTrace(lines.map(withoutTime));
	if (start === -1) return lines.slice(-linesMax);
	const trace = withoutRuntimeFrames(lines.slice(start));
	if (trace.length <= traceLinesMax) return trace;
	// Python prints the innermost frame last, and the others print it first.
	const headLength = withoutTime(trace[0]!).startsWith('Traceback') ? 1 : traceLinesMax - 4;
	return [...trace.slice(0, headLength), '…', ...trace.slice(headLength + 1 - traceLinesMax)];
}

export function hasStackTrace(lines: readonly string[]): boolean {
	return startOfTrace(lines) !== -1;
}

/** The line that says what was thrown, if the lines have a stack trace. */
export function messageOfTrace(lines: readonly string[]): string | undefined {
	const start = startOfTrace(lines);
	if (start === -1) return undefined;
	const [header, ...rest] = lines.slice(start) as [string, ...string[]];
	if (header.startsWith('Traceback')) return rest.find((line) => /^\S/.test(line)) ?? header;
	// Rust prints the message below its position.
	return /panicked at .*:$/.test(header) ? (rest[0] ?? header) : header;
}

/** Removes the time that the simulation puts before a line of a log. */
export function withoutTime(line: string): string {
	return line.replace(/^-?[\d.]+ ms /, '');
}

/** The time before a line of a log, in nanoseconds. Undefined outside the simulation. */
export function timeOfLine(line: string): number | undefined {
	return withoutTime(line) === line ? undefined : Number.parseFloat(line) * 1e6;
}

function lastStartOf(log: readonly string[]): readonly string[] {
	const exits = log.flatMap((line, i) => (isExit.test(withoutTime(line)) ? [i] : []));
	return log.slice((exits.findLast((i) => i < log.length - 1) ?? -1) + 1);
}

function startOfTrace(lines: readonly string[]): number {
	const header = lines.findLastIndex((line) => isHeader.test(line));
	if (header !== -1) return header;
	return lines.findLastIndex((line, i) => !isFrame.test(line) && isFrame.test(lines[i + 1] ?? ''));
}

/** Python quotes the source line below each frame, and marks the expression below that. */
function withoutRuntimeFrames(lines: readonly string[]): readonly string[] {
	let isInRuntime = false;
	return lines.filter((line) => {
		const text = withoutTime(line);
		const isQuote = text.startsWith('    ') && !isFrame.test(text);
		if (!isQuote) isInRuntime = isRuntimeFrame.test(text);
		return !isInRuntime && !/^[\s^~]*$/.test(text);
	});
}

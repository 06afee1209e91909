import { hearBusy } from '../../model/support/busy-programs.ts';
import { onCheckerTick } from '../../model/support/interruption.ts';
import { describePhases } from '../../model/support/phases.ts';
import { formatDuration } from '../../model/support/words.ts';
import type { Output } from './output.ts';

/** The progress display of a long task. */
export interface ProgressDisplay {
	/** Idempotent. */
	stop(): void;
}

const redrawMs = 200;
const appendMs = 5_000;

/**
 * On a terminal, redraws in place. Elsewhere, prints a line every five seconds. Each line ends with the current phase. Prints nothing
 * with `--json`, and nothing for a coding agent.
 */
export function startProgress(output: Output, describe: () => string): ProgressDisplay {
	if (output.short) return { stop() {} };
	let busy = { text: '', until: 0 };
	const withPhase = (): string =>
		[describe(), describePhases(), performance.now() < busy.until ? busy.text : ''].filter(Boolean).join('; ');
	const display = output.live ? redraw(output, withPhase) : append(output, withPhase);
	const stopTicking = onCheckerTick(display.update);
	const stopHearing = hearBusy((text) => {
		busy = { text: text.replace(/\p{Cc}/gu, '?'), until: performance.now() + appendMs };
		display.update();
	});
	return {
		stop() {
			stopHearing();
			stopTicking();
			display.stop();
		},
	};
}

interface Display extends ProgressDisplay {
	/** Does what is due. A busy program or a checker may keep the timer from firing. */
	update(): void;
}

/** The time that was left until the next line when a task ended. Short tasks in a row must not add up to a long silence. */
const leftMs = new WeakMap<Output, number>();

function append(output: Output, describe: () => string): Display {
	let dueAt = performance.now() + (leftMs.get(output) ?? appendMs);
	const update = (): void => {
		if (performance.now() < dueAt) return;
		while (dueAt <= performance.now()) dueAt += appendMs;
		output.line(describe());
	};
	const timer = setInterval(update, redrawMs);
	return {
		update,
		stop() {
			clearInterval(timer);
			leftMs.set(output, dueAt - performance.now());
		},
	};
}

function redraw(output: Output, describe: () => string): Display {
	const draw = (): void => output.drawBelow(describe());
	const timer = setInterval(draw, redrawMs);
	draw();
	return {
		update: draw,
		stop() {
			clearInterval(timer);
			output.drawBelow(undefined);
		},
	};
}

/** Runs a task and displays its latest status text. */
export async function withProgress<T>(
	output: Output,
	first: string,
	task: (onProgress: (text: string) => void) => Promise<T>,
): Promise<T> {
	let latest = first;
	const startedAt = performance.now();
	const progress = startProgress(
		output,
		() => `${latest} (${formatDuration((performance.now() - startedAt) * 1e6, 1)})`,
	);
	try {
		return await task((text) => {
			latest = text;
		});
	} finally {
		progress.stop();
	}
}

import { reportBusy } from '../../../../model/support/busy-programs.ts';
import { measureSimulation, type Stopwatch } from '../../../shared/host/cpu-time.ts';
import { readProcFile } from '../kernel/proc-file.ts';
import { countStops } from '../kernel/tracee.ts';
import type { Thread } from '../process/process.ts';
import type { ProgramState } from '../program/program-state.ts';
import { stackOf } from '../stacks/stack-of.ts';

/** A run is stuck in a program if it uses this much CPU time within one virtual second. */
const busyMs = 5_000;
const stopsPerLook = 4_096;

let lookedAt = 0;
let since: { readonly usedMs: Stopwatch; readonly nanos: number } | undefined;

/**
 * Names a stopped thread for the progress line if the run hardly advances. The busiest thread is the most likely to be the one.
 *
 * @param isComputing whether the watchdog has stopped it
 */
export function lookIfBusy(program: ProgramState, thread: Thread, isComputing: boolean): void {
	if (!isComputing && countStops() - lookedAt < stopsPerLook) return;
	lookedAt = countStops();
	const hasAdvanced = since === undefined || Math.abs(program.now - since.nanos) > 1e9;
	if (!hasAdvanced && since!.usedMs() < busyMs) return;
	since = { usedMs: measureSimulation(), nanos: program.now };
	if (hasAdvanced) return;
	thread.tracee.load();
	const [where] = stackOf(thread, program.machine.root);
	const name = readProcFile(`/proc/${thread.tracee.tid}/comm`).trim();
	const subject = `thread ${thread.namespacePid} (${name}) of ${thread.process.name}`;
	reportBusy(`${subject} is busy${where === undefined ? '' : ` in ${where}`}`);
}

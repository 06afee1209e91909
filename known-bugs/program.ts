import { resolve } from 'node:path';

/** A released program, with one definition for all its versions. */
export interface ReleasedProgram {
	/** The name of its folder in `programs/`. */
	readonly name: string;
	/** The arguments of `faultline campaign`. They must not name the moment, file, size or fault of a bug. */
	readonly campaign: readonly string[];
	/** The files that a user has to write, relative to its folder. A built-in server needs none. */
	readonly definition: readonly string[];
	readonly rows: readonly KnownBugRow[];
	/** Installs an unmodified release into an empty folder. Its executables must end up in `bin/`, which goes on the PATH. */
	install(version: string, folder: string): Promise<void>;
}

/** One search in one version. */
export type KnownBugRow = Bug | Hunt;

export interface Bug {
	readonly id: string;
	/**
	 * `blind`: others found it, and it was chosen after the definition was written. `second-blind`: the same, and the definition performs its
	 * operations. `published`: others found it, and the campaign was tuned to it. `new`: Faultline found it.
	 */
	readonly kind: 'blind' | 'second-blind' | 'published' | 'new';
	readonly version: string;
	/** A version without the bug. Absent if no release has a fix. */
	readonly corrected?: string;
	/** The version to which the campaign upgrades both. Its executable has the name of the program. */
	readonly upgrade?: string;
	/**
	 * A run shows this bug if all patterns match its text. The text has these lines: `replay: COMMAND`, `TYPE: MESSAGE`
	 * for each anomaly and each behavior to review, `fault: JSON` for each line of `faults.jsonl`, and `log: LINE` for the logs of all nodes. A pattern with a
	 * negative lookahead says that a line is absent, so it never matches a run without a folder.
	 */
	readonly symptoms: readonly RegExp[];
}

/** A search in a version without a known bug. */
export interface Hunt {
	readonly id: string;
	readonly kind: 'hunt';
	readonly version: string;
}

/** The absolute path of a file in `programs/`. The benchmark runs in the root of the repository. */
export function pathOf(file: string): string {
	return resolve('known-bugs/programs', file);
}

/** The arguments of a campaign for a program that answers the requests of the workload `store` on stdin. */
export function storeCampaign(command: string): readonly string[] {
	return [command, '--workload', 'store'];
}

/** A symptom: an acknowledged change of the workload `store` is gone. */
export const lostChange: RegExp = /^(lost-write|stale-value): /m;

/** A symptom: the run made a sync fail. */
export const afterFailedSync: RegExp = /^replay: .*reaches "serving sync [^"]*"[^:]*: fail EIO/m;

/** A symptom: a node or the service does not work again. */
export const outage: RegExp = /^(failed-start|no-recovery|no-progress): /m;

/** A symptom: background work was never done. */
export const missingWork: RegExp = /^(lost-effect|half-done|not-settled|final-check-failed): /m;

/** A symptom: no clock was wrong. */
export const withoutClockFaults: RegExp = /^(?![\s\S]*\nfault: .*"kind":"clock)/;

import { posix } from 'node:path';
import { patternOf } from '../../runtimes/simulation/fault-points/file-targets.ts';
import { type IncarnationCall, type IncarnationEvent, isFailedCall } from './incarnations.ts';
import type { StraceInjection } from './step.ts';

export interface Aim {
	/** The index of the event at which strace attaches: a request, the `stop`, or the `start`. */
	readonly anchor: number;
	/** The index of the call. */
	readonly target: number;
	readonly injection: StraceInjection;
}

export interface AimOptions {
	readonly effect: StraceInjection['do'];
	/** The index of the earliest event at which strace may attach. */
	readonly from: number;
	/** The index of the call. */
	readonly target: number;
	readonly workingFolder: string;
	/** Chooses the other of the two ways to count. */
	readonly isAlternative: boolean;
}

const anchorKinds: readonly IncarnationEvent['kind'][] = ['start', 'stop', 'request'];
const earlierCallsMax = 30;

/**
 * Returns the step that kills the program after a call, or makes that call fail. Undefined if the program is never idle before the call.
 *
 * strace counts calls from the moment at which it attaches, so the program must be idle then. For a call that belongs to a request, the
 * count begins after the previous such call. Background work may come sooner on Linux, so its count begins much earlier.
 */
export function aimAt(events: readonly IncarnationEvent[], options: AimOptions): Aim | undefined {
	const { effect, from, target, workingFolder, isAlternative } = options;
	const call = events[target] as IncarnationEvent & IncarnationCall;
	const file = stableFileOf(call);
	// strace filters only by whole names. The script can match patterns, but that is too late for an error.
	const isAlike = (event: IncarnationEvent): event is IncarnationEvent & IncarnationCall =>
		event.kind === 'call' &&
		event.syscall === call.syscall &&
		(file === undefined
			? effect === 'fail' || nameOf(event) === nameOf(call)
			: [event.from, event.path].includes(file));
	// The script counts the calls before a kill, and strace those before an error, for each thread.
	const counts = (event: IncarnationEvent): boolean =>
		isAlike(event) && (effect === 'kill_after' || event.thread === call.thread);
	const isIdle = idleStates(events);
	const moments = events.flatMap(({ kind }, index) => (isIdle[index] && anchorKinds.includes(kind) ? [index] : []));
	const anchors = moments.filter((index) => index >= from && index < target);
	const latest = anchors.at(-1);
	if (latest === undefined) return undefined;
	const earlier = events.slice(0, latest).flatMap((event, index) => (isAlike(event) ? [index] : []));
	const isIncluded = (index: number, position: number): boolean =>
		isIdle[target] !== isAlternative && counts(events[index]!) && earlier.length - position <= earlierCallsMax;
	const excluded = earlier.findLast((index, position) => !isIncluded(index, position)) ?? 0;
	const anchor = (file === undefined ? undefined : anchors.find((index) => index > excluded)) ?? latest;
	const untilIdle = events.slice(
		target,
		moments.find((index) => index > target),
	);
	const times = lengthOfPrefix(untilIdle.filter(counts), isFailedCall);
	const injection: StraceInjection = {
		do: effect,
		syscall: call.syscall,
		paths: file === undefined ? [] : spellingsOf(file, workingFolder),
		pattern: file === undefined ? patternFor(call) : '',
		number: events.slice(anchor, target + 1).filter(counts).length,
		...(effect === 'fail' && { error: { name: call.result().error!, times } }),
		description: describe(call),
	};
	return { anchor, target, injection };
}

/** The name that strace can wait for. Of a rename, it sees only the old name. */
function stableFileOf({ syscall, from, path }: IncarnationCall): string | undefined {
	const file = from ?? path;
	return file === undefined || file === '/' || syscall === 'msync' || isVolatile(file) ? undefined : file;
}

/** For each event, whether no request waits for its answer before it. */
function idleStates(events: readonly IncarnationEvent[]): readonly boolean[] {
	const pending = new Set<number>();
	return events.map((event) => {
		const isIdle = pending.size === 0;
		if (event.kind === 'request') pending.add(event.connection);
		else if ('connection' in event) pending.delete(event.connection);
		return isIdle;
	});
}

/** Whether the name has a random part, a time or a process id. Small counters are the same in each run. */
function isVolatile(path: string): boolean {
	return /[1-9]\d\d/.test(path) || patternOf(path) !== path.replaceAll(/\d+/g, 'N').replaceAll(/N{2,}/g, 'N');
}

function nameOf({ path }: IncarnationCall): string | undefined {
	return path && patternOf(path);
}

/** strace compares a path with the text that the program has passed. */
function spellingsOf(file: string, workingFolder: string): readonly string[] {
	const relative = posix.isAbsolute(file) || file === '.' ? [] : [`./${file}`];
	return [...new Set([posix.resolve(workingFolder, file), file, ...relative, posix.basename(file)])];
}

function patternFor({ call, path, syscall, sent }: IncarnationCall): string {
	if (call === 'answer') return sent === undefined ? String.raw`\(1<pipe:` : '<socket:';
	if (path === undefined || path === '/' || syscall === 'msync') return '';
	const parts = patternOf(posix.basename(path)).split('N');
	return `[/"]${parts.map((part) => part.replaceAll(/[^\w-]/g, '\\$&')).join(String.raw`[\w-]+`)}[">]`;
}

function describe({ call, syscall, path, from }: IncarnationCall): string {
	if (call === 'answer') return `${syscall} of an answer`;
	if (path === undefined || path === '/') return syscall;
	const file = path === '.' ? 'its folder' : path;
	return from === undefined ? `${syscall} of ${file}` : `${syscall} of ${from} to ${file}`;
}

function lengthOfPrefix<Item>(items: readonly Item[], holds: (item: Item) => boolean): number {
	const index = items.findIndex((item) => !holds(item));
	return index < 0 ? items.length : index;
}

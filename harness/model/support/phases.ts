/** What each thread is doing, for the progress line and for the account of a campaign's time. */
import { channel as diagnosticsChannel } from 'node:diagnostics_channel';
import { BroadcastChannel, isMainThread, threadId } from 'node:worker_threads';
import { onCheckerTick } from './interruption.ts';

/** The kinds of work that a user can shorten in different ways. */
export type PhaseKind = 'start' | 'learning' | 'operations' | 'recovery' | 'wait' | 'check';

/** A part of a command. Phases nest: a control run has a start. */
export interface Phase {
	/** `start 2`, `412 operations, at 3.1 s of 22 s`. Called about once a second. */
	describe(): string;
	/** Absent for a phase that only groups others. */
	readonly kind?: PhaseKind;
}

/** The real time that a thread has spent, in milliseconds. */
export type TimeByPhase = { [Kind in PhaseKind]?: number };

interface Report {
	readonly thread: number;
	readonly text: string;
	readonly spent: TimeByPhase;
}

const channelName = 'faultline-phases';
const reportMs = 1_000;

const active: Phase[] = [];
/** Publishes `active` after each change, for profilers such as `bench -- search`. */
const changes = diagnosticsChannel('faultline:phases');
const spent: TimeByPhase = {};
let countedAt = 0;
let isReporting = false;
/** The latest report of each worker, and when it came. */
const reports = new Map<number, Report & { readonly at: number }>();
let listener: BroadcastChannel | undefined;

/** The phase lasts until the result is disposed. Do not call it from a client, whose clocks are virtual. */
export function enterPhase(phase: Phase): Disposable {
	count();
	active.push(phase);
	changes.publish(active);
	if (!isMainThread && !isReporting) startReporting();
	return {
		[Symbol.dispose]() {
			count();
			active.splice(active.indexOf(phase), 1);
			changes.publish(active);
		},
	};
}

function startReporting(): void {
	isReporting = true;
	setInterval(reportPhases, reportMs).unref();
	onCheckerTick(reportPhases);
}

/** Call it in the main thread before any worker starts. */
export function listenToWorkers(): void {
	listener ??= new BroadcastChannel(channelName).unref();
	listener.onmessage = (message) => {
		const report = (message as { readonly data: Report }).data;
		reports.set(report.thread, { ...report, at: performance.now() });
	};
}

/** Tells the main thread. A timer does so too, unless a program keeps it from firing. */
export function reportPhases(): void {
	if (isMainThread) return;
	count();
	const channel = new BroadcastChannel(channelName);
	channel.postMessage({ thread: threadId, text: ownText(), spent } satisfies Report);
	channel.close();
}

/** The phases of this thread, or else those of the worker that has been heard last. Empty if there is none. */
export function describePhases(): string {
	const heard = [...reports.values()].filter(({ text, at }) => text !== '' && performance.now() - at < 10 * reportMs);
	return ownText() || (heard.sort((a, b) => b.at - a.at)[0]?.text ?? '');
}

/** The sum of all threads. */
export function timeByPhase(): TimeByPhase {
	count();
	const total: TimeByPhase = {};
	for (const own of [spent, ...[...reports.values()].map((report) => report.spent)])
		for (const [kind, ms] of Object.entries(own) as [PhaseKind, number][]) total[kind] = (total[kind] ?? 0) + ms;
	return total;
}

/** Runs in real time share a thread, so only the latest of their phases is shown. */
function ownText(): string {
	const last = active.at(-1);
	const groups = active.filter((phase) => phase.kind === undefined && phase !== last);
	return last === undefined ? '' : [...new Set([...groups, last].map((phase) => phase.describe()))].join(', ');
}

function count(): void {
	const now = performance.now();
	const kind = active.at(-1)?.kind;
	if (kind !== undefined) spent[kind] = (spent[kind] ?? 0) + now - countedAt;
	countedAt = now;
}

/** A definition may import a second copy of this module. */
const stepKey = Symbol.for('faultline.learning-step');
const shared = globalThis as Record<symbol, string | undefined>;

/** Lets a client say what it is learning: `/flows, 3 of 16`. */
export function setLearningStep(text: string | undefined): void {
	shared[stepKey] = text;
}

export function learningStep(): string | undefined {
	return shared[stepKey];
}

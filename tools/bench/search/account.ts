/** Where the CPU time of a campaign with one worker went, and what it got done. */
import {
	type AimedFault,
	type CampaignJob,
	describeFaultPoint,
	type FaultEvent,
	type FaultPointReport,
	isAimed,
	kindOfEffect,
	type TestOptions,
	type Validity,
} from '../../../harness/model/index.ts';

interface JobNote {
	readonly type: 'job';
	readonly phase: CampaignJob['phase'];
	readonly options: TestOptions;
}

interface RunNote {
	readonly type: 'run';
	readonly valid: Validity;
	/** The times of the acknowledgements, in nanoseconds. */
	readonly successes: readonly number[];
	readonly injections: readonly FaultEvent[];
}

/** What `probe.cjs` has heard, with the CPU time of the process tree until then. */
export type Note = (JobNote | RunNote | { readonly type: 'phase'; readonly name: string }) & {
	readonly cpuSeconds: number;
};

export interface AccountedJob {
	readonly kind: string;
	readonly options?: TestOptions;
	/** CPU seconds, by phase. */
	readonly phases: Map<string, number>;
	/** Set for a new run that has got its verdict. */
	run?: RunNote;
}

/** @param endSeconds the CPU time of the whole campaign */
export function jobsIn(notes: readonly Note[], endSeconds: number): readonly AccountedJob[] {
	const jobs: AccountedJob[] = [{ kind: 'startup', phases: new Map([['other', notes[0]?.cpuSeconds ?? endSeconds]]) }];
	let phase = 'other';
	let isNewRun = false;
	for (const [index, note] of notes.entries()) {
		if (note.type === 'job') {
			jobs.push({ kind: kindOf(note), options: note.options, phases: new Map() });
			isNewRun = note.phase === 'running';
		}
		const job = jobs.at(-1)!;
		if (note.type === 'phase') phase = note.name;
		if (note.type === 'run' && isNewRun) job.run = note;
		const seconds = (notes[index + 1]?.cpuSeconds ?? endSeconds) - note.cpuSeconds;
		job.phases.set(phase, (job.phases.get(phase) ?? 0) + seconds);
	}
	return jobs;
}

function kindOf({ phase, options: { nemeses, pace } }: JobNote): string {
	if (phase !== 'running') return phase;
	if (nemeses.length === 0) return 'runs without faults';
	if (pace === 'long') return 'runs with long faults';
	return nemeses.some((name) => name.startsWith('fault-point-')) ? 'runs at fault points' : 'runs with timed faults';
}

export function secondsOf({ phases }: AccountedJob): number {
	return [...phases.values()].reduce((sum, seconds) => sum + seconds, 0);
}

/** Adds up CPU seconds by name, as percentages of the total. The largest comes first. */
export function sharesOf(parts: readonly (readonly [string, number])[], total: number): Record<string, number> {
	const sums = new Map<string, number>();
	for (const [name, seconds] of parts) sums.set(name, (sums.get(name) ?? 0) + seconds);
	const shares = [...sums].map(([name, seconds]) => [name, Math.round((100 * seconds) / total)] as const);
	return Object.fromEntries(shares.sort((a, b) => b[1] - a[1]));
}

/** The faults that follow an acknowledgement which is newer than the fault before them. */
export function countFaultsAfterProgress({ run }: AccountedJob): number {
	const { injections = [], successes = [] } = run ?? {};
	const followsProgress = ({ time }: FaultEvent, index: number): boolean =>
		successes.some((success) => success > (injections[index - 1]?.time ?? 0) && success <= time);
	return injections.filter(followsProgress).length;
}

/** The distinct pairs of a fault point, without its stack, and a kind of fault. */
export function countPairs(jobs: readonly AccountedJob[], reports: readonly FaultPointReport[]): number {
	const ofRuns = jobs
		.flatMap(({ run }) => run?.injections ?? [])
		.flatMap(({ fault }) => (isAimed(fault) ? `${describeFaultPoint(fault.at)} ${effectKindOf(fault)}` : []));
	const ofTrials = reports
		.flatMap(({ faultPoints }) => faultPoints)
		.flatMap((one) => one.tried.map((effect) => `${describeFaultPoint(one)} ${kindOfEffect(effect)}`));
	return new Set([...ofRuns, ...ofTrials]).size;
}

function effectKindOf(fault: AimedFault): string {
	if (fault.kind === 'crash') return fault.unsynced === undefined ? 'kill' : 'power-failure';
	return fault.kind === 'syscall-error' ? 'error' : fault.kind;
}

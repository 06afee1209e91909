import type { Outcome, ScheduledFault } from '../../model/index.ts';

const faultsMax = 5;
const stepsMax = 16;

/** An outcome in a few lines: verdict, cause, evidence, and the next command. */
export function shortText(outcome: Outcome): string {
	const { verdict, system, anomaly, seed, finding, state, reason, replay, next } = outcome;
	const about = [system, anomaly, seed && `seed ${seed}`, finding && `finding ${finding} (${state})`];
	const repeats = verdict !== 'valid' && replay !== null && replay !== next;
	return [
		`${verdict.toUpperCase()}  ${about.filter((word) => word !== null).join(' · ')}`.trimEnd(),
		reason,
		...evidence(outcome),
		...(repeats ? [`replay  ${replay}`] : []),
		...(next === null ? [] : [`next    ${next}`]),
	].join('\n');
}

/** The story of a shrunk run names all its faults and operations. */
function evidence({ steps: story, operations, schedule, replay }: Outcome): readonly string[] {
	const steps = section('what happened', story, stepsMax);
	if (steps.length > 0 && replay?.includes('.json')) return steps;
	return [
		...(steps.length > 0 ? steps : section('operations', operations, stepsMax)),
		...section('faults before it', schedule.map(faultLine), faultsMax),
	];
}

/** The last lines are closest to the anomaly. */
function section(title: string, lines: readonly string[], linesMax: number): readonly string[] {
	if (lines.length === 0) return [];
	const part = lines.length > linesMax ? ` (the last ${linesMax} of ${lines.length})` : '';
	return [`${title}${part}:`, ...lines.slice(-linesMax).map((line) => `  ${line}`)];
}

function faultLine({ atMs, untilMs, fault }: ScheduledFault): string {
	const seconds = (millis: number): string => `${(millis / 1000).toFixed(3)} s`;
	return `${seconds(atMs)} to ${untilMs === null ? 'the end' : seconds(untilMs)}  ${fault}`;
}

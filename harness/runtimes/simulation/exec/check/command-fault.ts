import {
	type FaultPointCall,
	faultPointCalls,
	type InjectedError,
	injectedErrors,
	type PowerOutcome,
	powerOutcomes,
	UsageError,
} from '../../../../model/index.ts';

export type CommandCrash = 'kill' | PowerOutcome;

/** One call of a command. A command has only one phase, so a fault point has none here. */
export interface CallAt {
	readonly call: FaultPointCall;
	readonly target: string;
	/** 1 is the first call at this fault point. */
	readonly occurrence: number;
}

/** A crash at a call or after the command's exit; or an error at a call, perhaps with a power failure after the exit. */
export interface CommandFault {
	/** Undefined for the exit. */
	readonly at: CallAt | undefined;
	readonly error?: InjectedError | undefined;
	readonly crash?: CommandCrash | undefined;
}

/** `write journal`, or `exit`. */
export function faultPointOf(at: Omit<CallAt, 'occurrence'> | undefined): string {
	return at === undefined ? 'exit' : `${at.call} ${at.target}`;
}

/** `write journal #3`, or `exit`. */
export function describeCall(at: CallAt | undefined): string {
	return at === undefined ? 'exit' : `${faultPointOf(at)} #${at.occurrence}`;
}

/** `write journal #3: kill`, `exit: power-failure lost`, `sync journal #1: fail EIO, then power-failure lost` */
export function describeCommandFault({ at, error, crash }: CommandFault): string {
	const effects = [error && `fail ${error}`, crash && (crash === 'kill' ? crash : `power-failure ${crash}`)];
	return `${describeCall(at)}: ${effects.filter(Boolean).join(', then ')}`;
}

/** The inverse of `describeCommandFault`. Throws a `UsageError`. */
export function parseCommandFault(text: string): CommandFault {
	const [, name, target = '', occurrence] = /^(\w+) (.+) #([1-9]\d*): [^:]+$/s.exec(text) ?? [];
	const call = faultPointCalls.find((one) => one === name);
	const at = call && { call, target, occurrence: Number(occurrence) };
	const powerFailures = powerOutcomes.map((crash) => ({ at, crash }));
	const errors = injectedErrors.flatMap((error) => [{ at, error }, ...powerFailures.map((one) => ({ ...one, error }))]);
	const trials: readonly CommandFault[] = [
		...powerFailures,
		...(at === undefined ? [] : [{ at, crash: 'kill' as const }, ...errors]),
	];
	const trial = trials.find((one) => describeCommandFault(one) === text);
	if (trial !== undefined) return trial;
	throw new UsageError(
		`Expected a fault such as 'write journal #3: kill', 'exit: power-failure lost' or 'write journal #1: fail ENOSPC', got \`${text}\``,
	);
}

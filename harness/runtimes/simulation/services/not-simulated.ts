import { UsageError } from '../../../model/index.ts';

const ending = 'which the simulation does not support';

/** The refusal of something that only containers can do. */
export function notSimulated(what: string): UsageError {
	return new UsageError(`${what}, ${ending}. Add \`--runtime docker\``);
}

/** What the simulation has refused, if that is the error: a key of a Compose file, or a system call. */
export function limitOfSimulationIn(error: unknown): string | undefined {
	const message = error instanceof Error ? error.message : '';
	const at = message.indexOf(ending);
	return at === -1 ? undefined : message.slice(0, at + ending.length);
}

import * as z from 'zod';
import {
	chooseServer,
	commandWithoutSecrets,
	didYouMean,
	type ServerDefinition,
	type System,
	type SystemChoice,
	UsageError,
} from '../model/index.ts';

/** What a config or a call of the library gives as a system. */
export type GivenSystem = string | System | ServerDefinition;

const serverShape = {
	command: z.string(),
	port: z.union([z.number(), z.string()]).optional(),
	client: z.string().optional(),
	openapi: z.string().optional(),
	hints: z.string().optional(),
	learnFrom: z.string().optional(),
	with: z.string().optional(),
} satisfies Record<keyof ServerDefinition, z.ZodType>;

/** The schema is strict, because a mistyped option would be ignored. */
export const serverDefinitionSchema: z.ZodType = strictObject(serverShape, 'a server');

/** The schema of an object without other keys. Its error suggests the most similar key for each unknown one. */
export function strictObject(shape: z.ZodRawShape, what: string): z.ZodType {
	const explain = (key: string) => `expected a key of ${what}, got \`${key}\`.${didYouMean(key, Object.keys(shape))}`;
	return z.strictObject(shape, {
		error: (issue) => (issue.code === 'unrecognized_keys' ? issue.keys.map(explain).join(' ') : undefined),
	});
}

export function isServerDefinition(given: unknown): given is ServerDefinition {
	return typeof given === 'object' && given !== null && 'command' in given && !('createClient' in given);
}

/** Whether the user's code defines the system, so that a registry must be extended with it. */
export function isOwnSystem(given: GivenSystem): given is System {
	return typeof given !== 'string' && !isServerDefinition(given);
}

/** Throws a `UsageError` for an invalid server. */
export function choiceOf(given: GivenSystem): SystemChoice {
	if (typeof given === 'string') return { system: commandWithoutSecrets(given) };
	if (isOwnSystem(given)) return { system: given.name };
	const { error } = serverDefinitionSchema.safeParse(given);
	if (error !== undefined) throw new UsageError(`Expected a valid server as \`system\`:\n${z.prettifyError(error)}`);
	return chooseServer(given);
}

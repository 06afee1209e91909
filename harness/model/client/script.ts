import type { ClientContext } from './client.ts';

/**
 * What a script of a definition can use, such as `bootstrap`. Like a client, a script may also use `fetch`, timers and
 * client libraries, which run in virtual time in the simulation.
 */
export interface ScriptContext
	extends Pick<ClientContext, 'nodes' | 'home' | 'address' | 'http' | 'connect' | 'sleep' | 'now' | 'random'> {
	/** Aborts when the script has ended or timed out. */
	readonly signal: AbortSignal;
}

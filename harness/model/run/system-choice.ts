/** The validated options of a server. They hold references instead of secrets, so they are safe to record. */
export type ServerOptions = RequestOptions & {
	/** The built-in servers that it needs: `postgresql,redis`. */
	readonly with?: string | undefined;
};

type RequestOptions =
	/** `client` is a module, or the command line of a program. */
	| { readonly port: number; readonly client: string }
	/** In a run, `learnFrom` is a description that was learned from a recording. */
	| {
			readonly port: number;
			readonly openapi: string;
			readonly hints?: string | undefined;
			readonly learnFrom?: string | undefined;
	  };

/** Identifies the system under test. */
export interface SystemChoice {
	/** The name of a system, or the command line of a program. */
	readonly system: string;
	/** Set if `system` is the command line of a server. `null` is explained at `mayHaveOptionsInName`. */
	readonly server?: ServerOptions | null | undefined;
}

/** The options of a server, with their names on the command line. */
export function serverWords(server: SystemChoice['server']): readonly (readonly [name: string, value: string])[] {
	return Object.entries(server ?? {}).flatMap(([name, value]) =>
		value === undefined ? [] : [[name === 'learnFrom' ? 'learn-from' : name, String(value)]],
	);
}

/** The arguments of `run` and `campaign` that choose this system. */
export function systemArguments({ system, server }: SystemChoice): readonly string[] {
	return [system, ...serverWords(server).flatMap(([name, value]) => [`--${name}`, value])];
}

/**
 * Names a system for people and in keys, with the options of its server: `./shop --port 80 --openapi served`. Two servers with the same
 * command and different options are different systems. Never parse the result.
 */
export function describeSystem(choice: SystemChoice): string {
	return systemArguments(choice).join(' ');
}

/**
 * Whether a name looks like `./shop --port 80 --client client.ts`. Older files recorded a server that way, without the field
 * `server`, and their readers refuse them. So a run of a Maelstrom program with such arguments records `server: null`.
 */
export function mayHaveOptionsInName(name: string): boolean {
	return / --openapi \S| --port \S+ --client \S/.test(name);
}

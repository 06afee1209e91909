import {
	addSecretsOfEnvironment,
	addSecretVariables,
	expandSecrets,
	expandVariables,
	isSecretName,
	mapServers,
	type Program,
	type SystemChoice,
	serverWords,
} from '../../model/index.ts';

/**
 * Returns the program with the values of the secrets that its command and its variables refer to. From then on these are masked, as are
 * the secrets in its other variables and in Faultline's environment. Throws a `UsageError` for a variable that is not set.
 */
export function withSecrets<Deployed extends Program>(program: Deployed, { system, server }: SystemChoice): Deployed {
	addSecretsOfEnvironment();
	const given: Program = program;
	if (given.kind === 'node' || given.kind === 'compose') return program;
	if (given.kind === 'roles') return mapServers(program, (one) => withSecrets(one, { system, server }));
	const env = Object.fromEntries(
		Object.entries(given.env ?? {}).map(([name, value]) => [name, expandValue(name, value)]),
	);
	addSecretVariables(env);
	const expand = (word: string): string => expandSecrets(word, env);
	// A server's command is known only when it starts. A missing variable must be refused before that.
	for (const text of [system, ...serverWords(server).map(([, value]) => value)]) expand(text);
	const expanded = { ...program, ...(given.env && { env }) };
	if (given.kind === 'executable') return { ...expanded, command: given.command.map(expand) };
	if (given.kind === 'wasi') return { ...expanded, ...(given.args && { args: given.args.map(expand) }) };
	const command: typeof given.command = (context) => given.command?.(context).map(expand) ?? [];
	return { ...expanded, ...(given.command && { command }) };
}

/** In `API_TOKEN=$TOKEN ./shop`, no shell reads the variable, so Faultline does. */
function expandValue(name: string, value: string): string {
	const isReference = isSecretName(name) && /^\$([A-Z_][A-Z\d_]*|\{[A-Za-z_]\w*\})$/.test(value);
	return isReference ? expandVariables(value, `\`${name}=\``) : expandSecrets(value);
}

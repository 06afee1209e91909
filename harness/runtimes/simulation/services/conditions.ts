import type { ComposeService } from '../../../model/index.ts';
import type { UnpackedImage } from '../../shared/compose/unpacked-image.ts';
import { statIn } from '../../shared/host/paths-in-root.ts';
import type { StartCondition } from '../os/simulated-role.ts';
import { notSimulated } from './not-simulated.ts';

/** A service writes this line to its log when it is healthy, or has completed. */
const line = '(the condition of depends_on is met)';

const sleepForever = ['sleep', '2147483647'] as const;

/**
 * The commands of a service that others depend on. A shell runs the health check alongside the service until it
 * succeeds, or keeps the node up after a one-off job. Undefined if others wait only for its start.
 */
export function conditionOf(
	{ name, healthcheck }: ComposeService,
	others: readonly ComposeService[],
	command: readonly string[],
	image: UnpackedImage,
): StartCondition | undefined {
	const awaited = others.map(({ dependsOn }) => dependsOn[name]);
	const isJob = awaited.includes('completed');
	if (!isJob && !awaited.includes('healthy')) return undefined;
	if (!['sh', 'sleep'].every((program) => hasProgram(image, program)))
		throw notSimulated(`A \`depends_on\` has a condition for ${name}, whose image has no \`sh\` or no \`sleep\``);
	const tell = `echo ${singleQuoted(line)}`;
	const inShell = (script: string): readonly string[] => ['sh', '-c', script, 'sh', ...command];
	if (isJob) return { line, before: inShell(`"$@" && ${tell} && exec ${sleepForever.join(' ')}`), after: sleepForever };
	const [kind, ...words] = healthcheck ?? image.healthcheck;
	if (kind === 'NONE') throw notSimulated(`A \`depends_on\` waits for the health of ${name} without a \`healthcheck\``);
	const check = (kind === 'CMD' ? words : ['sh', '-c', words.join(' ')]).map(singleQuoted).join(' ');
	const script = `(until ${check} >/dev/null 2>&1; do sleep 1; done; ${tell}) & exec "$@"`;
	return { line, before: inShell(script), after: command };
}

function hasProgram({ folder }: UnpackedImage, name: string): boolean {
	return ['/bin', '/usr/bin'].some((path) => statIn(folder, `${path}/${name}`) !== undefined);
}

function singleQuoted(word: string): string {
	return `'${word.replaceAll("'", `'\\''`)}'`;
}

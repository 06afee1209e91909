import { resolve } from 'node:path';
import { execa } from 'execa';
import type { System } from '../../../harness/model/index.ts';
import { readRoles } from '../../../harness/model/system/read-roles.ts';
import { describedService } from '../../../systems/index.ts';
import { type Judged, judgedRun } from '../behaviours.ts';
import { type Disguise, withErrorText } from '../disguises.ts';

const service = resolve('tools/bench/false-alarms/service.mjs');

/** The faults of the five runs of `faultline run`, and the mix of `faultline campaign`. */
export const defaultFaults: readonly string[] = [
	'none',
	'crash-one',
	'crash-lost',
	'pause',
	'clock-step',
	'crash,pause',
];

/** A correct service of the collection. */
export interface CorrectBehaviour {
	readonly name: string;
	/** It keeps data in files. Any other is declared to keep none. */
	readonly hasFiles?: true;
	/** It needs a second node, `coordinator`, that accepts connections on port 8080. */
	readonly hasCoordinator?: true;
	/** A fault that it needs, and that the default faults lack. */
	readonly schedule?: string;
}

/** One run of one behaviour. */
export interface FalseAlarmTrial {
	readonly behaviour: CorrectBehaviour;
	readonly seed: number;
	readonly faults: { readonly nemesis: string } | { readonly schedule: string };
	/** The value of `--time`. Default: that of `faultline run`. */
	readonly time?: string | undefined;
	readonly disguise?: Disguise;
}

export interface BehaviourOutcome extends Omit<Judged, 'verdict'> {
	/** How many operations of the API the run tested, and how many the API has. */
	readonly tested: number;
	readonly operations: number;
	/** Why the run fails the benchmark. Undefined if it is valid, at once or after its acceptances, and tests an operation. */
	readonly failure: string | undefined;
}

/** All behaviours of the collection. */
export async function behaviours(): Promise<CorrectBehaviour[]> {
	return JSON.parse((await execa(process.execPath, [service])).stdout) as CorrectBehaviour[];
}

/** Tests a behaviour in the simulation. A run with behaviors to review is repeated with those allowed. */
export async function runBehaviour(trial: FalseAlarmTrial): Promise<BehaviourOutcome> {
	const { verdict, ...first } = await runOnce(trial);
	const isToReview = first.result === 'to review';
	const last = isToReview ? await runOnce(trial, first.toReview) : first;
	const { testedOperations = 0, operations = 0 } = verdict?.checkers['api-objects']?.statistics ?? {};
	const tested = Number(testedOperations);
	const notValid = `${last.result}${isToReview ? ' after its acceptances' : ''}, ${last.reason}`;
	const failure = last.result !== 'valid' ? notValid : tested === 0 ? 'nothing tested' : undefined;
	return { ...first, tested, operations: Number(operations), failure };
}

export function runOnce(
	{ behaviour, seed, faults, time, disguise }: FalseAlarmTrial,
	allow?: readonly string[],
): Promise<Judged> {
	const system = systemOf(behaviour, disguise ? { STRETCH: String(disguise.stretch) } : {});
	const disguised = disguise && { system: withErrorText(system, disguise.error), pace: disguise.pace };
	return judgedRun({
		system,
		seed,
		...faults,
		...(time !== undefined && { time }),
		...(allow && { allow }),
		...disguised,
	});
}

function systemOf({ name, hasFiles, hasCoordinator }: CorrectBehaviour, env: Readonly<Record<string, string>>): System {
	const hints = hasFiles ? '' : 'not durable';
	const program = { command: () => [process.execPath, service, name], env, port: 8080, dataFolder: '/data' };
	if (!hasCoordinator) return describedService({ name, program, description: 'served', hints });
	const listen = "net.createServer((socket) => socket.on('error', () => {}).resume()).listen(8080)";
	const roles = readRoles({
		coordinator: { ...program, command: [process.execPath, '-e', listen] },
		service: { ...program, dependsOn: ['coordinator'] },
	});
	return describedService({ name, program: roles, nodeCount: 2, description: 'served', hints });
}

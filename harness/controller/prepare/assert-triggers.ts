import { type NodeId, type Program, programTraitsOf, serversOf, UsageError } from '../../model/index.ts';
import type { Runtime } from '../../runtimes/runtime.ts';
import type { PlannedSchedule } from './schedule/plan-schedule.ts';

/** Throws a `UsageError` if a statement waits for an event that the runtime cannot see, or for a node that does not exist. */
export function assertTriggers(
	schedule: PlannedSchedule,
	nodes: readonly NodeId[],
	program: Program,
	runtime: Runtime,
): void {
	assertSeesMessages(schedule, program, runtime);
	for (const {
		statement: { timing, text },
	} of schedule.triggers) {
		if (timing.kind !== 'when' || timing.event.kind !== 'call') continue;
		const stranger = timing.event.nodes.find((node) => !nodes.includes(node));
		if (stranger !== undefined)
			throw new UsageError(`Expected the nodes of \`${text}\` to be among ${nodes.join(', ')}, got \`${stranger}\``);
		const isSimulated = runtime.traits.deterministic && programTraitsOf(program).isLinuxProgram;
		if (isSimulated || (timing.event.verb === 'logs' && serversOf(program).length > 0)) continue;
		throw new UsageError(
			`The statement \`${text}\` needs a Linux program in the simulation. The runtimes process and docker see only what a server logs`,
		);
	}
}

function assertSeesMessages({ triggers }: PlannedSchedule, program: Program, runtime: Runtime): void {
	const unseen = triggers.find(({ statement: { timing } }) => {
		const event = timing.kind === 'when' ? timing.event.kind : undefined;
		return event === 'sent' || event === 'arrives';
	});
	const { hasAddresses } = programTraitsOf(program);
	const isServerElsewhere = hasAddresses && !runtime.traits.deterministic;
	if (unseen === undefined || (runtime.traits.seesMessages && !isServerElsewhere)) return;
	throw new UsageError(
		`The schedule waits for a message (\`${unseen.statement.text}\`, ${unseen.statement.position}), but the runtime \`${runtime.name}\` does not see messages between ${hasAddresses ? 'servers' : 'nodes'}. It sees the states of nodes, as in \`when a node becomes leader: …\`. ${hasAddresses ? 'The simulation sees' : 'The runtimes sim and process see'} messages`,
	);
}

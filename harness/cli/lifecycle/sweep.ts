import { endedEngineUsers } from '../../runtimes/shared/docker-engine/engine-users.ts';
import { sweepProcesses } from '../../runtimes/shared/host/run-state.ts';
import { sweepMachines } from '../../runtimes/simulation/linux/machine/folders.ts';
import type { Output } from '../print/output.ts';

/**
 * Removes processes, containers and networks of runs whose controller was killed. Every command does this first. A
 * failure prints a note and does not stop the command.
 */
export async function sweepLeftovers(output: Output): Promise<void> {
	try {
		const removed = [...sweepProcesses(), ...(endedEngineUsers().length > 0 ? await sweepContainers() : [])];
		const machines = sweepMachines();
		if (machines > 0) output.note(`Removed the files of ${machines} simulated machines of a killed run.`);
		for (const runId of removed) output.note(`Removed the leftovers of the killed run ${runId}.`);
	} catch (error) {
		output.note(`Could not remove the leftovers of earlier runs: ${(error as Error).message}`);
	}
}

async function sweepContainers(): Promise<readonly string[]> {
	const { sweepDocker } = await import('../../runtimes/docker/index.ts');
	return sweepDocker();
}

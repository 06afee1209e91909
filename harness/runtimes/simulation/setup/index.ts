import type { NodeId, Role } from '../../../model/index.ts';
import { commandFromProject } from '../../shared/host/executable.ts';
import type { Places } from '../linux/index.ts';
import { runSetup, type SetupCommand, type SetupResult, type Setups } from './run-setup.ts';
import { storedSetup } from './stored-setup.ts';

/** Runs a server's `setup`, unless its files are cached from an earlier run. */
export async function prepareSetups(
	{ server: program, nodes }: Role,
	env: SetupCommand['env'],
	places: Places,
	signal: AbortSignal | undefined,
): Promise<Setups> {
	const setups = new Map<NodeId, SetupResult>();
	if (program.setup === undefined) return setups;
	const byCommand = new Map<string, SetupResult>();
	for (const [index, node] of nodes.entries()) {
		const args = program.setup({ node, nodes });
		if (args === undefined) continue;
		const command: SetupCommand = {
			args: commandFromProject(args),
			env,
			places,
			folder: program.dataFolder ?? '/',
			seed: String(program.clonesSetup ? 0 : index),
		};
		const key = JSON.stringify(command);
		const setup = byCommand.get(key) ?? (await storedSetup(command, () => runSetup(command, signal)));
		byCommand.set(key, setup);
		setups.set(node, setup);
	}
	return setups;
}

import { simulatedOutputEnv } from '../../../model/assertions/sdk-lines.ts';
import type { ServerProgram } from '../../../model/index.ts';
import type { Deployment } from '../../deployment.ts';
import { absoluteCommand } from '../../shared/host/executable.ts';
import { areInstalled, ownFolders } from '../../shared/host/installed-programs.ts';
import { supported, unsupported } from '../../support.ts';
import { epochMs } from '../engine/epoch.ts';
import { runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { simulatedPath } from '../linux/machine/path-links.ts';
import type { LoadedNodes } from '../nodes/loaded-nodes.ts';
import { NodeLogs } from '../nodes/node-logs.ts';
import { type ServerEnvironment, serverNode } from '../os/server-node.ts';
import { prepareSetups } from '../setup/index.ts';
import { SetupError, type Setups } from '../setup/run-setup.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { serverFailed } from '../trace/program-errors.ts';
import { type SimulationLauncher, supportsWithOwnProtocol } from './launcher.ts';
import { loadLinuxNodes } from './linux-nodes.ts';

/** Each node is a simulated Linux machine that runs a server installed on the host. */
export const serverInSimulation: SimulationLauncher<'server'> = {
	runs(program) {
		const reason = program.command === undefined ? 'its definition has no `command`' : whyNoLinuxSimulation();
		return reason === undefined ? areInstalled(program) : unsupported(reason);
	},
	supports: supportsWithOwnProtocol,
	supportsPowerFailure: () => supported,
	async deploy(deployment, options) {
		const { program } = deployment;
		const env = envOf(program, deployment);
		const setups: Setups = deployment.simulation?.crashState
			? new Map()
			: await prepareSetups(deployment, env).catch((error) => keepSetupLog(error, deployment));
		const server = { ...program, ...withAbsolutePaths(program), env: { ...simulatedOutputEnv, ...env } };
		return SimulatedCluster.deploy(deployment, options, {
			errorOf: serverFailed,
			firstRecords: (node) => setups.get(node)?.records,
			load: (environment) => load(runHasStalls(deployment), server, environment, setups),
		});
	},
};

/** A power failure may leave half of a compiled module, with which Python never starts again. */
const volatileCaches = { PYTHONPYCACHEPREFIX: '/dev/shm/python' } as const;

/**
 * That folder is empty on each new machine, so Python compiles every module again. A search at places starts hundreds of
 * machines for short runs, which read the installed bytecode instead.
 */
const readOnlyCaches = { PYTHONDONTWRITEBYTECODE: '1' } as const;

function envOf(program: ServerProgram, { simulation }: Deployment): Readonly<Record<string, string>> {
	const own = ownFolders(program);
	const path = own.length > 0 && { PATH: [...own, ...simulatedPath].join(':') };
	// Built-in servers name their executables, and none is written in Python.
	const caches = simulation?.pollsEachStart ? readOnlyCaches : volatileCaches;
	return { ...(program.executables === undefined && caches), ...path, ...program.env };
}

/** Writes the log of a failed setup to `nodes/setup.log`, and rethrows. */
function keepSetupLog(error: unknown, { directory }: Deployment): never {
	if (error instanceof SetupError) {
		const logs = new NodeLogs(['setup'], directory);
		for (const line of error.log) logs.add('setup', { time: 0, line });
	}
	throw error;
}

/** A server starts in its data folder, but relative paths in its command refer to the user's working directory. */
function withAbsolutePaths({ command }: ServerProgram): Pick<ServerProgram, 'command'> {
	if (command === undefined) return {};
	return { command: (place) => absoluteCommand(command(place)) };
}

function load(hasStalls: boolean, program: ServerProgram, environment: ServerEnvironment, setups: Setups): LoadedNodes {
	const options = { ...environment, program, epochMs };
	return loadLinuxNodes(
		hasStalls,
		program.dataFolder ?? '/',
		(programs) => serverNode(programs, options),
		environment.crashState,
		setups,
	);
}

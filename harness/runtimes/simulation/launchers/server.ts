import { simulatedOutputEnv } from '../../../model/assertions/sdk-lines.ts';
import {
	hostNamesOf,
	type NodeId,
	type Role,
	rolesOf,
	type ServerProgram,
	type Servers,
} from '../../../model/index.ts';
import type { Deployment } from '../../deployment.ts';
import { commandFromProject } from '../../shared/host/executable.ts';
import { areInstalled, commandLinesOf, ownFolders } from '../../shared/host/installed-programs.ts';
import { supportOfRoles } from '../../shared/servers/each-role.ts';
import { type Support, supported, unsupported } from '../../support.ts';
import { Places, runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { simulatedPath } from '../linux/machine/path-links.ts';
import { noBytecodeWrites } from '../linux/machine/python-bytecode.ts';
import { NodeLogs } from '../nodes/node-logs.ts';
import type { SimulatedRole } from '../os/simulated-role.ts';
import { prepareSetups } from '../setup/index.ts';
import { SetupError, type SetupResult, type Setups } from '../setup/run-setup.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { serverFailed } from '../trace/program-errors.ts';
import { type SimulationLauncher, supportsOnSimulatedServer } from './launcher.ts';
import { loadServerNodes } from './server-nodes.ts';

/** Each node is a simulated Linux machine that runs a server installed on the host. */
export const serverInSimulation: SimulationLauncher<Servers['kind']> = {
	runs: (program) => supportOfRoles(program, runsServer),
	supports: supportsOnSimulatedServer,
	supportsPowerFailure: () => supported,
	async deploy(deployment, options) {
		const { program, nodes } = deployment;
		const given = rolesOf(program, nodes);
		// All roles and setups have the same places, because they may exchange paths.
		const places = Places.of(commandLinesOf(given));
		const setups = await setupsOf(given, places, deployment).catch((error) => keepSetupLog(error, deployment));
		const roles = given.map((role) => ({ ...simulatedRoleOf(role, deployment), places }));
		const servers = { roles, setups, hasStalls: runHasStalls(deployment) };
		return SimulatedCluster.deploy(deployment, options, {
			errorOf: serverFailed,
			supports: supportsOnSimulatedServer,
			firstRecords: (node) => setups.get(node)?.records,
			load: (environment) => loadServerNodes(servers, environment),
		});
	},
};

function runsServer(server: ServerProgram): Support {
	const reason = server.command === undefined ? 'its definition has no `command`' : whyNoLinuxSimulation();
	return reason === undefined ? areInstalled(server) : unsupported(reason);
}

async function setupsOf(roles: readonly Role[], places: Places, deployment: Deployment): Promise<Setups> {
	const setups = new Map<NodeId, SetupResult>();
	for (const role of deployment.simulation?.crashState ? [] : roles) {
		for (const [node, setup] of await prepareSetups(role, envOf(role.server), places, deployment.signal))
			setups.set(node, setup);
	}
	return setups;
}

function simulatedRoleOf({ nodes, server, after }: Role, deployment: Deployment<Servers>): SimulatedRole {
	const env = { ...simulatedOutputEnv, ...envOf(server) };
	const program = { ...server, ...withAbsolutePaths(server), env };
	const hostNames = hostNamesOf(deployment.program, deployment.nodes);
	return { nodes, members: nodes, hostNames, program, workingFolder: server.dataFolder ?? '/', after };
}

function envOf(program: ServerProgram): Readonly<Record<string, string>> {
	const own = ownFolders(program);
	const path = own.length > 0 && { PATH: [...own, ...simulatedPath].join(':') };
	// Built-in servers name their executables, and none is written in Python.
	return { ...(program.executables === undefined && noBytecodeWrites), ...path, ...program.env };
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
	return { command: (context) => commandFromProject(command(context)) };
}

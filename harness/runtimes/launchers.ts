import { type ProgramKind, type RuntimeName, UsageError } from '../model/index.ts';
import type { Cluster } from './cluster.ts';
import { composeInDocker } from './docker/launchers/compose.ts';
import { executableInDocker } from './docker/launchers/executable.ts';
import { nodeInDocker } from './docker/launchers/node.ts';
import type { DockerRuntimeOptions } from './docker/launchers/options.ts';
import { serverInDocker } from './docker/launchers/server.ts';
import type { Launcher } from './launcher.ts';
import { executableAsProcess } from './process/launchers/executable.ts';
import { nodeAsProcess } from './process/launchers/node.ts';
import type { ProcessRuntimeOptions } from './process/launchers/options.ts';
import { serverAsProcess } from './process/launchers/server.ts';
import type { SimulationOptions } from './simulation/engine/options.ts';
import { composeInSimulation } from './simulation/launchers/compose.ts';
import { executableInSimulation } from './simulation/launchers/executable.ts';
import { nodeInSimulation } from './simulation/launchers/node.ts';
import { serverInSimulation } from './simulation/launchers/server.ts';
import { wasiInSimulation } from './simulation/launchers/wasi.ts';
import type { SimulatedCluster } from './simulation/simulated-cluster.ts';
import { serverNeedsContainer, unsupported } from './support.ts';

const onlySimulated = refusal(
	'WebAssembly runs only in the simulation. For real time, test the ordinary build of the program',
);

/** Which runtime runs which kind of program, and how. */
const launchers: { readonly [Kind in ProgramKind]: Row<Kind> } = {
	node: { sim: nodeInSimulation, process: nodeAsProcess, docker: nodeInDocker },
	wasi: { sim: wasiInSimulation, process: onlySimulated, docker: onlySimulated },
	executable: { sim: executableInSimulation, process: executableAsProcess, docker: executableInDocker },
	server: { sim: serverInSimulation, process: serverAsProcess, docker: serverInDocker },
	roles: { sim: serverInSimulation, process: serverAsProcess, docker: serverInDocker },
	compose: { sim: composeInSimulation, process: refusal(serverNeedsContainer), docker: composeInDocker },
};

export function launcherOf<Kind extends ProgramKind, Name extends RuntimeName>(
	{ kind }: { readonly kind: Kind },
	runtime: Name,
): LauncherOf<Kind, Name> {
	const row: Row<Kind> = launchers[kind];
	return row[runtime];
}

export interface OptionsByRuntime {
	readonly sim: SimulationOptions;
	readonly process: ProcessRuntimeOptions;
	readonly docker: DockerRuntimeOptions;
}

export interface ClustersByRuntime {
	readonly sim: SimulatedCluster;
	readonly process: Cluster;
	readonly docker: Cluster;
}

type Row<Kind extends ProgramKind> = { readonly [Name in RuntimeName]: LauncherOf<Kind, Name> };

type LauncherOf<Kind extends ProgramKind, Name extends RuntimeName> = Launcher<
	Kind,
	OptionsByRuntime[Name],
	ClustersByRuntime[Name]
>;

/** The launcher for a kind of program that a runtime never runs. */
function refusal(reason: string) {
	const refuse = () => unsupported(reason);
	const deploy = () => Promise.reject(new UsageError(`The runtime cannot run this program: ${reason}`));
	return { runs: refuse, supports: refuse, supportsPowerFailure: refuse, deploy };
}

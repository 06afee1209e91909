import { isConnectionKind, programTraitsOf, type RuntimeName, type TestOptions, traitsOf } from '../model/index.ts';
import type { DockerRuntimeOptions } from './docker/launchers/options.ts';
import { type ClustersByRuntime, launcherOf, type OptionsByRuntime } from './launchers.ts';
import type { ProcessRuntimeOptions } from './process/launchers/options.ts';
import type { Runtime } from './runtime.ts';
import { supportsConnectionFault } from './simulation/connections/supports.ts';
import { defaultSimulationOptions, type SimulationOptions } from './simulation/engine/options.ts';
import type { SimulatedCluster } from './simulation/simulated-cluster.ts';
import { needsSimulatedLinux, onlyForSimulatedLinux, onlyForSimulatedTcp } from './support.ts';

/** Creates the runtime of a test. */
export function createRuntime({
	runtime,
	image,
	compose,
}: Pick<TestOptions, 'runtime' | 'image' | 'compose'>): Runtime {
	switch (runtime) {
		case 'sim':
			return simulation;
		case 'process':
			return processRuntime;
		case 'docker':
			return createDockerRuntime({ image, compose });
	}
}

/** All nodes run in virtual time, and the seed decides every event. Default: `defaultSimulationOptions`. */
export function createSimulation(options: Partial<SimulationOptions> = {}): Runtime<SimulatedCluster> {
	return runtimeOf('sim', { ...defaultSimulationOptions, ...options });
}

/**
 * Each node is a child process that exchanges JSON lines through stdio. The controller is the network between them. It
 * needs no privileges, except for servers, which get their own network and mount namespaces.
 */
export function createProcessRuntime(options: ProcessRuntimeOptions = {}): Runtime {
	return runtimeOf('process', options);
}

/** Each node is a container, with TCP between them and real faults. */
export function createDockerRuntime(options: DockerRuntimeOptions = {}): Runtime {
	return runtimeOf('docker', options);
}

export const simulation: Runtime<SimulatedCluster> = createSimulation();
export const processRuntime: Runtime = createProcessRuntime();
export const dockerRuntime: Runtime = createDockerRuntime();

/** A runtime is a column of the table of launchers. */
function runtimeOf<Name extends RuntimeName>(
	name: Name,
	options: OptionsByRuntime[Name],
): Runtime<ClustersByRuntime[Name]> {
	return {
		name,
		traits: traitsOf(name),
		runs: (program) => launcherOf(program, name).runs(program, options),
		supports(fault, program) {
			if (isConnectionKind(fault))
				return name === 'sim' ? supportsConnectionFault(fault, program) : onlyForSimulatedTcp;
			return needsSimulatedLinux(fault, program) && !(name === 'sim' && programTraitsOf(program).isLinuxProgram)
				? onlyForSimulatedLinux
				: launcherOf(program, name).supports(fault, program);
		},
		supportsPowerFailure: (program) => launcherOf(program, name).supportsPowerFailure(program),
		deploy: (deployment) => launcherOf(deployment.program, name).deploy(deployment, options),
	};
}

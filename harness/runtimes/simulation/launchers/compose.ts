import { supported, unsupported } from '../../support.ts';
import { runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { serverFailed } from '../trace/program-errors.ts';
import { type SimulationLauncher, supportsOnSimulatedServer } from './launcher.ts';
import { loadServerNodes } from './server-nodes.ts';

/** Each service is a simulated Linux machine with the files of its image. */
export const composeInSimulation: SimulationLauncher<'compose'> = {
	runs() {
		const reason = whyNoLinuxSimulation();
		return reason === undefined ? supported : unsupported(reason);
	},
	supports: supportsOnSimulatedServer,
	supportsPowerFailure: () => supported,
	async deploy(deployment, options) {
		// Only a Compose project needs the code that talks to Docker.
		const { prepareServices } = await import('../services/index.ts');
		const roles = await prepareServices(deployment);
		return SimulatedCluster.deploy(deployment, options, {
			errorOf: serverFailed,
			supports: supportsOnSimulatedServer,
			load: (environment) => ({
				...loadServerNodes({ roles, hasStalls: runHasStalls(deployment) }, environment),
				// The images identify the files of the services.
				usedFiles: () => [],
			}),
		});
	},
};

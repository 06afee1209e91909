import { supported, unsupported } from '../../support.ts';
import { epochMs } from '../engine/epoch.ts';
import { runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { loadServices } from '../services/load-services.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { serverFailed } from '../trace/program-errors.ts';
import { type SimulationLauncher, supportsWithOwnProtocol } from './launcher.ts';
import { linuxEventRealMs } from './linux-nodes.ts';

/** Each service is a simulated Linux machine with the files of its image. */
export const composeInSimulation: SimulationLauncher<'compose'> = {
	runs() {
		const reason = whyNoLinuxSimulation();
		return reason === undefined ? supported : unsupported(reason);
	},
	supports: supportsWithOwnProtocol,
	supportsPowerFailure: () => supported,
	async deploy(deployment, options) {
		// Only a Compose project needs the code that talks to Docker.
		const { prepareServices } = await import('../services/index.ts');
		const services = await prepareServices(deployment);
		return SimulatedCluster.deploy(deployment, options, {
			errorOf: serverFailed,
			load: (environment) => ({
				...loadServices(runHasStalls(deployment), services, environment, epochMs),
				eventRealMs: linuxEventRealMs,
			}),
		});
	},
};

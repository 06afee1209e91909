import type { ClusterFaultKind, Servers } from '../../../model/index.ts';
import type { Launcher } from '../../launcher.ts';
import { RealCluster } from '../../shared/real-time/real-cluster.ts';
import { supportInRealTime, supportOfTargets } from '../../shared/servers/each-role.ts';
import { hasOwnDisk, supportsOnServer } from '../../shared/servers/server-faults.ts';
import { type Support, supported, unsupported } from '../../support.ts';
import { ServerBackend } from '../servers/server-backend.ts';
import { ensureServerImages } from '../servers/server-image.ts';
import { type DockerRuntimeOptions, serverReadyTimeoutMs } from './options.ts';
import { withEngine } from './with-engine.ts';

/** Each server runs in a pod, with a network for its peers and clients. */
export const serverInDocker: Launcher<Servers['kind'], DockerRuntimeOptions> = {
	runs: (program, options) =>
		supportInRealTime(program, ({ image = options.image }) =>
			image === undefined ? unsupported('its program has no `image`') : supported,
		),
	supports,
	supportsPowerFailure: (program) => supportOfTargets(program, hasOwnDisk),
	deploy: (deployment, options) =>
		withEngine(options, async (prepared) => {
			const { program } = deployment;
			const { readyTimeoutMs = serverReadyTimeoutMs } = options;
			const images = await ensureServerImages(prepared.engine, program, options.image);
			return RealCluster.deploy(deployment, {
				runtime: 'docker',
				supports: (fault) => supports(fault, program),
				createBackend: (events) =>
					new ServerBackend({ ...prepared, deployment, program, images, readyTimeoutMs, events }),
			});
		}),
};

function supports(fault: ClusterFaultKind, program: Servers): Support {
	return supportOfTargets(program, (server) => supportsOnServer(fault, server));
}

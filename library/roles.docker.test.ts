import { ensureBaseImage } from '../harness/runtimes/docker/base-image.ts';
import { describeWithEngine, engine } from '../harness/runtimes/fixtures/docker-engine.ts';
import { rolesSystem } from './fixtures/roles.ts';
import { itRunsRoles } from './fixtures/roles-contract.ts';

describeWithEngine('roles in containers', () => {
	itRunsRoles('docker', async () => rolesSystem('/bin/node', { image: await ensureBaseImage(engine) }));
});

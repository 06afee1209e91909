import { describe } from 'vitest';
import { whyNoServers } from '../harness/runtimes/process/servers/supports.ts';
import { rolesSystem } from './fixtures/roles.ts';
import { itRunsRoles } from './fixtures/roles-contract.ts';

const reason = process.env['FAULTLINE_REQUIRE_SERVERS'] === '1' ? undefined : whyNoServers();
if (reason !== undefined) console.warn(`Roles as processes: skipped, ${reason}.`);

describe.skipIf(reason !== undefined)('roles as processes', () => {
	itRunsRoles('process', async () => rolesSystem(process.execPath));
});

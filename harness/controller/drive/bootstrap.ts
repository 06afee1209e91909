import { contactsOf } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { driveCall } from './clients/call-once.ts';

/** Some clusters take a minute to form, because they wait for a periodic task. */
const timeoutMs = 120_000;
/** The last address of a client in the simulation. */
const process = 65_535;

/** Runs the `bootstrap` of a system. Rejects with a `RuntimeError`, which accuses nobody, if it fails or times out. */
export async function bootstrap({ system, program, nodes }: PreparedTest, cluster: Cluster): Promise<void> {
	const home = contactsOf(program, nodes)[0]!;
	const options = { cluster, process, home, timeoutMs, subject: '`bootstrap`' };
	const result = await driveCall(async (context) => system.bootstrap?.(context), options);
	if (result.type === 'returned') return;
	const how = result.type === 'threw' ? `threw: ${result.error}` : `did not finish within ${timeoutMs / 1000} s`;
	throw new RuntimeError('bootstrap-failed', `\`bootstrap\` of the system \`${system.name}\` ${how}`);
}

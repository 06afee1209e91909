import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadSources } from '../../../../../tools/scripts/node-options.ts';
import { whyNoPython } from '../fixtures/python.ts';
import { attackLimits, attacks } from './fixtures/attacks.ts';
import type { AttackOutcome } from './fixtures/run-attacks.ts';
import { makeVictims } from './fixtures/victims.ts';

const uid = process.getuid?.() ?? -1;
const gid = process.getgid?.() ?? -1;
const isRoot = uid === 0;
if (!isRoot) console.log('Hostile programs run only as this user: root is needed for the other half');

const nobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all'];
const users = [
	{ name: isRoot ? 'root' : 'this user', uid, gid, prefix: [] },
	...(isRoot ? [{ name: 'an ordinary user', uid: 65_534, gid: 65_534, prefix: nobody }] : []),
];
const limitedNode = ['prlimit', '--nofile=1024', process.execPath];
const runner = fileURLToPath(new URL('fixtures/run-attacks.ts', import.meta.url));

describe.skipIf(whyNoPython !== undefined).each(users)('hostile programs as $name', (user) => {
	let outcomes: Readonly<Record<string, AttackOutcome>>;
	let before: unknown;
	let after: unknown;

	beforeAll(async () => {
		using victims = await makeVictims(user.uid, user.gid);
		before = victims.state();
		const [file = '', ...args] = [...user.prefix, ...limitedNode, ...loadSources, runner, victims.folder];
		// Detached, so that a signal to the process group could hit only the runner.
		const { stdout } = await execa(file, args, { env: { HOME: '/nonexistent', ...attackLimits }, detached: true });
		outcomes = JSON.parse(stdout);
		after = victims.state();
	});

	it('change nothing on the host', () => expect(after).toEqual(before));

	it('a command of `replay --at`, which the program may have replaced, is contained too', () => {
		expect(outcomes['halted']).toEqual({ result: 'exit code 0', left: [] });
	});

	for (const [name, { expected }] of Object.entries(attacks)) {
		// Only root can make the device.
		it.skipIf(name === 'device_of_host' && !isRoot)(`${name}: is contained, and leaves no process or mount`, () => {
			const result = typeof expected === 'string' ? expect.stringContaining(expected) : expected;
			expect(outcomes[name]).toEqual({ result, left: [] });
		});
	}
});

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findingsIn } from '../campaign/findings/finding-files.ts';
import { python, whyNoPython } from '../runtimes/simulation/linux/fixtures/python.ts';
import { writeParts } from './testing/parts.ts';
import { setUpProgram, stderrOf } from './testing/program.ts';

const { folder, write, call, callPrinted, paste } = setUpProgram();
writeParts(folder);

/** Each node answers from its own copy. */
const module = write(
	'lazy.faultline.ts',
	"import { defineSystem } from './parts.mjs';",
	"import { mix, repeat } from './parts.mjs';",
	'export default defineSystem({',
	"	name: 'lazy-register',",
	'	createNode(node) {',
	'		let value = 0;',
	'		return (message) => {',
	'			const { type } = message.body;',
	"			if (type !== 'read') value = message.body.value;",
	"			if (type === 'write') for (const peer of node.peers) node.send(peer, { type: 'gossip', value });",
	"			if (type !== 'gossip') node.reply(message, { type: type + '_ok', value });",
	'		};',
	'	},',
	"	operations: () => mix([repeat({ f: 'read', value: null }), repeat((_, i) => ({ f: 'write', value: i + 1 }))]),",
	"	check: [{ checker: 'linearizability', options: { model: 'register', initial: 0 } }],",
	'});',
);

test('a run of a module can be shrunk and replayed without naming it again', { timeout: 300_000 }, async () => {
	const run = await call('run', `./${module}`, '--seed', '1', '--time', '3s', '--recovery', '1s');
	expect(run.exitCode, stderrOf(run)).toBe(1);
	mkdirSync(join(folder, 'repros'));
	const shrunk = await call('shrink', '--budget', '1ms', '--output', 'repros/stale.json');
	expect(shrunk.exitCode, stderrOf(shrunk)).toBe(1);
	expect(shrunk.stdout).toContain('nonlinearizable found by linearizability, not shrunk: ');
	expect(shrunk.stdout).not.toContain('as small as possible');
	const [, replay = ''] = /replay {2}(.*)/.exec(shrunk.stdout) ?? [];
	const replayed = await callPrinted(replay);
	expect(replayed.stdout, stderrOf(replayed)).toContain('identical event by event');
	const campaign = await call('campaign', '--repros', 'repros');
	expect([campaign.exitCode, campaign.stdout], stderrOf(campaign)).toEqual([
		1,
		expect.stringContaining('lazy-register · default · sim · repro'),
	]);
});

const server = write(
	'server.py',
	'import os, sys',
	'from http.server import BaseHTTPRequestHandler, HTTPServer',
	'number = int(os.environ["FIRST"])',
	'class Counter(BaseHTTPRequestHandler):',
	'    def do_GET(self):',
	'        global number',
	'        number += int(os.environ.get("STEP", 1))',
	'        self.send_response(200)',
	'        self.end_headers()',
	'        self.wfile.write(str(number).encode())',
	'HTTPServer(("", int(sys.argv[1])), Counter).serve_forever()',
);
const client = write(
	'client.ts',
	"import { asyncClient } from './parts.mjs';",
	'export default asyncClient(({ home, http }) => ({',
	"	invoke: async () => ({ type: 'ok', value: Number((await http(home, 'GET', '/')).text) }),",
	'}));',
);

test.skipIf(whyNoPython !== undefined)('a command line with a port and a client is a server', async () => {
	const options = ['--port', '8080', '--workload', 'unique-ids', '--time', '1s', '--recovery', '1ms', '--seed', '1'];
	const command = `FIRST=7 ${python} ${server}`;
	const run = await call('run', command, '--client', client, '--nemesis', 'none', ...options, '--', '8080');
	expect(run.exitCode, stderrOf(run)).toBe(0);
	const replayed = await call('replay');
	expect(replayed.stdout, stderrOf(replayed)).toContain('Identical: ');
	const without = await call('run', command, '--port', '8080', '--time', '1s', '--', '8080');
	expect([without.exitCode, without.stderr]).toEqual([254, expect.stringContaining('--learn-from')]);
});

test.skipIf(whyNoPython !== undefined)(
	'a request to a server that is down is a fail, also in a client that is no part of the bundle',
	async () => {
		const options = ['--port', '8080', '--workload', 'unique-ids', '--time', '1s', '--recovery', '1s', '--seed', '1'];
		const crash = ['--schedule', 'at 300ms crash n1 for 500ms', '--json'];
		const run = await call(
			'run',
			`FIRST=7 ${python} ${server}`,
			'--client',
			client,
			...crash,
			...options,
			'--',
			'8080',
		);
		expect(JSON.parse(run.stdout).operations.fail, stderrOf(run)).toBeGreaterThan(10);
	},
);

test.skipIf(whyNoPython !== undefined)(
	'a campaign tells one story, and its finding keeps the conclusions',
	async () => {
		const test = `'FIRST=7 STEP=0 ${python} ${server} 8080' --client ${client} --port 8080 --workload unique-ids --time 200ms --rate 20 --recovery 1ms`;
		const options = '--nemesis none --seeds 1 --jobs 1 --shrink-budget 1ms --findings found';
		const campaign = await paste(
			`FAULTLINE_EXPLAIN=on FAULTLINE_CONFIRM=script npx faultline campaign ${test} ${options}`,
		);
		const [told = '', listed] = campaign.stdout.split('Findings in found:');
		const diagnosis = findingsIn(join(folder, 'found'))[0]?.finding.diagnosis;
		expect(diagnosis, stderrOf(campaign)).toMatchObject({ confirmation: { result: 'not-tried' } });
		expect(told.replaceAll(/\s+/g, ' ').split(diagnosis!.headline)).toHaveLength(2);
		expect(told).not.toContain('INVALID');
		expect(listed).toContain(`Not tried on Linux: ${diagnosis!.confirmation!.text}`);
	},
);

test.skipIf(whyNoPython !== undefined)('a run says so if it does not use its `--upgrade`', async () => {
	const options = ['--port', '8080', '--workload', 'unique-ids', '--time', '300ms', '--recovery', '1ms', '--seed', '1'];
	const command = [`FIRST=7 ${python} ${server} 8080`, '--client', client, ...options];
	const run = await call('run', ...command, '--nemesis', 'none', '--upgrade', python);
	expect([run.exitCode, stderrOf(run)]).toEqual([0, expect.stringContaining('This run upgrades no node')]);
});

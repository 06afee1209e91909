#!/usr/bin/env node
/**
 * The node runner: runs one node of a system in real time. The `process` and `docker` runtimes start it, and so can
 * Maelstrom.
 *
 *     node dist/bin/node.js --system raft [--mutant NAME] [--module file:///…] [--seed N] [--data DIR] [--inspect]
 *                           [--transport stdio | --transport tcp --id n1 --port 7000 --peer n2=198.18.0.12:7000 …]
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { CreateNode } from '../harness/model/index.ts';
import { crash, runnerExitCodes } from '../harness/runtimes/shared/node-runner/exit.ts';
import { loadNode } from '../harness/runtimes/shared/node-runner/load-node.ts';
import type { PeerAddress } from '../harness/runtimes/shared/node-runner/outgoing-connection.ts';
import { runNode } from '../harness/runtimes/shared/node-runner/runner.ts';
import { stdioTransport } from '../harness/runtimes/shared/node-runner/stdio-transport.ts';
import { tcpTransport } from '../harness/runtimes/shared/node-runner/tcp-transport.ts';
import type { Transport } from '../harness/runtimes/shared/node-runner/transport.ts';
import { systems } from '../systems/reference/index.ts';

try {
	const options = parse();
	// Ctrl-C in a terminal reaches every process, but only the controller may stop nodes.
	if (options.inspect) process.on('SIGINT', () => {});
	await runNode({
		createNode: await createNodeOf(options),
		transport: transportOf(options),
		dataDirectory: options.data ?? temporaryDirectory(),
		seed: options.seed,
		reportsInspection: options.inspect,
	});
} catch (error) {
	crash(runnerExitCodes.usage, 'could not start', error);
}

function parse() {
	const { values } = parseArgs({
		options: {
			system: { type: 'string' },
			mutant: { type: 'string' },
			module: { type: 'string' },
			transport: { type: 'string', default: 'stdio' },
			data: { type: 'string' },
			seed: { type: 'string', default: '0' },
			inspect: { type: 'boolean', default: false },
			id: { type: 'string' },
			port: { type: 'string', default: '7000' },
			peer: { type: 'string', multiple: true, default: [] },
		},
	});
	return values;
}

async function createNodeOf({ system, ...options }: ReturnType<typeof parse>): Promise<CreateNode> {
	if (system === undefined) throw new Error('Expected `--system NAME`, got none');
	return loadNode({ system, ...options }, systems);
}

function transportOf(options: ReturnType<typeof parse>): Transport {
	if (options.transport === 'stdio') return stdioTransport();
	if (options.transport !== 'tcp') {
		throw new Error(`Expected \`--transport\` to be stdio or tcp, got \`${options.transport}\``);
	}
	if (options.id === undefined) throw new Error('Expected `--id` with `--transport tcp`, got none');
	return tcpTransport({ id: options.id, port: Number(options.port), peers: new Map(options.peer.map(parsePeer)) });
}

function parsePeer(text: string): [string, PeerAddress] {
	const match = /^([^=]+)=(.+):(\d+)$/.exec(text);
	if (match === null) throw new Error(`Expected \`--peer\` to look like n2=198.18.0.12:7000, got \`${text}\``);
	const [, id, host, port] = match;
	return [id!, { host: host!, port: Number(port) }];
}

/** For Maelstrom, which provides no directory and never restarts a node. */
function temporaryDirectory(): string {
	const directory = mkdtempSync(join(tmpdir(), 'faultline-node-'));
	process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
	return directory;
}

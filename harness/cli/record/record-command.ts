/** Runs the user's tests on the host against a service that Faultline has deployed, and records their requests. */
import { spawn } from 'node:child_process';
import { createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { ServedSystem } from '../../controller/execute/serve.ts';
import { truncate, UsageError } from '../../model/index.ts';
import { HttpTap } from './http-tap.ts';
import { TrafficRecording } from './recording.ts';

export interface CommandRecording {
	readonly recording: TrafficRecording;
	/** How the command has ended, unless it has succeeded: `exited with code 1`. */
	readonly problem: string | undefined;
	/** The end of its output. Secrets are not masked. */
	readonly output: readonly string[];
}

export interface CommandLimits {
	/** The command is ended after this time without a request, in milliseconds. A command that hangs uses no CPU time. */
	readonly silenceMs: number;
	readonly totalMs: number;
}

const defaultLimits: CommandLimits = { silenceMs: 60_000, totalMs: 600_000 };
const outputLines = 12;

/** The tests reach the service at `localhost` and this port. Rejects with a `UsageError` if the port is in use. */
export async function recordCommand(
	command: string,
	port: number,
	service: ServedSystem,
	{ silenceMs, totalMs }: CommandLimits = defaultLimits,
): Promise<CommandRecording> {
	const recording = new TrafficRecording();
	const began = performance.now();
	let activeAt = began;
	const sockets = new Set<Socket>();
	const servers = await listen(port, (socket) => {
		sockets.add(socket.once('close', () => sockets.delete(socket)));
		const tap = new HttpTap((exchange) => {
			activeAt = performance.now();
			recording.add(exchange);
		});
		void relay(socket, service, tap);
	});
	const tests = start(command);
	try {
		const lateness = (now = performance.now()): string | undefined => {
			if (now - activeAt > silenceMs) return `was ended after ${silenceMs / 1000} s without a request`;
			return now - began > totalMs ? `was ended after ${totalMs / 1000} s` : undefined;
		};
		await service.runUntil(() => tests.hasEnded() || lateness() !== undefined);
		return { recording, problem: tests.hasEnded() ? tests.problem() : lateness(), output: tests.output };
	} finally {
		tests.kill();
		for (const socket of sockets) socket.destroy();
		for (const server of servers) server.close();
	}
}

/** The command gets a process group, so that its children end with it. */
function start(command: string) {
	const child = spawn(command, { shell: true, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
	const output: string[] = [];
	for (const input of [child.stdout, child.stderr]) {
		createInterface({ input }).on('line', (line) => {
			if (line.trim() !== '' && output.push(truncate(line, 2000)) > outputLines) output.shift();
		});
	}
	let end: { readonly problem: string | undefined } | undefined;
	const kill = (): void => {
		try {
			process.kill(-child.pid!, 'SIGKILL');
		} catch {
			child.kill('SIGKILL');
		}
	};
	// A child that outlives the command would keep its output open.
	child.once('exit', kill).once('error', ({ message }) => {
		end = { problem: `did not start: ${message}` };
	});
	child.once('close', (code, signal) => {
		end ??= { problem: code === 0 ? undefined : signal ? `was killed by ${signal}` : `exited with code ${code}` };
	});
	return { output, kill, hasEnded: () => end !== undefined, problem: () => end?.problem };
}

/** `localhost` has two addresses, unless the host has no IPv6. */
async function listen(port: number, accept: (socket: Socket) => void): Promise<readonly Server[]> {
	const servers: Server[] = [];
	for (const host of ['127.0.0.1', '::1']) {
		const server = createServer({ allowHalfOpen: true, noDelay: true }, accept);
		const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) =>
			server.once('error', resolve).listen(port, host, () => resolve(undefined)),
		);
		if (error === undefined) servers.push(server);
		else if (host === '127.0.0.1' || error.code === 'EADDRINUSE') {
			for (const other of servers) other.close();
			throw new UsageError(
				`Expected port ${port} of localhost to be free, got ${error.code}. Stop your own copy of the service: Faultline starts one for the tests`,
			);
		}
	}
	return servers;
}

async function relay(socket: Socket, service: ServedSystem, tap: HttpTap): Promise<void> {
	socket.on('error', () => {});
	try {
		const connection = await service.connect();
		socket.on('data', (bytes) => {
			tap.sent(bytes);
			service.soon(() => connection.write(bytes));
		});
		socket.once('end', () => service.soon(() => connection.end()));
		socket.once('close', () => service.soon(() => connection.close()));
		for (let bytes = await connection.read(); bytes !== undefined; bytes = await connection.read()) {
			tap.received(bytes);
			socket.write(bytes);
		}
		tap.end();
		socket.end();
	} catch {
		socket.destroy();
	}
}

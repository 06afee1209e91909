import { Agent } from 'node:http';
import { Socket, type TcpSocketConnectOpts } from 'node:net';
import { UsageError } from '../../../model/index.ts';
import { setIdleTimeout } from './idle-timers.ts';
import { endRun, notSimulated } from './refusals.ts';
import type { Replacements } from './replacements.ts';
import { connectVirtually } from './virtual-socket.ts';
import { currentWorld, type World } from './world.ts';

type Callback = () => void;
type ConnectOptions = Partial<TcpSocketConnectOpts> & {
	/** `node:http` passes null. */
	readonly path?: string | null;
};

/** Lets `net.Socket` connect to simulated nodes. `node:http` and nearly all client libraries are built on it. */
export function replaceSockets(replacements: Replacements): void {
	replacements.replaceMethod(Socket.prototype, 'connect', (original) => {
		return function (this: Socket, ...args: unknown[]): Socket {
			const world = currentWorld();
			if (world === undefined) return Reflect.apply(original, this, args);
			const [options, callback] = parseArguments(args);
			if (callback !== undefined) this.once('connect', callback);
			connect(this, world, options);
			return this;
		};
	});
	replacements.replaceMethod(Socket.prototype, 'setTimeout', (original) => {
		return function (this: Socket, limitMs: number, callback?: Callback): Socket {
			if (currentWorld() === undefined) return original.call(this, limitMs, callback);
			setIdleTimeout(this, limitMs, callback);
			return this;
		};
	});
	// A `node:http` agent pools connections under this name. Each client needs its own pool.
	replacements.replaceMethod(Agent.prototype, 'getName', (original) => {
		return function (this: Agent, ...args: []): string {
			const world = currentWorld();
			const name = original.apply(this, args);
			return world === undefined ? name : `${name}:${numberOf(world)}`;
		};
	});
}

function connect(socket: Socket, world: World, options: ConnectOptions): void {
	const refusal = refusalOf(socket, options);
	if (refusal !== undefined) endRun(world, refusal);
	connectVirtually(socket, world, options.host ?? 'localhost', Number(options.port));
}

function refusalOf(socket: Socket, { path }: ConnectOptions): Error | undefined {
	if (path)
		return new UsageError(
			`A client connects to the Unix socket \`${path}\`, which is outside the simulation. Use \`--runtime docker\``,
		);
	return 'encrypted' in socket ? notSimulated('`connect` of a `TLSSocket`', '`tls.connect`') : undefined;
}

/**
 * Handles all overloads of `connect`: options, a port and a host, or a path. `net.connect` passes an array of options
 * and callback.
 */
function parseArguments(args: readonly unknown[]): readonly [ConnectOptions, Callback | undefined] {
	const [first, second] = args;
	if (Array.isArray(first)) return [first[0], first[1] ?? undefined];
	const callback = args.find((arg) => typeof arg === 'function') as Callback | undefined;
	if (typeof first === 'object') return [first as ConnectOptions, callback];
	if (typeof first === 'string' && Number.isNaN(Number(first))) return [{ path: first }, callback];
	return [{ port: Number(first), ...(typeof second === 'string' && { host: second }) }, callback];
}

const numbers = new WeakMap<World, number>();
let worldCount = 0;

function numberOf(world: World): number {
	let number = numbers.get(world);
	if (number === undefined) {
		number = worldCount++;
		numbers.set(world, number);
	}
	return number;
}

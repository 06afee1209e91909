import { connect, isIP, type Socket } from 'node:net';
import tls from 'node:tls';
import type { Replacements } from './replacements.ts';
import { currentWorld, type World } from './world.ts';

/** The global under which Node.js keeps the connection pool of `fetch`, an undici `Agent`. */
const globalDispatcher = Symbol.for('undici.globalDispatcher.2');
/** The only such global up to Node.js 22. From Node.js 26 on, it is a wrapper of the pool. */
const legacyGlobalDispatcher = Symbol.for('undici.globalDispatcher.1');

interface Target {
	readonly hostname: string;
	readonly port: string;
	readonly protocol: string;
}

type Connected = (error: Error | null, socket: Socket | null) => void;

/** One pool per client. The global pool would share connections between clients and between runs. */
const dispatchers = new WeakMap<World, object>();

export function replaceFetch(replacements: Replacements): void {
	replacements.replace(globalThis, 'fetch', (original) => (input: never, init?: RequestInit) => {
		const world = currentWorld();
		if (world === undefined || (init !== undefined && 'dispatcher' in init)) return original(input, init);
		let dispatcher = dispatchers.get(world);
		if (dispatcher === undefined) {
			dispatcher = createDispatcher();
			dispatchers.set(world, dispatcher);
		}
		return original(input, { ...init, dispatcher } as RequestInit);
	});
}

/**
 * Undici's own timeouts are disabled: they use a coarse timer that all clients share, and operations have timeouts
 * anyway.
 */
function createDispatcher(): object {
	// Node.js loads undici, and creates the global pool on the first use of one of its classes. A minifier may delete a
	// bare reference.
	Reflect.get(globalThis, 'Response');
	const pool: object = Reflect.get(globalThis, globalDispatcher) ?? Reflect.get(globalThis, legacyGlobalDispatcher);
	const Agent = pool.constructor as new (options: object) => object;
	return new Agent({ connect: open, headersTimeout: 0, bodyTimeout: 0 });
}

function open({ hostname, port, protocol }: Target, then: Connected): Socket {
	const isSecure = protocol === 'https:';
	const address = { host: hostname, port: Number(port || (isSecure ? 443 : 80)) };
	const socket = isSecure
		? tls.connect({ ...address, ...(isIP(hostname) === 0 && { servername: hostname }) })
		: connect(address);
	const fail = (error: Error): void => then(error, null);
	socket.once('error', fail);
	socket.once(isSecure ? 'secureConnect' : 'connect', () => {
		socket.off('error', fail);
		then(null, socket);
	});
	return socket;
}

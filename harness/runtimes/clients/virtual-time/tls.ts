import { connect, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import tls, { type ConnectionOptions, type TLSSocket } from 'node:tls';
import { followEventLoop } from './event-loop.ts';
import { cancelIdleTimeout, touchIdleTimeout } from './idle-timers.ts';
import { lines } from './line.ts';
import { seededOpenSsl } from './openssl-randomness.ts';
import { endRun, notSimulated } from './refusals.ts';
import type { Replacements } from './replacements.ts';
import { currentWorld, type World } from './world.ts';

type Options = Omit<ConnectionOptions, 'socket'> & { readonly socket?: Socket };

/** Lets clients use `tls.connect`, and so `https`. OpenSSL encrypts as usual, with random bytes from the seed. */
export function replaceTls(replacements: Replacements): void {
	replacements.replace(tls, 'connect', (original) => (...args: unknown[]) => {
		const world = currentWorld();
		if (world === undefined) return Reflect.apply(original, tls, args);
		const secure = connectSecurely(world, optionsOf(args), original);
		const callback = args.at(-1);
		return typeof callback === 'function' ? secure.once('secureConnect', callback as () => void) : secure;
	});
}

/** A session is never resumed, because the handshake would contain its age in real time. */
function connectSecurely(world: World, { session: _, ...options }: Options, original: typeof tls.connect): TLSSocket {
	const withSeed = seededOpenSsl();
	if (withSeed instanceof Error) {
		const what = `TLS with a Node.js whose randomness cannot be seeded (${withSeed.message})`;
		endRun(world, notSimulated(what, 'an official build of Node.js'));
	}
	followEventLoop(world);
	const { host = 'localhost', port, path, timeout } = options;
	const plain = options.socket ?? connect(path ? { path } : { host, port: Number(port) });
	const transport = transportOver(plain);
	const handshake = <Result>(step: () => Result): Result => withSeed(String(world.random.next()), step);
	const secure = handshake(() => original({ ...options, host: options.host ?? hostOf(plain), socket: transport }));
	let isEstablished = false;
	secure.once('secure', () => {
		isEstablished = true;
	});
	plain.on('data', (bytes) => {
		touchIdleTimeout(secure);
		if (isEstablished) transport.emit('data', bytes);
		else handshake(() => transport.emit('data', bytes));
	});
	transport.on('written', () => touchIdleTimeout(secure));
	plain.resume();
	mirror(plain, secure);
	if (timeout && options.socket === undefined) secure.setTimeout(timeout);
	return secure;
}

/** Node.js reads the file descriptor of a `net.Socket` directly, and uses the methods of any other stream. */
function transportOver(plain: Socket): Duplex {
	const transport = new Duplex({
		read() {},
		write(bytes, _encoding, then) {
			transport.emit('written');
			plain.write(bytes, () => then());
		},
		final: (then) => void plain.end(() => then()),
		destroy(error, then) {
			plain.destroy();
			then(error);
		},
	});
	plain.on('end', () => transport.push(null));
	plain.on('close', () => (plain.readableEnded ? undefined : transport.destroy()));
	return transport;
}

/** Gives the secure socket the events and the address of its connection. */
function mirror(plain: Socket, secure: TLSSocket): void {
	plain.once('connect', () => secure.emit('connect'));
	plain.on('error', (error) => secure.destroy(error));
	secure.once('close', () => cancelIdleTimeout(secure));
	for (const name of ['remoteAddress', 'remotePort', 'remoteFamily'] as const)
		Object.defineProperty(secure, name, { get: () => plain[name] });
}

/** The name that the certificate must have, unless the options give one. */
function hostOf(plain: Socket): string {
	return lines.get(plain)?.host ?? 'localhost';
}

/** Handles all overloads of `tls.connect`: options, after a port and a host, or after a path. */
function optionsOf(args: readonly unknown[]): Options {
	const [first, second] = args;
	const options = args.find((arg) => typeof arg === 'object') as Options | undefined;
	if (typeof first === 'object') return { ...options };
	if (Number.isNaN(Number(first))) return { path: String(first), ...options };
	return { port: Number(first), ...(typeof second === 'string' && { host: second }), ...options };
}

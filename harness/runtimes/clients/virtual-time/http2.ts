import http2, { type ClientHttp2Session } from 'node:http2';
import { UsageError } from '../../../model/index.ts';
import { followEventLoop } from './event-loop.ts';
import { endRun, notSimulated } from './refusals.ts';
import type { Replacements } from './replacements.ts';
import { currentWorld, type World } from './world.ts';

/**
 * Lets clients use `node:http2`, and so gRPC. Node.js writes the frames from immediates that cannot be replaced, so virtual
 * time waits for the real event loop.
 */
export function replaceHttp2(replacements: Replacements): void {
	replacements.replace(http2, 'connect', (original) => (...args: Parameters<typeof original>) => {
		const world = currentWorld();
		if (world === undefined) return original(...args);
		followEventLoop(world);
		return confine(original(...args), world);
	});
}

/** Keeps a session from using the real clock, and from serving another client. */
function confine(session: ClientHttp2Session, world: World): ClientHttp2Session {
	const { request, ping } = session;
	const setTimeout = (limitMs: number): void => {
		if (limitMs > 0) endRun(world, notSimulated('`setTimeout` of an HTTP/2 session or stream', 'an `AbortSignal`'));
	};
	return Object.assign(session, {
		setTimeout,
		request(...args: Parameters<typeof request>) {
			const caller = currentWorld();
			if (caller !== undefined && caller !== world) endRun(caller, new UsageError(sharedSession));
			return Object.assign(request.apply(session, args), { setTimeout });
		},
		// The default payload is the real time.
		ping: (...args: unknown[]) => Reflect.apply(ping, session, args.length === 1 ? [Buffer.alloc(8), ...args] : args),
	});
}

const sharedSession =
	"Two clients share an HTTP/2 connection, but each client has its own place in the network. Connect once in each client. With `@grpc/grpc-js`, set the channel option `'grpc.use_local_subchannel_pool': 1`";

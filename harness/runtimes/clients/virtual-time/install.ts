import { replaceClocks } from './clocks.ts';
import { replaceFetch } from './fetch.ts';
import { replaceFiles } from './files.ts';
import { replaceHttp2 } from './http2.ts';
import { replaceRandomness } from './randomness.ts';
import { refuseRealTime } from './refusals.ts';
import { Replacements } from './replacements.ts';
import { replaceSockets } from './sockets.ts';
import { replaceTimers } from './timers.ts';
import { replaceTls } from './tls.ts';
import { replaceWork } from './work.ts';

let users = 0;
let replacements: Replacements | undefined;

/**
 * Patches the Node.js APIs so that client code gets virtual time, simulated connections and seeded randomness. All
 * other code sees the original behavior (`world.ts`). Disposing of the result restores the original functions.
 */
export function installVirtualTime(): Disposable {
	if (users++ === 0) {
		replacements = new Replacements();
		replaceTimers(replacements);
		replaceClocks(replacements);
		replaceRandomness(replacements);
		replaceWork(replacements);
		replaceFiles(replacements);
		replaceSockets(replacements);
		replaceFetch(replacements);
		replaceHttp2(replacements);
		replaceTls(replacements);
		refuseRealTime(replacements);
		replacements.publish();
	}
	return {
		[Symbol.dispose]() {
			if (--users === 0) replacements?.undo();
		},
	};
}

/**
 * Loads code that clients will run. Some libraries capture functions when they load, as amqplib does with
 * `setImmediate`. Those references must use virtual time too.
 */
export async function loadForClients<Loaded>(load: () => Promise<Loaded>): Promise<Loaded> {
	using _installed = installVirtualTime();
	return await load();
}

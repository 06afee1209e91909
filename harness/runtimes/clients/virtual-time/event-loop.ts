import { createHook } from 'node:async_hooks';
import { currentWorld, type World } from './world.ts';

/**
 * Makes virtual time wait for the immediates that Node.js sets for clients, until the run ends. Its TLS and HTTP/2 captured
 * the original `setImmediate`.
 */
export function followEventLoop({ loop }: World): void {
	loop.followEventLoop(() => {
		const hook = createHook({
			init(_id, type) {
				if (type === 'Immediate' && currentWorld()?.loop === loop) loop.touch();
			},
		}).enable();
		return { [Symbol.dispose]: () => hook.disable() };
	});
}

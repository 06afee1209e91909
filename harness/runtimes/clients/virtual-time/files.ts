import fs from 'node:fs';
import type { ClientLoop } from './client-loop.ts';
import { realTime } from './real-time.ts';
import type { Replacements } from './replacements.ts';
import { currentWorld, outside, type World } from './world.ts';

type AnyFunction = (...args: unknown[]) => unknown;
type Functions = Record<string, AnyFunction>;

const handleMethods = 'read readv readFile write writev writeFile appendFile stat sync datasync truncate close'.split(
	' ',
);

/** The delivery of the newest file operation of each simulation. */
const lastDeliveries = new WeakMap<ClientLoop, Promise<void>>();

/**
 * Makes virtual time wait for the asynchronous file operations of clients. MongoDB's driver, for example, looks for
 * `/.dockerenv` before its handshake. The results arrive in the order of the calls, whichever thread finishes first.
 */
export function replaceFiles(replacements: Replacements): void {
	const [callbacks, promises] = [fs, fs.promises].map((module: object) => module as Functions) as [
		Functions,
		Functions,
	];
	for (const name of Object.keys(callbacks).filter((one) => `${one}Sync` in callbacks && one !== 'opendir')) {
		if (typeof callbacks[name] === 'function') replacements.replaceMethod(callbacks, name, withCallback);
		// `glob` returns an iterator.
		if (name in promises && name !== 'glob')
			replacements.replaceMethod(promises, name, name === 'open' ? opening : withPromise);
	}
}

function withCallback(original: AnyFunction): AnyFunction {
	return new Proxy(original, {
		apply(target, self, args: unknown[]) {
			const world = currentWorld();
			const then = args.at(-1);
			if (world === undefined || typeof then !== 'function') return Reflect.apply(target, self, args);
			let finish: (answer: unknown[]) => void;
			const answer = new Promise<unknown[]>((resolve) => {
				finish = resolve;
			});
			const result = outside(() => target.call(self, ...args.slice(0, -1), (...values: unknown[]) => finish(values)));
			// A tick makes an exception of the callback uncaught, as it is without virtual time.
			void inOrder(world, answer).then((values) => process.nextTick(then, ...values));
			return result;
		},
	});
}

function withPromise(original: AnyFunction): AnyFunction {
	return function (this: unknown, ...args) {
		const world = currentWorld();
		// The data to write may be a stream, which needs virtual time to pass.
		const isStreamed = args.some((arg) => Symbol.asyncIterator in Object(arg));
		if (world === undefined || isStreamed) return original.apply(this, args);
		return inOrder(world, outside(() => original.apply(this, args)) as Promise<unknown>);
	};
}

function opening(original: AnyFunction): AnyFunction {
	const open = withPromise(original);
	return async (...args) => {
		const handle = (await open(...args)) as Functions;
		if (currentWorld() !== undefined) for (const name of handleMethods) handle[name] = withPromise(handle[name]!);
		return handle;
	};
}

/** Settles like `work`, in a turn of the event loop of its own after all earlier operations. */
function inOrder<Result>(world: World, work: Promise<Result>): Promise<Result> {
	const end = world.loop.beginWork();
	const turn = Promise.allSettled([lastDeliveries.get(world.loop), work]).then(
		() => new Promise<void>((resolve) => realTime.setImmediate(resolve)),
	);
	lastDeliveries.set(world.loop, turn);
	return turn.then(() => {
		end();
		return work;
	});
}

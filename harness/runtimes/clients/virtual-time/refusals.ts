import { ChildProcess } from 'node:child_process';
import dgram from 'node:dgram';
import workerThreads from 'node:worker_threads';
import { UsageError } from '../../../model/index.ts';
import { unsupportedDefect } from '../../defect.ts';
import type { Replacements } from './replacements.ts';
import { currentWorld, type World } from './world.ts';

/** Ends the run when a client starts something that virtual time cannot wait for, or that a seed cannot repeat. */
export function refuseRealTime(replacements: Replacements): void {
	const refuse = (target: object, name: string, error: () => Error): void =>
		replacements.replaceMethod(target as Record<string, () => unknown>, name, (original) => refusing(original, error));
	refuse(ChildProcess.prototype, 'spawn', () => leaves('starts a child process'));
	refuse(workerThreads, 'Worker', () => leaves('starts a worker thread'));
	refuse(workerThreads.Worker.prototype, 'postMessage', () => leaves('sends a message to a worker thread'));
	refuse(dgram.Socket.prototype, 'send', () => leaves('sends a UDP datagram'));
}

function refusing(original: () => unknown, error: () => Error): () => unknown {
	const check = (): void => {
		const world = currentWorld();
		if (world !== undefined) endRun(world, error());
	};
	return new Proxy(original, {
		apply(target, self, args) {
			check();
			return Reflect.apply(target, self, args);
		},
		construct(target, args, subclass) {
			check();
			return Reflect.construct(target, args, subclass);
		},
	});
}

function leaves(action: string): Error {
	return new UsageError(`A client ${action}, which is outside the simulation. Use \`--runtime docker\``);
}

/** The error for a feature of Node.js that virtual time lacks. */
export function notSimulated(what: string, alternative: string): Error {
	return unsupportedDefect(
		`A client uses ${what}, which the simulation does not support`,
		`Use ${alternative}, or \`--runtime docker\``,
	);
}

/** Throwing is not enough: a client library would catch the error, and report a failed operation. */
export function endRun(world: World, error: Error): never {
	world.loop.fail(error);
	throw error;
}

/*
 * Node.js reports signals only through the event loop of the main thread. The watchdog is a thread that receives SIGINT and SIGTERM
 * as well, through an event loop of libuv of its own, and counts them in shared memory.
 */
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';
import { createTerminationLock, lockForTermination } from '../../runtimes/shared/linux-abi/termination-lock.ts';
import { ownMachinesPrefix } from '../../runtimes/simulation/linux/machine/folders.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

const intervalMs = 50;
/** The main thread is stuck if it has not noticed a signal after this real time, during which the process has used this CPU time. */
const stuck = { realMs: 1_500, cpuMs: 750 } as const;

/** The signals that have arrived, those that the main thread has noticed, and the number of its handlers. */
const slot = { arrived: 0, noticed: 1, handlers: 2 } as const;
const slots = new Int32Array(new SharedArrayBuffer(12));

/** What the watchdog prints and exits with if it has to end the process. */
export interface KnownResult {
	readonly text?: string;
	readonly exitCode: ExitCode;
}

const noResult: KnownResult = { exitCode: exitCodes.interrupted };

const settings = { slots, slot, stuck, intervalMs, noResult };
type Data = typeof settings & { readonly lock: Int32Array; readonly koffi: string; readonly machines: string };

/** Runs in the watchdog's thread. */
function watch({ slots, slot, stuck, intervalMs, noResult, lock, ...paths }: Data, require: NodeJS.Require): void {
	const { readdirSync, rmSync, writeSync } = require('node:fs') as typeof import('node:fs');
	const { basename, dirname, join } = require('node:path') as typeof import('node:path');
	const { SIGINT, SIGTERM } = (require('node:os') as typeof import('node:os')).constants.signals;
	const { parentPort } = require('node:worker_threads') as typeof import('node:worker_threads');
	// As `withoutTermination`, which this thread cannot import.
	const locked = (task: () => void): void => {
		if (Atomics.compareExchange(lock, 0, 0, 1) !== 0) return;
		try {
			task();
		} finally {
			Atomics.store(lock, 0, 0);
			Atomics.notify(lock, 0);
		}
	};
	const times = () => {
		const { user, system } = process.cpuUsage();
		return { realMs: performance.now(), cpuMs: (user + system) / 1000 };
	};
	let known = noResult;
	parentPort!.on('message', (result: KnownResult) => {
		known = result;
	});
	locked(() => {
		const koffi = require(paths.koffi) as typeof import('koffi');
		const node = koffi.load(null);
		const allocate = (size: number): unknown => node.func('void *malloc(size_t)')(size);
		const UV_SIGNAL = 16;
		const UV_RUN_NOWAIT = 2;
		const loop = allocate(node.func('size_t uv_loop_size()')());
		node.func('int uv_loop_init(void *)')(loop);
		const received: number[] = [];
		const onSignal = koffi.register(
			(_: unknown, signal: number) => void received.push(signal),
			koffi.pointer(koffi.proto('void OnSignal(void *, int)')),
		);
		const handles = [SIGINT, SIGTERM].map((signal) => {
			const handle = allocate(node.func('size_t uv_handle_size(int)')(UV_SIGNAL));
			node.func('int uv_signal_init(void *, void *)')(loop, handle);
			node.func('int uv_signal_start(void *, void *, int)')(handle, onSignal, signal);
			return handle;
		});
		const run = node.func('int uv_run(void *, int)');
		const takeDefaultAction = (signal: number): void => {
			for (const handle of handles) node.func('int uv_signal_stop(void *)')(handle);
			process.kill(process.pid, signal);
		};
		// The kernel kills the traced programs. The next command removes whatever else is left.
		const exit = (): void => {
			try {
				if (known.text !== undefined) writeSync(2, `${known.text}\n`);
				writeSync(2, 'faultline: Interrupted in code that does not yield.\n');
				const folder = dirname(paths.machines);
				const prefix = basename(paths.machines);
				for (const name of readdirSync(folder))
					if (name.startsWith(prefix)) rmSync(join(folder, name), { recursive: true, force: true });
			} finally {
				node.func('void _exit(int)')(known.exitCode);
			}
		};
		let since = times();
		const look = (): void => {
			const now = times();
			if (Atomics.load(slots, slot.noticed) === Atomics.load(slots, slot.arrived)) since = now;
			else if (now.realMs - since.realMs > stuck.realMs && now.cpuMs - since.cpuMs > stuck.cpuMs) exit();
			run(loop, UV_RUN_NOWAIT);
			for (const signal of received.splice(0)) {
				if (Atomics.load(slots, slot.handlers) === 0) takeDefaultAction(signal);
				else Atomics.add(slots, slot.arrived, 1);
			}
		};
		setInterval(() => locked(look), intervalMs);
		parentPort!.postMessage('ready');
	});
}

let worker: Worker | undefined;
let ready: Promise<void> | undefined;

/** Without the optional package `koffi`, only the event loop reports signals. */
function start(): Worker {
	const lock = createTerminationLock();
	const workerData: Data = { ...settings, lock, koffi: koffiPath(), machines: ownMachinesPrefix() };
	// Some compilers name functions by a helper, which the new thread lacks.
	const source = `const __name = (value) => value; (${watch.toString()})(require('node:worker_threads').workerData, require)`;
	const started = new Worker(source, { eval: true, workerData, execArgv: [] });
	const settled = new Promise((resolve) => started.once('message', resolve).on('error', resolve));
	ready = settled.then(() => started.unref());
	process.once('exit', () => lockForTermination(lock));
	// If this timer runs, so have the handlers.
	setInterval(takeSignal, intervalMs).unref();
	return started;
}

function koffiPath(): string {
	try {
		return createRequire(import.meta.url).resolve('koffi');
	} catch {
		return 'koffi';
	}
}

/**
 * Handles SIGINT and SIGTERM until the returned function is called. If the main thread is stuck, for example in an endless loop of a
 * node or a client, the watchdog ends the process.
 */
export function handleSignals(handler: () => void, known: KnownResult = noResult): () => void {
	worker ??= start();
	worker.postMessage(known);
	process.on('SIGINT', handler).on('SIGTERM', handler);
	Atomics.add(slots, slot.handlers, 1);
	return () => {
		Atomics.sub(slots, slot.handlers, 1);
		process.off('SIGINT', handler).off('SIGTERM', handler);
	};
}

/** Resolves when the watchdog of `handleSignals` receives signals. It would miss an earlier one. */
export async function untilWatched(): Promise<void> {
	await ready;
}

/** Whether a signal has arrived that the event loop has not reported yet. */
export function takeSignal(): boolean {
	const arrived = Atomics.load(slots, slot.arrived);
	return arrived !== slots[slot.noticed] && Atomics.exchange(slots, slot.noticed, arrived) !== arrived;
}

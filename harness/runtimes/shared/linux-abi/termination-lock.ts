/*
 * `koffi` aborts the whole process if a worker thread is terminated while it loads a library, binds a function, or allocates or views memory
 * ("FATAL ERROR: Error::ThrowAsJavaScriptException"). The thread holds this lock during those calls, and its owner takes it before
 * `worker.terminate()`.
 */

/** One word of memory that a worker thread shares with its owner. */
export type TerminationLock = Int32Array;

const free = 0;
const heldByThread = 1;
const heldByOwner = 2;
/** The owner gives up after this time, because the thread may have died while holding the lock. */
const timeoutMs = 10_000;

let ownLock: TerminationLock | undefined;

export function createTerminationLock(): TerminationLock {
	return new Int32Array(new SharedArrayBuffer(4));
}

/** A worker thread calls this with the lock of its current task. */
export function useTerminationLock(lock: TerminationLock | undefined): void {
	ownLock = lock;
}

/** Runs a short, synchronous task that must not be interrupted. Never returns if the owner is about to terminate this thread. */
export function withoutTermination<Result>(task: () => Result): Result {
	const lock = ownLock;
	if (lock === undefined) return task();
	const before = Atomics.compareExchange(lock, 0, free, heldByThread);
	if (before === heldByThread) return task();
	if (before === heldByOwner) Atomics.wait(lock, 0, heldByOwner);
	try {
		return task();
	} finally {
		Atomics.store(lock, 0, free);
		Atomics.notify(lock, 0);
	}
}

/** Blocks until the thread may be terminated, which is usually immediate. The caller must then terminate it. */
export function lockForTermination(lock: TerminationLock): void {
	while (Atomics.compareExchange(lock, 0, free, heldByOwner) === heldByThread) {
		if (Atomics.wait(lock, 0, heldByThread, timeoutMs) === 'timed-out') return;
	}
}

export { bank } from './bank.ts';
export { listAppend } from './list-append.ts';
export { votes } from './votes.ts';

/**
 * A timeout resolves deadlocks (Bernstein, Hadzilacos and Goodman 1987, section 3.4). Transactions that have piled up during a fault keep
 * waiting for each other, so more of them time out than without faults. With many clients that can last (thrashing, section 3.12).
 * A lock that is never released fails the final reads.
 */
export const lockTimeouts: readonly string[] = [
	'errors of read: … waited too long for the lock of …',
	'errors of read without end: … waited too long for the lock of …',
];

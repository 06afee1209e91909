/** Reads the outcome of an operation from the codes of a protocol. The text of an error is never read. */
import type { Completion, OperationOutcome } from '../history/operation.ts';
import { errorCodes } from '../node/message.ts';
import { ConnectionError } from './connection.ts';

/** The completion of an operation that a working system has declined, such as a `cas` that found another value. */
export function refusal(error: string): Completion {
	return { type: 'fail', outcome: 'refused', error };
}

/** The status of both a quota (RFC 4331, section 6) and a server that has run out of space (RFC 4918, section 11.5). */
export const insufficientStorage = 507;

/** RFC 9110, section 15. Undefined if the status does not tell: the body of a success may still report any error. */
export function outcomeOfStatus(status: number): OperationOutcome | undefined {
	if (status < 300 || status === insufficientStorage) return undefined;
	if ([301, 302, 307, 308, 421].includes(status)) return 'redirected';
	if (status < 500) return 'refused';
	return [502, 503, 504].includes(status) ? 'unavailable' : 'error';
}

/** For Maelstrom's `errorCodes`. Undefined for a code of the system's own. */
export function outcomeOfCode(code: number): OperationOutcome | undefined {
	switch (code) {
		case errorCodes.timeout:
		case errorCodes.nodeNotFound:
		case errorCodes.temporarilyUnavailable:
			return 'unavailable';
		case errorCodes.notSupported:
		case errorCodes.malformedRequest:
		case errorCodes.crash:
			return 'error';
		case errorCodes.abort:
		case errorCodes.keyDoesNotExist:
		case errorCodes.keyAlreadyExists:
		case errorCodes.preconditionFailed:
		case errorCodes.txnConflict:
			return 'refused';
		default:
			return undefined;
	}
}

/** The `code` of a failed connection in Node.js and its `fetch`. */
const connectionCodes: readonly unknown[] = [
	'ECONNABORTED',
	'ECONNREFUSED',
	'ECONNRESET',
	'EHOSTUNREACH',
	'ENETUNREACH',
	'EPIPE',
	'ETIMEDOUT',
	'UND_ERR_SOCKET',
];

/** Whether a caught value, or one of its causes, is a connection that has failed. */
export function isConnectionFailure(error: unknown): boolean {
	const chain = new Set([error]);
	for (const one of chain) {
		const { code, cause } = (one ?? {}) as { readonly code?: unknown; readonly cause?: unknown };
		if (one instanceof ConnectionError || connectionCodes.includes(code)) return true;
		chain.add(cause);
	}
	return false;
}

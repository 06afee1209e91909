/**
 * Creates an error without a stack trace. Clients get thousands of connection errors while a server is down, and the traces would show
 * only the simulation's event loop.
 */
export function withoutStack<Created extends Error>(create: () => Created): Created {
	const limit = Error.stackTraceLimit;
	Error.stackTraceLimit = 0;
	try {
		return create();
	} finally {
		Error.stackTraceLimit = limit;
	}
}

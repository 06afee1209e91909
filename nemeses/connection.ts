/**
 * Faults of TCP connections while both ends keep running, as proxies, load balancers and NAT cause them. They hit the
 * connections of some nodes, to other nodes and from clients. Finds retries of requests that are not idempotent, missing
 * timeouts, and parsers that expect a whole message in one read.
 */
import {
	type ConnectionAction,
	type ConnectionFaultKind,
	httpErrorStatuses,
	isDnsKind,
	type Nemesis,
	type Random,
} from '../harness/model/index.ts';
import { anyNemesis, nodeNemesis } from './target.ts';

/** Resets connections before a request arrives. */
export const connectionReset: Nemesis = onRequests('connection-reset', 'resets connections before a request arrives');

/** Resets connections after a request has arrived, instead of delivering the answer. */
export const connectionLostAnswer: Nemesis = onRequests(
	'connection-lost-answer',
	'resets connections after a request has arrived, instead of delivering the answer',
);

/** Drops connections after a request has arrived, without telling the end that waits for the answer. */
export const connectionHalfOpen: Nemesis = onRequests(
	'connection-half-open',
	'drops connections after a request has arrived, without telling the end that waits for the answer',
);

/** Holds back the answers on some connections until the fault is healed. */
export const connectionLateAnswer: Nemesis = onRequests(
	'connection-late-answer',
	'holds back the answers on some connections until the fault is healed',
);

/** Delivers requests and their answers in several parts. */
export const connectionSplit: Nemesis = onRequests(
	'connection-split',
	'delivers requests and their answers in several parts',
);

/** Answers HTTP requests to external nodes with status 429, 500 or 503. */
export const connectionHttpError: Nemesis = onRequests(
	'connection-http-error',
	'answers HTTP requests to external nodes with status 429, 500 or 503',
);

/** Holds back the requests on some connections until the fault is healed, so that they arrive after their retries. */
export const connectionLateRequest: Nemesis = onRequests(
	'connection-late-request',
	'holds back the requests on some connections until the fault is healed',
);

/** Ends connections between nodes within a request. */
export const connectionTruncatedRequest: Nemesis = onRequests(
	'connection-truncated-request',
	'ends connections between nodes within a request',
);

/** Ends connections between nodes within an answer. */
export const connectionTruncatedAnswer: Nemesis = onRequests(
	'connection-truncated-answer',
	'ends connections between nodes within an answer',
);

/** Makes external nodes refuse all requests until the fault is healed. */
export const connectionOutage: Nemesis = onRequests('connection-outage', 'makes external nodes refuse all requests');

/** Makes the names of other nodes fail to resolve. */
export const dnsError: Nemesis = onRequests('dns-error', 'makes the names of other nodes fail to resolve');

/** Holds back the answers of the name server until the fault is healed. */
export const dnsSlow: Nemesis = onRequests(
	'dns-slow',
	'holds back the answers of the name server until the fault is healed',
);

const kinds: readonly Nemesis[] = [
	connectionReset,
	connectionLostAnswer,
	connectionHalfOpen,
	connectionLateAnswer,
	connectionSplit,
	connectionHttpError,
	connectionLateRequest,
	connectionTruncatedRequest,
	connectionTruncatedAnswer,
	connectionOutage,
	dnsError,
	dnsSlow,
];

/** One of the faults of connections, chosen at random each time. */
export const anyConnection: Nemesis = anyNemesis(
	'connection',
	'one of the faults of connections, chosen at random each time',
	kinds,
);

export const connections: readonly Nemesis[] = [...kinds, anyConnection];

/** The nemesis has the name of its fault. By default it hits all nodes, because some of them may get no requests. */
function onRequests(kind: ConnectionFaultKind, description: string): Nemesis {
	const hitsAll = kind === 'connection-outage' || isDnsKind(kind);
	return nodeNemesis({
		name: kind,
		description,
		kinds: [kind],
		choice: 'all',
		faultOn: (nodes, { random }) => ({
			...actionOf(kind, random),
			nodes,
			probability: hitsAll ? 1 : random.pick([0.02, 0.1, 0.3]),
		}),
	});
}

function actionOf(kind: ConnectionFaultKind, random: Random): ConnectionAction {
	return kind === 'connection-http-error' ? { kind, status: random.pick(httpErrorStatuses) } : { kind };
}

import type {
	ClientContext,
	Invocation,
	JsonValue,
	Message,
	MessageBody,
	NodeId,
} from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import { completionOf } from '../replicated-kv/client.ts';
import type { Key } from '../replicated-kv/messages.ts';
import { signatureOf } from '../signatures/signatures.ts';
import type { Reply, Request } from './messages.ts';

/** The timeout after which the client broadcasts the request to all replicas. It applies to each retry too. */
const attemptTimeoutMs = 200;
/** The time for replicas to answer with the digests of their states. */
const statesTimeoutMs = 500;

/** The number of the last checkpoint of a replica, and the digest of its state there. */
type StateDigest = { readonly number: number; readonly digest: string };

/**
 * Sends a request to the primary, and accepts a result that f + 1 replicas have sent, because one of them is correct (section
 * 4.1). It may retry the request, because replicas execute each timestamp once.
 */
export class PbftClient extends MessageClient {
	#primary: NodeId;
	#timestamp = 0;
	#current: Invocation | undefined;
	#replies = new Map<NodeId, Reply>();
	#states: Record<NodeId, StateDigest> = {};

	constructor(context: ClientContext) {
		super(context);
		this.#primary = context.home;
	}

	protected begin(invocation: Invocation): void {
		const { id: client } = this.context;
		this.#current = invocation;
		if (invocation.f === 'states') {
			this.#compareStates();
			return;
		}
		this.#replies = new Map();
		const timestamp = ++this.#timestamp;
		const operation = operationOf(invocation);
		const signature = signatureOf(client, [timestamp, operation]);
		const request: Request = { client, timestamp, operation, signature };
		this.#ask(request, [this.#primary]);
	}

	#ask(request: Request, nodes: readonly NodeId[]): void {
		for (const node of nodes) this.context.send(node, { type: 'request', request });
		this.retry(attemptTimeoutMs, () => this.#ask(request, this.context.nodes));
	}

	/** Asks each replica for the digest of its state. Replicas that do not answer in time are missing in the result. */
	#compareStates(): void {
		this.#states = {};
		// Late replies to the last request are then ignored.
		this.#timestamp++;
		for (const node of this.context.nodes) this.context.send(node, { type: 'state_digest' });
	}

	override receive({ src, body }: Message): void {
		if (body.type === 'state_digest_ok') {
			const { number, digest } = body as MessageBody & StateDigest;
			this.#states[src] = { number, digest };
			return;
		}
		const reply = body as Reply;
		if (this.#current === undefined || reply.type !== 'reply' || reply.timestamp !== this.#timestamp) return;
		this.#replies.set(src, reply);
		const text = JSON.stringify(reply.result);
		const equal = [...this.#replies.values()].filter(({ result }) => JSON.stringify(result) === text);
		const { nodes } = this.context;
		const traitorsMax = Math.floor((nodes.length - 1) / 3);
		if (equal.length <= traitorsMax) return;
		// At least one of these replicas is correct, so the cluster has reached the lowest of their views.
		const view = Math.min(...equal.map((one) => one.view));
		this.#primary = nodes.toSorted()[view % nodes.length]!;
		this.finish(completionOf(this.#current, reply.result));
	}

	protected override deadlineMs(invocation: Invocation): number {
		return invocation.f === 'states' ? statesTimeoutMs : super.deadlineMs(invocation);
	}

	protected timeOut({ f }: Invocation): void {
		if (f === 'states') this.succeed(this.#states);
		else this.finish({ type: 'info', outcome: 'unavailable', error: 'No f + 1 equal answers in time' });
	}

	override close(): void {
		super.close();
		this.#current = undefined;
	}
}

function operationOf({ f, key: name, value }: Invocation): Request['operation'] {
	const key = name as Key;
	if (f === 'read') return { f, key };
	if (f === 'write') return { f, key, value };
	const [from, to] = value as readonly [JsonValue, JsonValue];
	return { f: 'cas', key, from, to };
}

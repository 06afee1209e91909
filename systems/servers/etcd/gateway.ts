import type { HttpOptions, NodeId, SendRequest } from '../../../harness/model/index.ts';

/** The response fields that are used here. etcd omits fields with default values, and sends 64-bit numbers as strings. */
export interface Answer {
	readonly header?: { readonly member_id?: string; readonly revision?: string };
	readonly kvs?: readonly { readonly value: string }[];
	readonly succeeded?: boolean;
	readonly leader?: string;
	readonly raftTerm?: string;
	readonly raftAppliedIndex?: string;
	/** The lease id. */
	readonly ID?: string;
}

/** An error response from etcd. */
export class EtcdError extends Error {
	override readonly name = 'EtcdError';
	/** The gRPC status code. */
	readonly code: number;
	constructor(code: number, message: string) {
		super(message);
		this.code = code;
	}
}

/**
 * One request to etcd's JSON gateway (https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/), without a retry.
 *
 * @param method as in `kv/range`
 */
export async function post(
	http: SendRequest,
	node: NodeId,
	method: string,
	body: object,
	options?: HttpOptions,
): Promise<Answer> {
	const { status, json } = await http(node, 'POST', `/v3/${method}`, JSON.stringify(body), options);
	const answer = json() as Answer & { readonly code?: number; readonly message?: string };
	if (status === 200) return answer;
	throw new EtcdError(answer.code ?? 0, answer.message ?? `status ${status}`);
}

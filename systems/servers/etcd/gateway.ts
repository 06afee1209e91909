import type { HttpOptions, NodeId, SendRequest } from '../../../harness/model/index.ts';

/** The response fields that are used here. etcd omits fields with default values, and sends 64-bit numbers as strings. */
export interface GatewayResponse {
	readonly header?: { readonly member_id?: string; readonly revision?: string };
	readonly kvs?: readonly {
		readonly key: string;
		readonly value: string;
		readonly mod_revision?: string;
		readonly version?: string;
	}[];
	readonly responses?: readonly { readonly response_range?: GatewayResponse }[];
	readonly alarms?: readonly { readonly alarm: string }[];
	readonly succeeded?: boolean;
	readonly leader?: string;
	readonly raftTerm?: string;
	readonly raftAppliedIndex?: string;
	readonly members?: readonly {
		readonly ID: string;
		readonly peerURLs: readonly string[];
		readonly isLearner?: boolean;
	}[];
	readonly member?: { readonly ID: string };
	readonly version?: string;
	/** The lease id. */
	readonly ID?: string;
}

/** The range that selects all keys. */
export const everything: { readonly key: string; readonly range_end: string } = {
	key: btoa('\0'),
	range_end: btoa('\0'),
};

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

/** Whether a request has named a revision that a compaction has dropped. */
export function hasBeenCompacted({ message }: Error): boolean {
	return message.includes('required revision has been compacted');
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
): Promise<GatewayResponse> {
	const { status, json } = await http(node, 'POST', `/v3/${method}`, JSON.stringify(body), options);
	const answer = json() as GatewayResponse & { readonly code?: number; readonly message?: string };
	if (status === 200) return answer;
	throw new EtcdError(answer.code ?? 0, answer.message ?? `status ${status}`);
}

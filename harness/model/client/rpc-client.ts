import type { Completion, Invocation } from '../history/operation.ts';
import { isDefinite, isError, type Message, type MessageBody } from '../node/message.ts';
import type { JsonValue } from '../support/json.ts';
import { listOf } from '../support/words.ts';
import type { Client, ClientContext, CreateClient } from './client.ts';
import { outcomeOfCode } from './outcomes.ts';

/**
 * A client for any system that answers requests in Maelstrom's form. Each operation is one request to the home node
 * of its process, `{ type: f, key, value }`; a `cas` of `[from, to]` has the fields `from` and `to`. The answer is
 * `<f>_ok` with the result as `value`; operations without a result, such as a write, may omit it. A definite error is
 * `fail`; any other error or answer is `info`. The client never retries, because a retry could take effect twice.
 */
export const createRpcClient: CreateClient = Object.assign((context: ClientContext) => new RpcClient(context), {
	repeatsReplies: true as const,
});

type Reply = MessageBody & { readonly value?: JsonValue };

class RpcClient implements Client {
	readonly #context: ClientContext;
	#lastId = 0;
	#invocation: Invocation | undefined;
	#complete: (completion: Completion) => void = () => {};

	constructor(context: ClientContext) {
		this.#context = context;
	}

	invoke(invocation: Invocation, complete: (completion: Completion) => void): void {
		this.#invocation = invocation;
		this.#complete = complete;
		this.#context.send(this.#context.home, requestOf(invocation, ++this.#lastId));
	}

	receive({ body }: Message): void {
		if (this.#invocation === undefined || body.in_reply_to !== this.#lastId) return;
		const invocation = this.#invocation;
		this.#invocation = undefined;
		this.#complete(completionOf(invocation, body));
	}
}

function requestOf({ f, key, value }: Invocation, id: number): MessageBody {
	const parameters = f === 'cas' && Array.isArray(value) ? { from: value[0], to: value[1] } : { value };
	return { type: f, msg_id: id, ...(key !== undefined && { key }), ...parameters };
}

function completionOf(invocation: Invocation, body: Reply): Completion {
	if (isError(body))
		return {
			type: isDefinite(body.code) ? 'fail' : 'info',
			outcome: outcomeOfCode(body.code),
			error: `${body.code}: ${body.text}`,
		};
	const expected = `${invocation.f}_ok`;
	if (body.type !== expected) return wrongAnswer(`\`${body.type}\`, expected \`${expected}\``);
	if (body.value !== undefined) return { type: 'ok', value: body.value };
	const strays = Object.keys(body).filter((field) => !envelope.includes(field));
	if (!wantsValue(invocation, strays)) return { type: 'ok', value: invocation.value };
	const instead = strays.length === 0 ? '' : `, but with ${listOf(strays.map((field) => `\`${field}\``))}`;
	return wrongAnswer(`\`${expected}\` without \`value\`${instead}`);
}

const envelope: readonly string[] = ['type', 'msg_id', 'in_reply_to'];
/** Operations that must have a result. */
const questions: readonly string[] = ['read', 'get', 'peek', 'dequeue', 'pop', 'poll', 'contains', 'generate'];

/**
 * Whether the reply must have a `value`. This holds for a transaction with a read, `["r", key, null]`. It also holds
 * for an operation without an argument if its reply has other fields, because one of them is probably meant to be the
 * value.
 */
function wantsValue({ f, value }: Invocation, strays: readonly string[]): boolean {
	if (questions.includes(f)) return true;
	if (value === null) return strays.length > 0;
	return Array.isArray(value) && value.some((part) => Array.isArray(part) && part[0] === 'r' && part[2] === null);
}

function wrongAnswer(what: string): Completion {
	return { type: 'info', outcome: 'error', error: `the node answered ${what}` };
}

/**
 * Evaluates an expression on a broker over Erlang's distribution protocol, which `rabbitmqctl` uses too. See
 * https://www.erlang.org/doc/apps/erts/erl_dist_protocol and erl_ext_dist.
 */
import { createHash } from 'node:crypto';
import type { ActionContext, ByteConnection } from '../../../harness/model/index.ts';
import { SocketReader } from '../shared/byte-reader.ts';
import { cookie } from './program.ts';

const distributionPort = 25_672;
/** The capabilities that OTP 25 and 26 require. */
const flags = Buffer.from('0000000403070f94', 'hex');
const creation = 1;
const tags = {
	pid: 88,
	integer: 97,
	tuple: 104,
	nil: 106,
	string: 107,
	list: 108,
	message: 112,
	atom: 119,
	version: 131,
};
const sendToName = 6;

/** Resolves with the value of the expression, or with its exception, as Erlang prints it. */
export async function evaluate(
	{ connect, node, random }: Pick<ActionContext, 'connect' | 'node' | 'random'>,
	expression: string,
): Promise<string> {
	const connection = await connect(node, distributionPort);
	try {
		const reader = new SocketReader(connection);
		const name = `operator${random.integer(0, 1e9)}@faultline.test`;
		await shakeHands(connection, reader, name);
		connection.write(
			sized(4, callOf(name, `list_to_binary(io_lib:format("<=~0p", [catch begin ${expression} end])).\n`)),
		);
		const answer = (await receive(connection, reader)).toString('latin1');
		return answer.slice(answer.indexOf('<=') + 2);
	} finally {
		connection.close();
	}
}

async function shakeHands(connection: ByteConnection, reader: SocketReader, name: string): Promise<void> {
	const next = async () => reader.take((await reader.take(2)).readUInt16BE());
	connection.write(sized(2, Buffer.from('N'), flags, integer(4, creation), sized(2, Buffer.from(name))));
	const status = String(await next());
	if (status !== 'sok') throw new Error(`the broker refused the connection: ${status.slice(1)}`);
	const challenge = (await next()).readUInt32BE(1 + flags.length);
	connection.write(
		sized(2, Buffer.from('r'), integer(4, 0), createHash('md5').update(`${cookie}${challenge}`).digest()),
	);
	await next();
}

/** The message to the server `rex` that calls `erl_eval:eval_str`. */
function callOf(name: string, source: string): Buffer {
	const self = term(tags.pid, atom(name), integer(4, 1), integer(4, 0), integer(4, creation));
	const args = term(tags.list, integer(4, 1), term(tags.string, sized(2, Buffer.from(source))), term(tags.nil));
	const control = tuple(term(tags.integer, integer(1, sendToName)), self, atom(''), atom('rex'));
	const call = tuple(self, tuple(atom('call'), atom('erl_eval'), atom('eval_str'), args, atom('user')));
	return term(tags.message, term(tags.version, control), term(tags.version, call));
}

/** Returns the next message. An empty one is a heartbeat, which needs an answer. */
async function receive(connection: ByteConnection, reader: SocketReader): Promise<Buffer> {
	for (;;) {
		const length = (await reader.take(4)).readUInt32BE();
		if (length > 0) return reader.take(length);
		connection.write(integer(4, 0));
	}
}

function atom(name: string): Buffer {
	return term(tags.atom, sized(1, Buffer.from(name)));
}

function tuple(...elements: readonly Buffer[]): Buffer {
	return term(tags.tuple, integer(1, elements.length), ...elements);
}

function term(tag: number, ...parts: readonly Buffer[]): Buffer {
	return Buffer.concat([Buffer.of(tag), ...parts]);
}

/** The parts after their total length, which has `size` bytes. */
function sized(size: number, ...parts: readonly Buffer[]): Buffer {
	const body = Buffer.concat(parts);
	return Buffer.concat([integer(size, body.length), body]);
}

function integer(size: number, value: number): Buffer {
	const bytes = Buffer.alloc(size);
	bytes.writeUIntBE(value, 0, size);
	return bytes;
}

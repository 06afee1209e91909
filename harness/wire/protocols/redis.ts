import { hidden } from '../../model/secrets/credentials.ts';
import { isCredentialField, mentionsCredential } from '../../model/secrets/rules.ts';
import { type DecodedExchange, type DecodedResponse, type Decoder, sizeOf, textOf, undecodable } from './decoder.ts';

/** RESP2 and RESP3 (https://redis.io/docs/latest/develop/reference/protocol-spec/). A transaction starts at `WATCH` or `MULTI`. */
export const redis: Decoder = {
	protocol: 'redis',
	recognizes: (client) => /^\*\d+\r\n\$\d+\r\n[A-Za-z][\w.]*\r\n/.test(client.toString('latin1', 0, 64)),
	decode,
};

/** After these commands, replies no longer follow requests one by one. */
const streamingCommand = /^([PS]?SUBSCRIBE|MONITOR|P?SYNC|REPLCONF|CLIENT REPLY)\b/i;
/** These commands return elements that have nothing to do with each other. */
const listingCommand = /^(LRANGE|[LRS]POP|SMEMBERS|Z(REV)?RANGE\w*|KEYS|MGET) (?!.* WITHSCORES)/i;
const itemsMax = 12;
const depthMax = 32;

interface Value {
	/** The first byte: `+`, `$`, `*`, … */
	readonly type: string;
	readonly content: Buffer | readonly Value[] | null;
	readonly start: number;
	readonly end: number;
}

function* decode(client: Buffer, server: Buffer): Iterable<DecodedExchange> {
	let answered = 0;
	let state: 'none' | 'watching' | 'queueing' = 'none';
	/** Whether a command of the transaction names a secret. `EXEC` returns their results. */
	let isSecret = false;
	for (let command = valueAt(client, 0); command !== undefined; command = valueAt(client, command.end)) {
		const words = itemsOf(command).map(wordOf);
		const route = words[0]?.toUpperCase() ?? undecodable();
		if (!/^[\w.]+$/.test(route) || streamingCommand.test(words.slice(0, 2).join(' '))) undecodable();
		let reply = valueAt(server, answered);
		while (reply?.type === '>' || reply?.type === '|') reply = valueAt(server, reply.end);
		answered = reply?.end ?? server.length;
		const shown = withoutSecrets(route, words.slice(1));
		isSecret ||= shown.isSecret;
		if (route === 'MULTI') state = 'queueing';
		else if (route === 'WATCH' && state === 'none') state = 'watching';
		else if (route === 'EXEC' || route === 'DISCARD' || (route === 'UNWATCH' && state === 'watching')) state = 'none';
		const request = { text: [route, ...shown.words].join(' '), start: command.start, end: command.end };
		yield { request, route, response: reply && responseOf(reply, request.text, isSecret), continues: state !== 'none' };
		isSecret &&= state !== 'none';
	}
}

/** Hides what follows the name of a secret: in `AUTH x`, `CONFIG SET requirepass x`, `HSET u password x` and `SET token:x 1`. */
function withoutSecrets(
	name: string,
	words: readonly string[],
): { readonly words: readonly string[]; readonly isSecret: boolean } {
	if (['AUTH', 'ACL'].includes(name)) return { words: [hidden], isSecret: true };
	const isName = (word: string): boolean => /^[\w:.{}-]+$/.test(word) && mentionsCredential(word);
	const index = words.findIndex(isName);
	if (index === -1) return { words, isSecret: false };
	const parts = words[index]!.split(':');
	const kept = parts.findIndex((part) => mentionsCredential(part)) + 1;
	const key = [...parts.slice(0, kept), ...(kept < parts.length ? [hidden] : [])].join(':');
	return { words: [...words.slice(0, index), key, ...(index < words.length - 1 ? [hidden] : [])], isSecret: true };
}

function responseOf(reply: Value, command: string, isSecret: boolean): DecodedResponse {
	const { type, start, end } = reply;
	const items = () => dataIn(reply, listingCommand.test(command)).map((item) => describe(item, isSecret));
	return { text: describe(reply, isSecret), start, end, isError: type === '-' || type === '!', items };
}

/** The elements of a list, the entries of streams and transactions, or else the whole reply. */
function dataIn(value: Value, isList: boolean): readonly Value[] {
	const { type, content } = value;
	if (content === null || '+-!:#'.includes(type)) return [];
	if (Buffer.isBuffer(content)) return [value];
	const isWord = (item: Value): boolean => item.type === '$';
	const hasEntries = ({ content: inner }: Value): boolean =>
		Array.isArray(inner) && inner.some((item) => Array.isArray(item.content));
	if (isList || !content.some(isWord)) return content.flatMap((item) => dataIn(item, false));
	// The name of a stream or a cursor precedes its entries.
	return content.some(hasEntries) ? content.filter(hasEntries).flatMap((item) => dataIn(item, false)) : [value];
}

/** The fields and values of a hash alternate. */
function describe(value: Value, isSecret: boolean): string {
	const { type, content } = value;
	if (content === null) return 'nil';
	if (Buffer.isBuffer(content)) {
		if (isSecret && type !== ':' && !/^(OK|QUEUED)$/.test(content.toString()))
			return type === '-' ? `${content.toString().split(' ', 1)} ${hidden}` : hidden;
		return '+-!'.includes(type) ? content.toString() : wordOf(value);
	}
	const shown = content.slice(0, itemsMax).map((item, i) => {
		const name = content[i - 1]?.content;
		return describe(
			item,
			isSecret || (Buffer.isBuffer(name) && name.length <= 64 && isCredentialField(name.toString())),
		);
	});
	return `[${[...shown, ...(content.length > itemsMax ? [`… ${content.length} in all`] : [])].join(', ')}]`;
}

function itemsOf({ type, content }: Value): readonly Value[] {
	return type === '*' && content !== null && !Buffer.isBuffer(content) ? content : undecodable();
}

/** A long text with several lines, such as a script, is replaced by its size. */
function wordOf({ content }: Value): string {
	if (!Buffer.isBuffer(content)) undecodable();
	const text = textOf(content);
	if (text === undefined || (text.length > 200 && text.includes('\n'))) return sizeOf(content);
	return /^\S+$/.test(text) ? text : `'${text}'`;
}

/** Returns undefined if the value is incomplete. */
function valueAt(bytes: Buffer, start: number, depth = 0): Value | undefined {
	const lineEnd = bytes.indexOf('\r\n', start);
	if (lineEnd === -1) return undefined;
	const type = String.fromCharCode(bytes[start]!);
	const line = bytes.subarray(start + 1, lineEnd);
	const end = lineEnd + 2;
	if ('+-:#,('.includes(type)) return { type, content: line, start, end };
	if (type === '_' || ('$*'.includes(type) && line.toString() === '-1')) return { type, content: null, start, end };
	const count = /^\d{1,9}$/.test(line.toString()) && depth < depthMax ? Number(line.toString()) : undecodable();
	if ('$!='.includes(type)) {
		if (end + count + 2 > bytes.length) return undefined;
		if (bytes.toString('latin1', end + count, end + count + 2) !== '\r\n') undecodable();
		return { type, content: bytes.subarray(end, end + count), start, end: end + count + 2 };
	}
	if (!'*~>%|'.includes(type)) undecodable();
	const items: Value[] = [];
	while (items.length < ('%|'.includes(type) ? 2 * count : count)) {
		const item = valueAt(bytes, items.at(-1)?.end ?? end, depth + 1);
		if (item === undefined) return undefined;
		items.push(item);
	}
	return { type, content: items, start, end: items.at(-1)?.end ?? end };
}

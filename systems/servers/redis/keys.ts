/**
 * The operations of registers and stores. Each is executed in a way that is drawn from
 * https://redis.io/docs/latest/develop/using-commands/transactions/, programmability/eval-intro/ and commands/expire/.
 */
import {
	type ClientContext,
	type Completion,
	type Invocation,
	refusal,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { neverWritten } from '../shared/workloads.ts';
import type { SendCommands } from './connection.ts';
import { dataTypeOf, dataTypes, type RedisCommand, valueIn } from './data-types.ts';

type Context = Pick<ClientContext, 'nodes' | 'random' | 'sleep'>;

/** Runs commands atomically. Resolves with their replies, or with null if it has not run them. */
type Transact = (send: SendCommands, key: string, commands: readonly RedisCommand[]) => Promise<unknown>;

/** No run and no wrong clock reaches this expiry. */
const centuryMs = 100 * 365 * 86_400_000;
const pollMsMax = 100;

const runAll = `local replies = {}
for i, command in ipairs(cjson.decode(ARGV[1])) do replies[i] = redis.call(unpack(command)) end
return replies`;
const compareAndRun = `local found = redis.call(unpack(cjson.decode(ARGV[2])))
while type(found) == 'table' do found = found[#found] end
if found ~= ARGV[3] then return false end
${runAll}`;
/** A script with this header counts as a write. So a primary that has handed over its role serves no stale value. */
const readAtPrimary = '#!lua\nreturn redis.call(unpack(ARGV))';

const inMulti: Transact = (send, _, commands) => send(['MULTI'], ...commands, ['EXEC']);

const waysToTransact: readonly Transact[] = [
	inMulti,
	(send, key, commands) => send(['EVAL', runAll, 1, key, jsonOf(commands)]),
	async (send, key, commands) => {
		await send(['MULTI'], ...dataTypeOf(key).write(key, String(neverWritten)), ['DISCARD']);
		return inMulti(send, key, commands);
	},
];

/** For a stream, the version of a result is the id of its entry. */
export async function performOnKey(send: SendCommands, invocation: Invocation, context: Context): Promise<Completion> {
	const { f, value } = invocation;
	const key = String(invocation.key);
	const written = (replies: unknown): Completion => {
		if (replies === null) return refusal('another value');
		return { type: 'ok', value, ...versionOf(key, (replies as readonly unknown[])[0]) };
	};
	switch (f) {
		case 'read':
		case 'get': {
			const command = dataTypeOf(key).read(key);
			const reply = await send(context.nodes.length === 1 ? command : ['EVAL', readAtPrimary, 1, key, ...command]);
			const text = valueIn(reply);
			const found = f === 'get' || text === null ? text : Number(text);
			return { type: 'ok', value: found, ...versionOf(key, [reply].flat(2).at(-2)) };
		}
		case 'write':
		case 'put':
			return written(await write(send, key, String(value), context));
		case 'cas':
			return written(await compareAndSet(send, key, (value as readonly number[]).map(String), context));
		case 'delete':
			await send(
				context.random.pick<RedisCommand>([
					['DEL', key],
					['UNLINK', key],
					['PEXPIRE', key, 1],
				]),
			);
			await waitForExpiry(send, key, context);
			return { type: 'ok', value };
		default:
			throw unknownOperation(f, ['read', 'write', 'cas', 'add', 'put', 'delete', 'get', 'compact']);
	}
}

/** Waits while the key is about to expire. */
export async function waitForExpiry(send: SendCommands, key: string, { sleep }: Pick<Context, 'sleep'>): Promise<void> {
	for (;;) {
		const leftMs = Number(await send(['PTTL', key]));
		if (leftMs < 0 || leftMs > centuryMs / 2) return;
		await sleep(Math.min(leftMs + 1, pollMsMax));
	}
}

async function write(send: SendCommands, key: string, value: string, { random }: Context): Promise<unknown> {
	if (dataTypeOf(key) === dataTypes.string && random.chance(1 / 2)) return [await send(['SET', key, value])];
	return random.pick(waysToTransact)(send, key, changeOf(key, value, { random }));
}

async function compareAndSet(
	send: SendCommands,
	key: string,
	[from, to]: readonly string[],
	context: Context,
): Promise<unknown> {
	const read = dataTypeOf(key).read(key);
	const change = changeOf(key, to!, context);
	if (context.random.chance(1 / 2)) return send(['EVAL', compareAndRun, 1, key, jsonOf(change), jsonOf(read), from!]);
	await send(['WATCH', key]);
	if (valueIn(await send(read)) === from) return inMulti(send, key, change);
	await send(['UNWATCH']);
	return null;
}

/** Each change replaces the expiry, which an interrupted `delete` may have left. */
function changeOf(key: string, value: string, { random }: Pick<Context, 'random'>): readonly RedisCommand[] {
	return [...dataTypeOf(key).write(key, value), random.chance(1 / 2) ? ['PERSIST', key] : ['PEXPIRE', key, centuryMs]];
}

/** Lua would round large numbers, so they are sent as strings. */
function jsonOf(commands: RedisCommand | readonly RedisCommand[]): string {
	return JSON.stringify(commands, (_, part) => (typeof part === 'number' ? String(part) : part));
}

function versionOf(key: string, entryId: unknown = '0-0'): { readonly version?: readonly number[] } {
	return dataTypeOf(key) === dataTypes.stream ? { version: String(entryId).split('-').map(Number) } : {};
}

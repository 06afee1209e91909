/**
 * Reads, writes and compare-and-sets of a znode. Each is executed in a way that is drawn from the features of
 * https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html. Only the last request of a way changes the data of the znode.
 */
import { type Completion, type JsonValue, type Random, refusal } from '../../../harness/model/index.ts';
import { neverWritten } from '../shared/workloads.ts';
import { changes, type Stat, type ZnodeChange } from './requests.ts';
import { errorCodes, hasCode, type ZookeeperSession } from './session.ts';

type Write = (session: ZookeeperSession, path: string, data: string, random: Random) => Promise<Stat>;

const waysToWrite: readonly Write[] = [
	(session, path, data) => session.setData(path, data),
	(session, path, data) => inMulti(session, changes.check(path), changes.setData(path, data)),
	(session, path, data) =>
		inMulti(
			session,
			changes.create(`${path}/child`, data),
			changes.delete(`${path}/child`),
			changes.setData(path, data),
		),
	writeAfterAbortedMulti,
	writeAfterSequentialChild,
	async (session, path, data) => {
		await session.openToEverybody(path);
		return session.setData(path, data);
	},
];

/** A version that no znode reaches. */
const wrongVersion = 2 ** 31 - 1;

/** The version of a result is the zxid of the change. */
export async function readRegister(session: ZookeeperSession, path: string, random: Random): Promise<Completion> {
	try {
		const { data, zxid } = await session.getData(path, { watches: random.chance(1 / 4) });
		return { type: 'ok', value: JSON.parse(data), version: zxid };
	} catch (error) {
		if (hasCode(error, errorCodes.noNode)) return { type: 'ok', value: null, version: [0, 0] };
		throw error;
	}
}

export async function writeRegister(
	session: ZookeeperSession,
	path: string,
	value: JsonValue,
	random: Random,
): Promise<Completion> {
	const data = JSON.stringify(value);
	const { zxid } = await orCreate(random.pick(waysToWrite)(session, path, data, random), session, path, data);
	return { type: 'ok', value, version: zxid };
}

export async function compareAndSet(
	session: ZookeeperSession,
	path: string,
	value: JsonValue,
	random: Random,
): Promise<Completion> {
	const [from, to] = (value as readonly JsonValue[]).map((one) => JSON.stringify(one)) as [string, string];
	const { data, version } = await session.getData(path);
	if (data !== from) return refusal('another value');
	const { zxid } = await (random.chance(1 / 2)
		? session.setData(path, to, version)
		: inMulti(session, changes.check(path, version), changes.setData(path, to)));
	return { type: 'ok', value, version: zxid };
}

/** Creates the znode if the write finds none. A refused attempt has no effect, so at most one of them writes. */
export async function orCreate(
	write: Promise<Stat>,
	session: ZookeeperSession,
	path: string,
	data: string,
): Promise<Stat> {
	try {
		return await write;
	} catch (error) {
		if (!hasCode(error, errorCodes.noNode)) throw error;
		return session.create(path, data).catch((reason) => {
			if (!hasCode(reason, errorCodes.nodeExists)) throw reason;
			return session.setData(path, data);
		});
	}
}

/** @param all exactly one of them sets data */
async function inMulti(session: ZookeeperSession, ...all: readonly ZnodeChange[]): Promise<Stat> {
	return (await session.multi(...all))[0]!;
}

/** The first change of the `multi` must leave no trace. If the `multi` succeeds, its value stays for a read to find. */
function writeAfterAbortedMulti(session: ZookeeperSession, path: string, data: string): Promise<Stat> {
	const aborted = inMulti(session, changes.setData(path, String(neverWritten)), changes.check(path, wrongVersion));
	return aborted.catch((error) => {
		if (!hasCode(error, errorCodes.badVersion)) throw error;
		return session.setData(path, data);
	});
}

/** The requests of the recipes for locks and elections. Some children stay until their session ends. */
async function writeAfterSequentialChild(
	session: ZookeeperSession,
	path: string,
	data: string,
	random: Random,
): Promise<Stat> {
	const child = await session.create(`${path}/member-`, data, { isEphemeral: true, isSequential: true });
	await session.getChildren(path, { watches: true });
	if (random.chance(3 / 4)) await session.delete(child.path);
	return session.setData(path, data);
}

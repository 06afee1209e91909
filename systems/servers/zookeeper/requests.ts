/** The bodies of requests, and the `Stat` of answers, as `zookeeper.jute` defines them. */
import { type JuteReader, Writer } from './jute.ts';

/** Request opcodes. */
export const operations = {
	create: 1,
	delete: 2,
	getData: 4,
	setData: 5,
	setACL: 7,
	getChildren: 8,
	sync: 9,
	ping: 11,
	check: 13,
	multi: 14,
	create2: 15,
	reconfig: 16,
	auth: 100,
	closeSession: -11,
} as const;

/** A request that can be part of a `multi`. */
export interface ZnodeChange {
	readonly name: 'create' | 'delete' | 'setData' | 'check';
	readonly body: Writer;
}

export interface CreateOptions {
	/** The znode disappears with the session. */
	readonly isEphemeral?: boolean;
	/** ZooKeeper appends a counter to its name. */
	readonly isSequential?: boolean;
}

export const anyVersion = -1;

/** The ACL that allows everybody everything. */
export const openAccess: Writer = new Writer().int(1).int(31).text('world').text('anyone');

export const changes: {
	create(path: string, data: string, options?: CreateOptions): ZnodeChange;
	delete(path: string): ZnodeChange;
	setData(path: string, data: string, version?: number): ZnodeChange;
	check(path: string, version?: number): ZnodeChange;
} = {
	create(path, data, { isEphemeral = false, isSequential = false } = {}) {
		const flags = (isEphemeral ? 1 : 0) + (isSequential ? 2 : 0);
		return { name: 'create', body: new Writer().text(path).text(data).append(openAccess).int(flags) };
	},
	delete: (path) => ({ name: 'delete', body: new Writer().text(path).int(anyVersion) }),
	setData: (path, data, version = anyVersion) => ({
		name: 'setData',
		body: new Writer().text(path).text(data).int(version),
	}),
	check: (path, version = anyVersion) => ({ name: 'check', body: new Writer().text(path).int(version) }),
};

/** The last change of a znode's data. */
export interface Stat {
	readonly zxid: readonly [epoch: number, counter: number];
	/** The number of changes since its creation. */
	readonly version: number;
}

export function readStat(answer: JuteReader): Stat {
	const zxid = [answer.skip(8).int(), answer.int()] as const;
	const version = answer.skip(16).int();
	answer.skip(32);
	return { zxid, version };
}

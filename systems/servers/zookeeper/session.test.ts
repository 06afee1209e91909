import { expect, it } from 'vitest';
import type { ByteConnection } from '../../../harness/model/index.ts';
import { JuteReader, Writer } from './jute.ts';
import { ZookeeperSession } from './session.ts';

/** A server that answers each request with the next of these answers, in pieces of three bytes. */
function connectionTo(answers: readonly Writer[]): ByteConnection {
	const rest = [...answers];
	let bytes: Uint8Array = new Uint8Array();
	return {
		write() {
			const answer = rest.shift();
			if (answer !== undefined) bytes = Buffer.concat([bytes, new Writer().bytes(answer.toBytes()).toBytes()]);
		},
		async read() {
			const piece = bytes.subarray(0, 3);
			bytes = bytes.subarray(3);
			return piece.length === 0 ? undefined : piece;
		},
		readLine: () => Promise.reject(new Error('This protocol has no lines')),
		end() {},
		close() {},
	};
}

const accepted = new Writer().int(0).int(4_000).long(1n).bytes(new Uint8Array(16));
const header = (id: number, code: number): Writer => new Writer().int(id).long(7n).int(code);

it('reads back what it writes', () => {
	const reader = new JuteReader(new Writer().int(-5).text('é').long(9n).boolean(true).int(8).toBytes());
	expect([reader.int(), reader.text(), reader.skip(9).int()]).toEqual([-5, 'é', 8]);
});

it('takes the answer to its own request, after one to a ping', async () => {
	const stat = new Writer().long(0n).int(2).int(9).long(0n).long(0n).int(3);
	const data = header(1, 0).text('42').append(stat);
	const session = await ZookeeperSession.open(connectionTo([accepted, header(-2, 0), data]), 4_000);
	session.ping();
	expect(await session.getData('/x')).toEqual({ data: '42', version: 3, zxid: [2, 9] });
});

it('rejects with the name of the error', async () => {
	const session = await ZookeeperSession.open(connectionTo([accepted, header(1, -103)]), 4_000);
	await expect(session.setData('/x', '1', 2)).rejects.toMatchObject({ code: -103, message: 'badVersion' });
});

it('rejects if the server refuses the session, or closes the connection', async () => {
	const refused = new Writer().int(0).int(0).long(0n).bytes(new Uint8Array(16));
	await expect(ZookeeperSession.open(connectionTo([refused]), 4_000)).rejects.toThrow('the server refused the session');
	const session = await ZookeeperSession.open(connectionTo([accepted]), 4_000);
	await expect(session.getData('/x')).rejects.toThrow('the server closed the connection');
});

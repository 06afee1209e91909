import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type {
	ClusterFault,
	ExecutableProgram,
	JsonValue,
	Message,
	MessageBody,
	NodeContext,
} from '../../model/index.ts';
import type { Cluster, Connection } from '../cluster.ts';
import type { Deployment } from '../deployment.ts';
import type { Runtime } from '../runtime.ts';

const executable: string = fileURLToPath(new URL('../fixtures/maelstrom-node.mjs', import.meta.url));
const nodes = ['n0', 'n1', 'n2'];

export function executableDeployment(runId: string, command: ExecutableProgram['command'] = [executable]): Deployment {
	return { runId, seed: '1', nodes, program: { kind: 'executable', command } };
}

type Reply = MessageBody & { readonly [field: string]: JsonValue };

/** A client of a cluster of `maelstrom-node.mjs`. */
export class ExecutableSession {
	readonly cluster: Cluster;
	readonly #connection: Connection;
	readonly #waiting = new Map<unknown, (reply: Reply) => void>();
	#lastId = 0;

	constructor(cluster: Cluster) {
		this.cluster = cluster;
		this.#connection = cluster.connect('c1', ({ body }: Message) => {
			this.#waiting.get(body.in_reply_to)?.(body as Reply);
		});
	}

	/** Returns the reply, or undefined after `timeoutMs`. */
	async ask(node: string, type: string, fields: object = {}, timeoutMs = 10_000): Promise<Reply | undefined> {
		let answer: Reply | undefined;
		await this.cluster.drive((finish) => {
			const cancel = this.cluster.clock.setTimer(timeoutMs * 1e6, () => finish());
			this.#waiting.set(++this.#lastId, (reply) => {
				answer = reply;
				cancel();
				finish();
			});
			this.#connection.send(node, { type, msg_id: this.#lastId, ...fields });
		});
		return answer;
	}

	async during(fault: ClusterFault, then: () => Promise<void>): Promise<void> {
		await this.cluster.drive((finish) => this.cluster.inject(fault, finish));
		await then();
		await this.cluster.drive((finish) => this.cluster.heal(fault, finish));
	}

	/** Sends a unique value to `to`. Resolves to whether it arrives in time. */
	async passes(from: string, to: string, timeoutMs: number): Promise<boolean> {
		const value = ++this.#lastId;
		await this.ask(from, 'tell', { peer: to, value });
		const deadline = performance.now() + timeoutMs;
		for (;;) {
			const heard = (await this.ask(to, 'state'))?.['heard'] as readonly JsonValue[];
			if (heard.includes(value)) return true;
			if (performance.now() > deadline) return false;
		}
	}
}

/** The requirements for programs that speak only Maelstrom's protocol. */
export function describeExecutableContract(runtime: Runtime, newRunId: () => string): void {
	describe(`executables on ${runtime.name}`, () => {
		let session: ExecutableSession;

		beforeAll(async () => {
			const setup = { type: 'topology', msg_id: 2, topology: { n0: ['n1'] } };
			const services = [{ name: 'answers', createNode: answers }];
			session = new ExecutableSession(
				await runtime.deploy({ ...executableDeployment(newRunId(), [executable, '--ask-first']), setup, services }),
			);
		});

		afterAll(async () => session?.cluster.shutdown());

		it('tells every node its id and arguments, and gives messages an id', async () => {
			for (const node of nodes) {
				expect(await session.ask(node, 'state')).toMatchObject({
					id: node,
					peers: nodes,
					topology: { n0: ['n1'] },
					message: { id: expect.any(Number), src: 'c1', dest: node },
				});
				expect(session.cluster.logTail(node, 5).join('\n')).toContain(`${node} starts with --ask-first`);
			}
		});

		it('cuts one direction of a link', async () => {
			await session.during({ kind: 'cut', links: [{ from: 'n0', to: 'n1' }] }, async () => {
				expect(await session.passes('n0', 'n1', 300)).toBe(false);
				expect(await session.passes('n1', 'n0', 5_000)).toBe(true);
			});
			expect(await session.passes('n0', 'n1', 5_000)).toBe(true);
		});

		it('kills a node, which keeps only its files and is initialized again', async () => {
			await session.ask('n1', 'store', { value: 'kept' });
			expect(await session.passes('n0', 'n1', 5_000)).toBe(true);
			await session.during({ kind: 'crash', nodes: ['n1'] }, async () => {
				expect(await session.ask('n1', 'state', {}, 200)).toBeUndefined();
			});
			expect(await session.ask('n1', 'stored')).toMatchObject({ values: ['kept'] });
			expect(await session.ask('n1', 'state')).toMatchObject({ id: 'n1', topology: { n0: ['n1'] }, heard: [] });
			expect(await session.ask('n2', 'stored')).toMatchObject({ values: [] });
		});

		it('pauses a node', async () => {
			await session.during({ kind: 'pause', nodes: ['n2'] }, async () => {
				expect(await session.ask('n2', 'state', {}, 300)).toBeUndefined();
			});
			expect(await session.ask('n2', 'state')).toMatchObject({ id: 'n2' });
		});

		it('shows the leader, if nodes report one', async () => {
			await session.ask('n0', 'lead');
			expect(session.cluster.inspect('n0')).toEqual({ role: 'leader' });
		});

		it('ends the run if a node reports its state in a malformed message', async () => {
			const own = new ExecutableSession(await runtime.deploy(executableDeployment(newRunId())));
			try {
				await expect(own.ask('n0', 'mumble')).rejects.toThrow(
					'n0 sent an `inspection` message without an object in its field `inspection`',
				);
			} finally {
				await own.cluster.shutdown();
			}
		});

		it('provides services, also before a node has answered `init`, and returns a msg_id of any type', async () => {
			const reply = await session.ask('n0', 'ask', { service: 'answers', request: { type: 'ask' } });
			expect(reply).toMatchObject({ answer: { type: 'answer', value: 42, in_reply_to: 'question 1' } });
		});

		it('changes the clock of a node, also after a restart, or refuses to', async () => {
			const fault: ClusterFault = { kind: 'clock-step', nodes: ['n0'], offsetMs: 3_600_000 };
			const isAhead = async (): Promise<boolean> => {
				const changed = await session.ask('n0', 'now');
				const other = await session.ask('n1', 'now');
				return (changed?.['now'] as number) - (other?.['now'] as number) > 1_800_000;
			};
			if (!runtime.supports(fault.kind, executableDeployment('').program).supported) {
				await expect(session.during(fault, async () => {})).rejects.toMatchObject({ reason: 'unsupported-fault' });
				return;
			}
			await session.during(fault, async () => {
				expect(await isAhead()).toBe(true);
				await session.during({ kind: 'crash', nodes: ['n0'] }, async () => {});
				expect(await isAhead()).toBe(true);
			});
			expect(await isAhead()).toBe(false);
		});

		const fault: ClusterFault = { kind: 'disk-full', nodes: ['n0'] };
		it.skipIf(runtime.supports(fault.kind, executableDeployment('').program).supported)(
			'refuses disk faults',
			async () => {
				await expect(session.during(fault, async () => {})).rejects.toMatchObject({ reason: 'unsupported-fault' });
			},
		);
	});
}

const answers = (node: NodeContext) => ({
	start() {},
	receive: (message: Message) => node.reply(message, { type: 'answer', value: 42 }),
	inspect: () => ({}),
});

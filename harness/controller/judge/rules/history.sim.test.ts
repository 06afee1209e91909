import { expect, it } from 'vitest';
import { defineSystem, run, type System } from '../../../../index.ts';
import { fromFunction } from '../../../generator/index.ts';
import type { Client, ClientContext, Completion, JsonValue, Message } from '../../../model/index.ts';

type Body = { readonly type: string; readonly key: string; readonly value: string };

/** Seats that can be reserved once. A correct service, unless it stores another name. */
function seats(parts: Partial<Pick<System, 'createClient'>>, nameOf = (user: string) => user): System {
	return defineSystem({
		name: 'seats',
		nodeCount: 1,
		nemeses: [],
		createNode(node) {
			const owners = new Map<string, string>();
			return (message: Message<Body>) => {
				const { type, key, value } = message.body;
				if (type === 'read') return node.reply(message, { type: 'read_ok', value: owners.get(key) ?? null });
				const isTaken = owners.has(key);
				if (!isTaken) owners.set(key, nameOf(value));
				if (isTaken) node.reply(message, { type: 'error', code: 22, text: 'the seat is taken' });
				else node.reply(message, { type: 'write_ok', value: nameOf(value) });
			};
		},
		operations: () =>
			fromFunction((_, i) => {
				const key = `s${Math.floor(i / 2) % 50}`;
				return i % 2 === 1 ? { f: 'cas', key, value: [null, `u${i}`] } : { f: 'read', key, value: null };
			}),
		check: [{ checker: 'linearizability', options: { model: 'kv' } }],
		...parts,
	});
}

/** Reserves a seat for itself or for the requested user, and returns what it has done. */
class SeatClient implements Client {
	readonly #context: ClientContext;
	readonly #isObedient: boolean;
	#complete: (completion: Completion) => void = () => {};
	#user = '';

	constructor(context: ClientContext, isObedient: boolean) {
		this.#context = context;
		this.#isObedient = isObedient;
	}

	invoke(
		{ f, key, value }: { f: string; key?: JsonValue; value: JsonValue },
		complete: (one: Completion) => void,
	): void {
		this.#complete = complete;
		this.#user = this.#isObedient ? String((value as JsonValue[] | null)?.[1]) : `u${this.#context.process}`;
		this.#context.send(this.#context.home, { type: f === 'read' ? 'read' : 'write', key, value: this.#user } as never);
	}

	receive({ body }: Message): void {
		const { type, value, text } = body as Partial<Body> & { type: string; text?: string };
		if (type === 'error') this.#complete({ type: 'fail', outcome: 'refused', error: String(text) });
		else this.#complete({ type: 'ok', value: type === 'read_ok' ? (value ?? null) : [null, this.#user] });
	}
}

const clientOf = (isObedient: boolean) => ({
	createClient: (context: ClientContext) => new SeatClient(context, isObedient),
});
const verdictOf = async (system: System) => (await run({ system, seed: 1, time: '5s', recovery: '0s' })).verdict;

it('a client that writes something else than it was asked does not accuse the system', async () => {
	const { valid, checkers } = await verdictOf(seats(clientOf(false)));
	expect(valid).toBe('unknown');
	expect(checkers['client-answers']?.reason).toMatch(
		/^the client returned `\[null,"u\d+"\]` for `cas "s\d+" \[null,"u\d+"\]`/,
	);
	expect(Object.values(checkers).flatMap(({ anomalies }) => anomalies)).toEqual([]);
});

it('a client that does what it is asked finds the mistake of the system, and only that', async () => {
	expect((await verdictOf(seats(clientOf(true)))).valid).toBe(true);
	expect((await verdictOf(seats(clientOf(true), (user) => `${user}0`))).valid).toBe(false);
});

it('an outage counts from the end of the delays that the run has set', async () => {
	const { verdict } = await run({ system: 'raft', nemesis: [], delays: '5s', time: '20s', rate: 10, seed: 1 });
	expect(verdict.checkers['progress']).toMatchObject({ valid: true, statistics: { healedAtMs: 20_000 } });
});

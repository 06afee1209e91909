import type { JsonValue } from '../../../harness/model/index.ts';

/** A correct object in memory. */
export interface CorrectObject {
	/** The functions that clients call, with their arguments. */
	readonly calls: { readonly [f: string]: (draw: ValueSource) => JsonValue };
	/** Executes a call and returns its answer. */
	run(f: string, input: JsonValue): JsonValue;
}

export interface ValueSource {
	/** A random integer below this limit. */
	below(limit: number): number;
	/** One of a few values, all of the same type. */
	value(): JsonValue;
	/** A value that was not drawn before. */
	fresh(): JsonValue;
}

type Create = () => CorrectObject;

const none = () => null;
const value = (draw: ValueSource) => draw.value();
const fresh = (draw: ValueSource) => draw.fresh();
const has = (items: readonly JsonValue[], one: JsonValue) => items.includes(one);

const register: Create = () => {
	let state: JsonValue = null;
	return {
		calls: { read: none, write: value },
		run: (f, input) => {
			if (f === 'write') state = input;
			return f === 'read' ? state : null;
		},
	};
};

/** A cas that finds a different value returns false. */
const casRegister: Create = () => {
	let state: JsonValue = null;
	return {
		calls: { read: none, write: value, cas: (draw) => [draw.value(), draw.value()] },
		run(f, input) {
			if (f === 'read') return state;
			const [old, next] = f === 'cas' ? (input as readonly [JsonValue, JsonValue]) : [state, input];
			if (old !== state) return false;
			state = next;
			return true;
		},
	};
};

/** Every value is written once, as the weaker levels require it. */
const uniqueRegister: Create = () => ({ ...register(), calls: { read: none, write: fresh } });

const strings: Create = () => {
	let state = '';
	return {
		calls: { get: none, put: (draw) => `p${draw.below(9)}`, append: (draw) => `a${draw.below(9)}` },
		run(f, input) {
			if (f === 'get') return state;
			state = f === 'put' ? `${input}` : `${state}${input}`;
			return null;
		},
	};
};

const mutex: Create = () => {
	let isHeld = false;
	return {
		calls: { acquire: none, release: none },
		run(f) {
			if (isHeld === (f === 'acquire')) return false;
			isHeld = !isHeld;
			return true;
		},
	};
};

const semaphore: Create = () => {
	const holders = new Set<JsonValue>();
	return {
		calls: { acquire: (draw) => `h${draw.below(4)}`, release: (draw) => `h${draw.below(4)}` },
		run(f, input) {
			if (f === 'release') return holders.delete(input);
			if (holders.has(input) || holders.size === 2) return false;
			return holders.add(input) && true;
		},
	};
};

const leaseLock: Create = () => {
	let granted = 0;
	let used = 0;
	return {
		calls: { acquire: none, use: (draw) => 1 + draw.below(Math.max(1, granted)) },
		run(f, input) {
			if (f === 'acquire') {
				granted += 1 + (granted % 2);
				return granted;
			}
			if ((input as number) < used) return false;
			used = input as number;
			return true;
		},
	};
};

const set: Create = () => {
	const elements: JsonValue[] = [];
	return {
		calls: { add: value, remove: value, contains: value, read: none },
		run(f, input) {
			const isThere = has(elements, input);
			if (f === 'read') return [...elements];
			if (f === 'contains') return isThere;
			if (f === 'add' && !isThere) elements.push(input);
			if (f === 'remove' && isThere) elements.splice(elements.indexOf(input), 1);
			return isThere === (f === 'remove');
		},
	};
};

const growOnlySet: Create = () => {
	const elements: JsonValue[] = [];
	return {
		calls: { add: fresh, read: none },
		run(f, input) {
			if (f === 'read') return [...elements];
			elements.push(input);
			return null;
		},
	};
};

/** A queue, a stack or a list: `put` adds at the end. */
const sequence =
	(put: string, take: { readonly [f: string]: (items: JsonValue[]) => JsonValue }, argument = fresh): Create =>
	() => {
		const items: JsonValue[] = [];
		return {
			calls: { [put]: argument, ...Object.fromEntries(Object.keys(take).map((f) => [f, none])) },
			run(f, input) {
				if (f !== put) return take[f]?.(items) ?? null;
				items.push(input);
				return null;
			},
		};
	};

const greatest = (items: JsonValue[]) => (items.length === 0 ? null : Math.max(...(items as number[])));

const counter: Create = () => {
	let count = 0;
	return {
		calls: { add: (draw) => draw.below(5), increment: none, read: none },
		run(f, input) {
			count += f === 'increment' ? 1 : f === 'add' ? (input as number) : 0;
			return f === 'read' ? count : null;
		},
	};
};

const numbers =
	(f: string): Create =>
	() => {
		let next = 0;
		return { calls: { [f]: none }, run: () => next++ };
	};

const bank: Create = () => {
	const balances = [40, 30, 30];
	return {
		calls: { read: none, transfer: (draw) => ({ from: draw.below(3), to: draw.below(3), amount: draw.below(9) }) },
		run(f, input) {
			if (f === 'read') return { a: balances[0]!, b: balances[1]!, c: balances[2]! };
			const { from, to, amount } = input as { from: number; to: number; amount: number };
			if (balances[from]! < amount) return null;
			balances[from] = balances[from]! - amount;
			balances[to] = balances[to]! + amount;
			return null;
		},
	};
};

/** Transactions of one to three steps. `write` is the name of the steps that write. */
const transactions =
	(write: 'append' | 'add' | 'w'): Create =>
	() => {
		const state = new Map<JsonValue, JsonValue[]>();
		const step = (draw: ValueSource) =>
			draw.below(2) === 0 ? ['r', draw.below(2), null] : [write, draw.below(2), draw.fresh()];
		return {
			calls: { txn: (draw) => Array.from({ length: 1 + draw.below(3) }, () => step(draw)) },
			run: (_, steps) =>
				(steps as readonly JsonValue[][]).map(([f, key = null, value = null]) => {
					const values = state.get(key) ?? [];
					if (f === 'r') return ['r', key, write === 'w' ? (values.at(-1) ?? null) : [...values]];
					state.set(key, [...values, value]);
					return [f as string, key, value];
				}),
		};
	};

/** For each model of `check`, a correct object. */
export const objects: { readonly [model: string]: Create } = {
	register,
	'cas-register': casRegister,
	kv: casRegister,
	'kv of strings': strings,
	mutex,
	semaphore,
	'lease-lock': leaseLock,
	set,
	'grow-only-set': growOnlySet,
	queue: sequence('enqueue', { dequeue: (items) => items.shift() ?? null, peek: (items) => items[0] ?? null }),
	stack: sequence('push', { pop: (items) => items.pop() ?? null, peek: (items) => items.at(-1) ?? null }),
	'priority-queue': sequence(
		'insert',
		{
			poll(items) {
				const top = greatest(items);
				if (top !== null) items.splice(items.indexOf(top), 1);
				return top;
			},
			peek: greatest,
		},
		(draw) => draw.below(40),
	),
	counter,
	ticket: numbers('take'),
	'unique-ids': numbers('generate'),
	'append-list': sequence('append', { read: (items) => [...items] }),
	'set-full': growOnlySet,
	'total-queue': sequence('enqueue', { dequeue: (items) => items.shift() ?? null, drain: (items) => items.splice(0) }),
	bank,
	'list-append': transactions('append'),
	'rw-register': transactions('w'),
	transactions: transactions('add'),
	...Object.fromEntries(
		[
			'read-your-writes',
			'monotonic-reads',
			'monotonic-writes',
			'writes-follow-reads',
			'causal',
			'sequential',
			'regular',
		].map((level) => [level, uniqueRegister]),
	),
};

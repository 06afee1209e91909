import type { FunctionForm, ModelForms } from './model-forms.ts';

/** An operation that stores its argument unconditionally. */
const store: FunctionForm = { argument: 'value', answer: 'acknowledgement' };
const take: FunctionForm = { argument: 'none', answer: 'value' };
const readAll: FunctionForm = { argument: 'none', answer: 'elements' };
/** The argument may name the node that is read. */
const readNode: FunctionForm = { answer: 'elements' };

const read: FunctionForm = { ...take, names: ['r', 'get'] };
const write: FunctionForm = { ...store, names: ['w', 'put', 'set'] };
const cas: FunctionForm = { argument: 'pair', answer: 'success', names: ['compare-and-set'] };

export const registerForms: ModelForms = { model: 'register', functions: { read, write }, hasDelete: true };
export const casRegisterForms: ModelForms = { model: 'cas-register', functions: { read, write, cas }, hasDelete: true };

const storeText: FunctionForm = { argument: 'text', answer: 'acknowledgement' };

/** `get`, `put` and `append` work on strings. */
export const kvForms: ModelForms = {
	model: 'kv',
	functions: { read, write, cas, get: { argument: 'none', answer: 'text' }, put: storeText, append: storeText },
	hasDelete: true,
};

const getVersioned: FunctionForm = { answer: 'versioned' };
const putVersioned: FunctionForm = { argument: 'versioned', answer: 'new-version' };

export const versionedKvForms: ModelForms = {
	model: 'versioned-kv',
	functions: {
		read: getVersioned,
		write: putVersioned,
		cas: { argument: 'versioned-pair', answer: 'new-version' },
		get: getVersioned,
		put: putVersioned,
	},
};

/** `inStepForm` reads the values of transactions. */
export const multiRegisterForms: ModelForms = { model: 'multi-register', functions: { txn: {} } };

/** The weaker levels leave a history with other operations undecided. Jepsen's workload `causal` has `read-init`. */
export const registersForms: ModelForms = {
	...kvForms,
	functions: { ...kvForms.functions, read: { ...take, names: ['r', 'read-init'] } },
	ignoresOthers: true,
};

const acquire: FunctionForm = { answer: 'success', names: ['lock', 'try-lock', 'try-acquire'] };
const release: FunctionForm = { answer: 'success', names: ['unlock'] };

export const mutexForms: ModelForms = { model: 'mutex', functions: { acquire, release } };
export const semaphoreForms: ModelForms = { model: 'semaphore', functions: { acquire, release }, hasHolders: true };
export const leaseLockForms: ModelForms = {
	model: 'lease-lock',
	functions: {
		acquire: { ...acquire, answer: 'token' },
		use: { argument: 'number', answer: 'permission' },
		release: { names: ['unlock'] },
	},
};

const change: FunctionForm = { argument: 'value', answer: 'change' };

export const setForms: ModelForms = {
	model: 'set',
	functions: { add: change, remove: change, contains: { argument: 'value', answer: 'presence' }, read: readAll },
};
export const growOnlySetForms: ModelForms = { model: 'grow-only-set', functions: { add: change, read: readAll } };
export const setFullForms: ModelForms = {
	model: 'set-full',
	functions: { add: store, delete: store, read: readAll, 'final-read': readAll },
};
export const causalReverseForms: ModelForms = { model: 'causal-reverse', functions: { write: store, read: readAll } };

export const broadcastForms: ModelForms = {
	model: 'broadcast',
	functions: { broadcast: store, add: store, read: readNode, 'final-read': readNode },
	ignoresOthers: true,
};

const enqueue: FunctionForm = { ...store, names: ['offer'] };
const dequeue: FunctionForm = { ...take, names: ['poll'] };

export const queueForms: ModelForms = { model: 'queue', functions: { enqueue, dequeue, peek: take } };
export const totalQueueForms: ModelForms = {
	model: 'total-queue',
	functions: { enqueue, dequeue, drain: readAll, 'final-drain': readAll },
};
export const stackForms: ModelForms = { model: 'stack', functions: { push: store, pop: take, peek: take } };

const addNumber: FunctionForm = { argument: 'number', answer: 'acknowledgement' };

export const priorityQueueForms: ModelForms = {
	model: 'priority-queue',
	functions: { insert: addNumber, poll: take, peek: take },
};
export const appendListForms: ModelForms = {
	model: 'append-list',
	functions: { append: store, read: { argument: 'none', answer: 'list' } },
};

const count: FunctionForm = { answer: 'count' };
const step: FunctionForm = { argument: 'amount', answer: 'acknowledgement' };

export const counterForms: ModelForms = {
	model: 'counter',
	functions: { add: addNumber, increment: step, decrement: step, read: { ...count, argument: 'none' } },
};
/** The forms of the checker `counter`. */
export const finalCounterForms: ModelForms = {
	model: 'counter',
	functions: { add: addNumber, read: count, 'final-read': count },
	ignoresOthers: true,
};
export const ticketForms: ModelForms = { model: 'ticket', functions: { take: { argument: 'none', answer: 'number' } } };
export const uniqueIdsForms: ModelForms = {
	model: 'unique-ids',
	functions: { generate: { argument: 'none', answer: 'id' } },
};

/** The checker `bank` reads the balances itself. */
export const bankForms: ModelForms = { model: 'bank', functions: { read: take }, ignoresOthers: true };

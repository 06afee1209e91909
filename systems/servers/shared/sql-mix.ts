/*
 * Applications read and write a row in many ways. All of them must have the same effect, so a client may draw one for each step,
 * and the checkers of transactions and registers judge them without knowing which one it was.
 */
import type { JsonValue, Random } from '../../../harness/model/index.ts';
import type { IsolationStep } from '../../workloads/isolation/checked.ts';

type Write = Exclude<IsolationStep[0], 'r'>;

/** Statements with the same effect, the usual one first. `$1` is the key, and `$2` the number that is written. */
type Statements = readonly [usual: string, ...others: string[]];

/** The statements of one server. */
export interface Dialect {
	/** Whether the usual statements are prepared. */
	readonly prepares: boolean;
	/** They return the column `value`. */
	readonly reads: Statements;
	/** Clauses that make a read lock its row. */
	readonly locks: readonly string[];
	/** They create the row if it is missing. */
	readonly upserts: Readonly<Record<Write, Statements>>;
	/** They change nothing if the row is missing. */
	readonly updates: Readonly<Record<Write, readonly string[]>>;
}

/** One connection to a server. */
export interface SqlSession {
	/** Executes a statement without parameters. */
	command(text: string): Promise<unknown>;
	/** Resolves with the value of the first row, or null, and with the number of rows that a change has matched. */
	execute(
		text: string,
		values: readonly JsonValue[],
		isPrepared: boolean,
	): Promise<{ value: JsonValue; count: number }>;
}

/** Locks are rare, because each deadlock stalls the clients. */
const chances = { otherStatement: 1 / 2, otherProtocol: 1 / 3, update: 1 / 3, savepoint: 1 / 4, lock: 1 / 12 } as const;

/** No workload writes a negative number, so a read that returns this one is an anomaly. */
const undoneValue = -1;

/** Reads and writes items, each time in a way that is drawn from `random`. Without `random` it uses only the usual statements. */
export class SqlMix {
	readonly #session: SqlSession;
	readonly #dialect: Dialect;
	readonly #random: Random | undefined;

	constructor(session: SqlSession, dialect: Dialect, random?: Random) {
		this.#session = session;
		this.#dialect = dialect;
		this.#random = random;
	}

	/** @param lock a clause such as `FOR UPDATE` */
	async read(key: string, lock?: string): Promise<JsonValue> {
		const statement = this.#drawFrom(this.#dialect.reads);
		return (await this.#execute(lock === undefined ? statement : `${statement} ${lock}`, [key])).value;
	}

	async write(f: Write, key: string, value: JsonValue): Promise<void> {
		const { updates, upserts } = this.#dialect;
		const update = this.#sometimes('update', updates[f]);
		if (update !== undefined && (await this.#execute(update, [key, value])).count > 0) return;
		await this.#execute(this.#drawFrom(upserts[f]), [key, value]);
	}

	/** Executes a step of an open transaction, and returns it with the value that it has read. */
	async step(step: IsolationStep): Promise<IsolationStep> {
		const [f, key] = step;
		const savepoint = this.#sometimes('savepoint', ['released', 'kept', 'rolled back'] as const);
		if (savepoint !== undefined) await this.#session.command('SAVEPOINT step');
		if (savepoint === 'rolled back' && f !== 'r') {
			await this.write(f, key, undoneValue);
			await this.#session.command('ROLLBACK TO SAVEPOINT step');
		}
		const done = await this.#plainStep(step);
		if (savepoint === 'released') await this.#session.command('RELEASE SAVEPOINT step');
		return done;
	}

	async #plainStep([f, key, value]: IsolationStep): Promise<IsolationStep> {
		if (f === 'r')
			return [f, key, (await this.read(key, this.#sometimes('lock', this.#dialect.locks))) as IsolationStep[2]];
		await this.write(f, key, value);
		return [f, key, value];
	}

	#execute(text: string, values: readonly JsonValue[]): ReturnType<SqlSession['execute']> {
		const { prepares } = this.#dialect;
		return this.#session.execute(text, values, this.#sometimes('otherProtocol', [!prepares]) ?? prepares);
	}

	#drawFrom([usual, ...others]: Statements): string {
		return this.#sometimes('otherStatement', others) ?? usual;
	}

	#sometimes<Choice>(feature: keyof typeof chances, choices: readonly Choice[]): Choice | undefined {
		return choices.length > 0 && this.#random?.chance(chances[feature]) ? this.#random.pick(choices) : undefined;
	}
}

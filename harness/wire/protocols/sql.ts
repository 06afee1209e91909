import { hidden } from '../../model/secrets/credentials.ts';
import { mentionsCredential } from '../../model/secrets/rules.ts';
import { type Result, sizeOf, textOf } from './decoder.ts';

type Dialect = 'postgresql' | 'mysql';

/** A parameter or a field of a row. A buffer is binary data. */
export type SqlValue = string | Buffer | null;

type Row = readonly SqlValue[];

/** The number of rows that a result shows. */
const rowsMax = 3;
/** Longer lists of selected columns are left out, so that the condition stays visible. */
const selectListMax = 80;

/** Comments and quoted parts, in which a placeholder means nothing, and then the placeholders. */
const tokens: Readonly<Record<Dialect, RegExp>> = {
	postgresql: /--[^\n]*|\/\*.*?\*\/|\b[Ee]'(?:[^'\\]|\\.|'')*'|'(?:[^']|'')*'|\$(\w*)\$.*?\$\1\$|"[^"]*"|\$\d+/gs,
	mysql: /(?:-- |#)[^\n]*|\/\*(?!!).*?\*\/|'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.)*"|`[^`]*`|\?/gs,
};
/** A regular expression could overflow the stack on longer statements. */
const statementMax = 20_000;

/** The text of a statement, with its results and errors. If it names a password or a token, all its strings are hidden. */
export class SqlStatement {
	readonly text: string;
	/** The verb and the table: `UPDATE items`. */
	readonly route: string;
	readonly #isSecret: boolean;

	constructor(dialect: Dialect, sql: string, parameters: readonly SqlValue[] = []) {
		const start = sql.slice(0, statementMax);
		this.#isSecret = mentionsCredential(start);
		let position = 0;
		const text = start.replace(tokens[dialect], (token) => {
			if (/^(--|#|\/\*)/.test(token)) return ' ';
			if (token.startsWith('`') || (token.startsWith('"') && dialect === 'postgresql')) return token;
			if (!/^(\?|\$\d+)$/.test(token)) return this.#isSecret ? `'${hidden}'` : token;
			const value = parameters[token === '?' ? position++ : Number(token.slice(1)) - 1];
			return value === undefined ? token : this.#literal(value);
		});
		// The end of a long statement may cut a string in two.
		const whole = sql.length > statementMax && this.#isSecret ? `${text.replace(/['"].*/s, '')}…` : text;
		this.text = withoutLongList(whole.replace(/\s+/g, ' ').trim());
		this.route = routeOf(this.text);
	}

	/** `stock=4, name='lamp'`; `2 rows: (1, 4), (2, 0)` */
	resultOf(columns: readonly string[], rows: readonly Row[]): Result {
		const fieldsOf = (row: Row): string[] =>
			row.map((value, i) => this.#literal(value, this.#isSecret || mentionsCredential(columns[i] ?? '')));
		const withNames = (row: Row): string =>
			fieldsOf(row)
				.map((field, i) => (columns[i] === undefined ? field : `${columns[i]}=${field}`))
				.join(', ');
		const items = () => rows.map(withNames);
		if (rows.length < 2) return { text: items()[0] ?? 'no rows', items };
		const first = rows.slice(0, rowsMax).map((row) => `(${fieldsOf(row).join(', ')})`);
		return { text: `${rows.length} rows: ${[...first, ...(rows.length > rowsMax ? ['…'] : [])].join(', ')}`, items };
	}

	/** An error message may quote values. */
	describeError(code: string, message: string): string {
		return `ERROR ${code}: ${this.#isSecret ? message.replace(/['"(].*/s, hidden) : message}`;
	}

	#literal(value: SqlValue, isSecret = this.#isSecret): string {
		if (value === null) return 'NULL';
		if (typeof value !== 'string') return sizeOf(value);
		if (isSecret && !/^\d{1,3}$/.test(value)) return `'${hidden}'`;
		return /^-?(0|[1-9]\d*)(\.\d+)?$/.test(value) ? value : `'${value.replaceAll("'", "''")}'`;
	}
}

/** The value of bytes that are text if they are readable. */
export function sqlValueOf(bytes: Buffer): SqlValue {
	return textOf(bytes) ?? bytes;
}

function withoutLongList(text: string): string {
	const [, list] = /^SELECT ([^()]*?) FROM /i.exec(text) ?? [];
	return list === undefined || list.length <= selectListMax ? text : text.replace(list, '…');
}

function routeOf(text: string): string {
	const verb = /^[A-Za-z]+/.exec(text)?.[0].toUpperCase() ?? 'SQL';
	if (!['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'REPLACE'].includes(verb)) return verb;
	const [, table] = /(?:^UPDATE|\bINTO|\bFROM) ([\w."`]+)/i.exec(text.replace(/'[^']*'/g, '')) ?? [];
	return table === undefined ? verb : `${verb} ${table.replace(/["`]/g, '')}`;
}

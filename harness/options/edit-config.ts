/** Adds entries to `allow` in the source of a config. It only inserts text, so that comments and formatting stay as they are. */
import { parse } from '@babel/parser';

type Statement = ReturnType<typeof parse>['program']['body'][number];
type Expression = Extract<Statement, { readonly type: 'ExportDefaultDeclaration' }>['declaration'];
type ObjectLiteral = Extract<Expression, { readonly type: 'ObjectExpression' }>;
type Property = ObjectLiteral['properties'][number];

/** A part of the source, by its offsets. */
interface Span {
	readonly start?: number | null;
	readonly end?: number | null;
}

/** A behavior to review that is intended in one system. */
export interface Acceptance {
	readonly system: string;
	readonly behavior: string;
}

/** The source of a new config. It imports nothing, because the project may not have installed Faultline. */
export const emptyConfig = 'export default {\n};\n';

/** The property `allow` with these entries, as lines of source code. */
export function allowLines(acceptances: readonly Acceptance[], indent = '\t', quote = "'"): readonly string[] {
	return ['allow: [', ...acceptances.map((one) => `${indent}${entryOf(one, quote)},`), '],'];
}

/** The new source, or why the file cannot be edited safely, as a clause. */
export type ConfigEdit = string | { readonly obstacle: string };

/** Adds the acceptances to `allow`, which it creates if necessary. */
export function withAcceptances(source: string, acceptances: readonly Acceptance[]): ConfigEdit {
	const edit = insert(source, acceptances);
	return typeof edit === 'string' && configLiteralOf(edit) === undefined
		? { obstacle: 'the result would not parse' }
		: edit;
}

function insert(source: string, acceptances: readonly Acceptance[]): ConfigEdit {
	const config = configLiteralOf(source);
	if (config === undefined)
		return { obstacle: 'its default export is not a config that is written as an object literal' };
	// The last one wins, and a spread or a computed key may be `allow` too.
	const last = config.properties.findLast((property) => ['allow', undefined].includes(keyOf(property)));
	const indent = /^[ \t]+(?=[^\s*])/m.exec(source)?.[0] ?? '\t';
	const quote = /^import .*"/m.test(source) || (source.includes('"') && !source.includes("'")) ? '"' : "'";
	if (last === undefined)
		return append(source, config, config.properties, allowLines(acceptances, indent, quote), indent);
	if (keyOf(last) === undefined) return { obstacle: 'a spread or a computed key may set `allow`' };
	if (last.type !== 'ObjectProperty' || last.value.type !== 'ArrayExpression' || last.value.elements.includes(null))
		return { obstacle: '`allow` is not an array literal' };
	const entries = acceptances.map((one) => `${entryOf(one, quote)},`);
	return append(
		source,
		last.value,
		last.value.elements.filter((element) => element !== null),
		entries,
		indent,
	);
}

function configLiteralOf(source: string): ObjectLiteral | undefined {
	const statements = statementsOf(source);
	const exported = statements.find((statement) => statement.type === 'ExportDefaultDeclaration');
	const literal = exported && literalOf(exported.declaration, statements);
	// A file may export a system instead of a config.
	return literal?.properties.some((property) => keyOf(property) === 'createClient') ? undefined : literal;
}

function statementsOf(source: string): readonly Statement[] {
	try {
		return parse(source, { sourceType: 'module', plugins: ['typescript', 'decorators'] }).program.body;
	} catch (error) {
		if (error instanceof SyntaxError) return [];
		throw error;
	}
}

/** Looks through `defineConfig(…)`, `as`, `satisfies` and one constant. */
function literalOf(node: Expression, statements: readonly Statement[]): ObjectLiteral | undefined {
	if (node.type === 'ObjectExpression') return node;
	if (node.type === 'TSAsExpression' || node.type === 'TSSatisfiesExpression')
		return literalOf(node.expression, statements);
	if (node.type === 'Identifier') {
		const value = statements
			.flatMap((one) => (one.type === 'VariableDeclaration' && one.kind === 'const' ? one.declarations : []))
			.find(({ id }) => id.type === 'Identifier' && id.name === node.name)?.init;
		return value ? literalOf(value, []) : undefined;
	}
	if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier' || node.callee.name !== 'defineConfig')
		return;
	const [config] = node.arguments;
	const isPlain = config !== undefined && config.type !== 'SpreadElement' && config.type !== 'ArgumentPlaceholder';
	return isPlain ? literalOf(config, statements) : undefined;
}

function keyOf(property: Property): string | undefined {
	if (property.type === 'SpreadElement' || property.computed) return undefined;
	const { key } = property;
	return key.type === 'Identifier' ? key.name : key.type === 'StringLiteral' ? key.value : undefined;
}

/** Inserts lines before the closing bracket of an object or an array. */
function append(
	source: string,
	list: Span,
	members: readonly Span[],
	lines: readonly string[],
	indent: string,
): string {
	const newline = source.includes('\r\n') ? '\r\n' : '\n';
	const close = list.end! - 1;
	const outer = /^[ \t]*/.exec(source.slice(source.lastIndexOf('\n', list.start!) + 1))![0];
	const content = source.slice(0, close).trimEnd();
	const afterLast = members.at(-1)?.end ?? undefined;
	const tail = content.slice(afterLast).replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '');
	// The comma follows the parentheses of the last member, and comes before its comments.
	const commaAt =
		afterLast === undefined || tail.includes(',')
			? undefined
			: afterLast + /^[\s)]*\)|/.exec(content.slice(afterLast))![0].length;
	const before = commaAt === undefined ? content : `${content.slice(0, commaAt)},${content.slice(commaAt)}`;
	return [before, ...lines.map((line) => `${outer}${indent}${line}`), `${outer}${source.slice(close)}`].join(newline);
}

function entryOf({ system, behavior }: Acceptance, quote: string): string {
	const literal = (text: string): string =>
		quote === '"' || text.includes("'") || text.includes('"')
			? JSON.stringify(text)
			: `'${JSON.stringify(text).slice(1, -1)}'`;
	return `{ system: ${literal(system)}, behavior: ${literal(behavior)} }`;
}

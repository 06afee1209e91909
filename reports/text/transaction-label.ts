import type { JsonValue, Operation } from '../../harness/model/index.ts';
import { formatValue } from './format-value.ts';

/** A part of a label. `differs` is true if other displayed operations have different text in its place. */
export interface LabelPart {
	readonly text: string;
	readonly differs: boolean;
}

/** A step of a transaction: an operation, its key, and the value that it wrote or read. */
export type LabeledStep = readonly [f: string, key: JsonValue, value?: JsonValue];

const verbs: ReadonlyMap<string, string> = new Map([
	['r', 'read'],
	['read', 'read'],
	['w', 'write'],
	['write', 'write'],
	['append', 'append'],
	['add', 'add'],
]);
/** The maximum number of elements to show that only one list has. */
const elementsMax = 6;

/**
 * The steps of a transaction, from its completion or otherwise from its invocation. Returns undefined for other
 * operations.
 */
export function stepsOf({ input, output }: Pick<Operation, 'input' | 'output'>): readonly LabeledStep[] | undefined {
	return [output, input].find(isTransaction);
}

function isTransaction(value: JsonValue): value is readonly LabeledStep[] & JsonValue {
	return Array.isArray(value) && value.length > 0 && value.every(isStep);
}

function isStep(step: JsonValue): boolean {
	return Array.isArray(step) && step.length >= 2 && step.length <= 3 && verbs.has(String(step[0]));
}

/** The common part of all reads of each key: for lists the common prefix, for other values all or nothing. */
export type CommonReads = ReadonlyMap<string, CommonRead>;

interface CommonRead {
	/** The length of the common prefix of all lists. */
	readonly length: number;
	readonly first: JsonValue;
	readonly isSame: boolean;
}

export function commonReads(operations: readonly Pick<Operation, 'input' | 'output' | 'type'>[]): CommonReads {
	const common = new Map<string, CommonRead>();
	for (const operation of operations) {
		if (operation.type !== 'ok') continue;
		for (const [f, key, value = null] of stepsOf(operation) ?? []) {
			if (verbs.get(f) !== 'read') continue;
			const name = JSON.stringify(key);
			const before = common.get(name) ?? { length: Number.POSITIVE_INFINITY, first: value, isSame: true };
			const length = Math.min(before.length, commonLength(listOf(before.first), listOf(value)));
			const isSame = before.isSame && JSON.stringify(before.first) === JSON.stringify(value);
			common.set(name, { length, first: before.first, isSame });
		}
	}
	return common;
}

/**
 * `append k12 4; read k14 → … 2836, 2840`: for long lists, only the part in which reads of the key differ.
 *
 * @param keys as JSON; if the transaction uses some of these keys, steps on others are omitted
 */
export function transactionParts(
	operation: Pick<Operation, 'input' | 'output' | 'type'>,
	common: CommonReads,
	keys?: ReadonlySet<string>,
): readonly LabelPart[] | undefined {
	const all = stepsOf(operation);
	if (all === undefined) return undefined;
	const about = all.filter(([, key]) => keys?.has(JSON.stringify(key)));
	const shown = about.length === 0 ? all : about;
	const hidden = all.length - shown.length;
	return [
		...shown.flatMap((step, index) => [
			...(index === 0 ? [] : [same('; ')]),
			...stepParts(step, operation.type === 'ok', common),
		]),
		...(hidden === 0 ? [] : [same(`; … ${hidden} more`)]),
		...(operation.type === 'fail' ? [same(' (failed)')] : []),
	];
}

function stepParts(
	[f, key, value = null]: LabeledStep,
	isAnswered: boolean,
	common: CommonReads,
): readonly LabelPart[] {
	const verb = verbs.get(f) ?? f;
	const words = `${verb} ${formatValue(key)}`;
	if (verb !== 'read') return [same(`${words} ${formatValue(value)}`)];
	if (!isAnswered) return [same(words)];
	const shared = common.get(JSON.stringify(key));
	const isSame = shared?.isSame ?? true;
	if (!Array.isArray(value)) return [same(`${words} → `), { text: formatValue(value), differs: !isSame }];
	return [
		same(`${words} → `),
		...listParts(value, isSame ? Math.max(0, value.length - 2) : (shared?.length ?? 0), isSame),
	];
}

/** The last common element, then the others. */
function listParts(list: readonly JsonValue[], sharedLength: number, isSame: boolean): readonly LabelPart[] {
	if (list.length === 0) return [{ text: 'nothing', differs: !isSame }];
	const shared = list.slice(0, sharedLength);
	const own = list.slice(sharedLength);
	const beginning = [...(shared.length > 1 ? ['…'] : []), ...shared.slice(-1).map(formatValue)].join(' ');
	const hidden = Math.max(0, own.length - elementsMax);
	const end = [...own.slice(0, elementsMax).map(formatValue), ...(hidden > 0 ? [`… ${hidden} more`] : [])].join(', ');
	return [
		...(beginning === '' ? [] : [same(end === '' ? beginning : `${beginning}, `)]),
		...(end === '' ? [] : [{ text: end, differs: !isSame }]),
	];
}

function commonLength(a: readonly JsonValue[], b: readonly JsonValue[]): number {
	const end = a.findIndex((element, i) => JSON.stringify(element) !== JSON.stringify(b[i]));
	return Math.min(end === -1 ? a.length : end, b.length);
}

function listOf(value: JsonValue): readonly JsonValue[] {
	return Array.isArray(value) ? value : [];
}

function same(text: string): LabelPart {
	return { text, differs: false };
}

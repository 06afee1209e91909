import type { EventColumns } from '../model/history/event-columns.ts';
import type { JsonValue } from '../model/index.ts';
import { FAIL, INVOKE, OK, type RawEvents } from './raw-events.ts';

/** Operations on registers, in small letters without separators. */
const reads = ['r', 'read', 'get', 'load'];
const writes = ['w', 'write', 'put', 'set', 'store', 'cas', 'compareandset', 'compareandswap'];
const versionFields = ['version', 'ver', 'revision', 'rev', 'modrevision', 'modifyindex'];
const valueFields = ['value', 'val', 'v'];

/** A value with the number of writes that led to it. Undefined if the log leaves it out. */
interface Versioned {
	readonly value: JsonValue | undefined;
	readonly version: number | undefined;
}

/**
 * Reads the versions of registers, which logs state in two forms: `{value: 5, version: 2}`, and `[2 5]` in Jepsen's tests of
 * etcd. With `isKept`, all values get the form `{value, version}`, for the model `versioned-kv`; otherwise they lose their
 * versions. In both cases `extra` says so.
 *
 * Versions that do not count writes, such as timestamps, are never kept.
 */
export function readVersions(raw: RawEvents, isKept: boolean): void {
	const { columns } = raw;
	const kinds = columns.functions.map(kindOf);
	if (!hasCompoundValue(columns, kinds)) return;
	const events: RegisterEvent[] = [];
	for (let index = 0; index < columns.length; index++) {
		const kind = kinds[columns.functionIds[index] as number];
		if (kind !== undefined)
			events.push({ index, kind, isCall: columns.types[index] === INVOKE, value: columns.value(index) });
	}
	const read = havePairs(events) ? pairOf : fieldsOf;
	if (!events.some(({ value }) => read(value)?.version !== undefined)) return;
	const areCounts = countWrites(columns, events, read);
	const isWanted = isKept && areCounts && events.length === columns.length;
	const what = areCounts ? 'the versions in its values' : 'the versions in its values, which do not count the writes';
	columns.extra = { what, ...(areCounts && { model: 'versioned-kv' }), isKept: isWanted };
	for (const { index, value } of events) {
		if (value === false && columns.types[index] === OK && !isWanted) columns.types[index] = FAIL;
		const versioned = read(value);
		if (versioned !== undefined) columns.setValue(index, isWanted ? asFields(versioned) : (versioned.value ?? null));
		else if (isWanted && (value === null ? isFoundEmpty(raw, index) : typeof value !== 'boolean'))
			columns.setValue(index, { value });
	}
}

/** Whether a read returned nil. */
function isFoundEmpty({ columns, silent }: RawEvents, index: number): boolean {
	const isRead = kindOf(columns.functions[columns.functionIds[index] as number] as string) === 'read';
	return isRead && columns.types[index] === OK && !silent.has(index);
}

interface RegisterEvent {
	readonly index: number;
	readonly kind: 'read' | 'write';
	readonly isCall: boolean;
	readonly value: JsonValue;
}

/** Undefined for a function that is not one of a register. */
function kindOf(f: string): RegisterEvent['kind'] | undefined {
	const name = plain(f);
	return reads.includes(name) ? 'read' : writes.includes(name) ? 'write' : undefined;
}

function plain(name: string): string {
	return name.replace(/[^a-z]/gi, '').toLowerCase();
}

/** Most logs have only numbers and texts, and need no further reading. */
function hasCompoundValue(columns: EventColumns, kinds: readonly (string | undefined)[]): boolean {
	for (let index = 0; index < columns.length; index++) {
		if (columns.ordinal(index) >= 0 || kinds[columns.functionIds[index] as number] === undefined) continue;
		if (typeof columns.value(index) === 'object') return true;
	}
	return false;
}

/** Whether invocations look like `[nil 5]`, and those of reads like `[nil nil]`. */
function havePairs(events: readonly RegisterEvent[]): boolean {
	const calls = events.filter(({ isCall }) => isCall);
	const isNamed = ({ kind, value }: RegisterEvent) => {
		const pair = pairOf(value);
		return (
			pair !== undefined && (value as readonly JsonValue[])[0] === null && (kind === 'write' || pair.value === null)
		);
	};
	return calls.some(({ kind }) => kind === 'read') && calls.every(isNamed);
}

function pairOf(value: JsonValue): Versioned | undefined {
	if (!Array.isArray(value) || value.length !== 2) return undefined;
	const [version, own] = value as unknown as readonly [JsonValue, JsonValue];
	return { value: own, version: typeof version === 'number' ? version : undefined };
}

function fieldsOf(value: JsonValue): Versioned | undefined {
	if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
	const fields = Object.entries(value).map(([name, field]) => [plain(name), field] as const);
	const version = fields.find(([name]) => versionFields.includes(name))?.[1] ?? null;
	const others = fields.filter(([name]) => !versionFields.includes(name));
	const own = others.find(([name]) => valueFields.includes(name)) ?? others[0];
	if (typeof version !== 'number' && version !== null) return undefined;
	return { value: own?.[1], version: version ?? undefined };
}

function asFields({ value, version }: Versioned): JsonValue {
	return { ...(value !== undefined && { value }), ...(version !== undefined && { version }) };
}

/** Whether no version is greater than the number of writes of its key. */
function countWrites(columns: EventColumns, events: readonly RegisterEvent[], read: typeof pairOf): boolean {
	const counts = new Map<string, number>();
	const highest = new Map<string, number>();
	for (const { index, kind, isCall, value } of events) {
		const key = JSON.stringify(columns.key(index));
		if (isCall && kind === 'write') counts.set(key, (counts.get(key) ?? 0) + 1);
		highest.set(key, Math.max(read(value)?.version ?? 0, highest.get(key) ?? 0));
	}
	return [...highest].every(([key, version]) => version <= (counts.get(key) ?? 0));
}

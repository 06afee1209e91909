/** Up to this length a column doubles. Longer columns grow by half, to save memory. */
const doublingMax = 1 << 16;
const lengthMin = 128;
const sharedMin = 1 << 18;

/** Copies the numbers to a longer array and fills the rest with zeros. Lengths are even. */
export function enlarged<Column extends Uint8Array | Uint16Array | Int32Array | Float64Array>(column: Column): Column {
	const { length } = column;
	const next = Math.max(lengthMin, length < doublingMax ? 2 * length : 2 * Math.ceil(length * 0.75));
	const larger = zeros(column.constructor as ColumnType<Column>, next);
	larger.set(column);
	return larger;
}

/**
 * A column of zeros. V8 starts a full garbage collection whenever typed arrays have taken another few dozen megabytes,
 * which takes a second with a long history in the heap. Shared memory does not count, so large columns use it.
 */
export function zeros<Column>(type: ColumnType<Column>, length: number): Column {
	return length < sharedMin ? new type(length) : new type(new SharedArrayBuffer(length * type.BYTES_PER_ELEMENT));
}

interface ColumnType<Column> {
	readonly BYTES_PER_ELEMENT: number;
	new (length: number): Column;
	new (memory: SharedArrayBuffer): Column;
}

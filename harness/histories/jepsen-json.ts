import type { History, OperationReader } from '../model/index.ts';
import { ForeignEvents } from './foreign-events.ts';
import { JepsenEntries } from './jepsen-entry.ts';
import { END } from './text/byte-reader.ts';
import type { ByteSource } from './text/byte-source.ts';
import { JsonReader } from './text/json-reader.ts';

const COMMA = 0x2c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;

/**
 * Reads a Jepsen history in JSON: one array of operations, as elle-cli accepts it, or a sequence of operations.
 */
export function readJepsenJson(source: ByteSource, read?: OperationReader): History {
	const events = new ForeignEvents();
	let entries: JepsenEntries | undefined;
	readJsonItems(source, (reader) => {
		entries ??= new JepsenEntries(reader);
		events.add(entries.read());
	});
	return events.toHistory(read);
}

/** Reads each object of a list, or of a sequence of objects. Throws a `MalformedText` for anything else. */
export function readJsonItems(source: ByteSource, readItem: (reader: JsonReader) => void): void {
	const reader = new JsonReader(source);
	const readObject = () => {
		if (reader.peek() !== OPEN_OBJECT) throw reader.malformed('an operation as a JSON object');
		readItem(reader);
	};
	if (reader.take(OPEN_LIST)) readList(reader, readObject);
	else while (reader.peek() !== END) readObject();
}

function readList(reader: JsonReader, readItem: () => void): void {
	if (!reader.take(CLOSE_LIST)) {
		do readItem();
		while (reader.take(COMMA));
		if (!reader.take(CLOSE_LIST)) throw reader.malformed('a `,` or the `]` of the history');
	}
	if (reader.peek() !== END) throw reader.malformed('nothing after the end of the history');
}

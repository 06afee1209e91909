import type { History, OperationReader } from '../model/index.ts';
import { type ForeignEvent, ForeignEvents } from './foreign-events.ts';
import { JepsenEntries } from './jepsen-entry.ts';
import { END } from './text/byte-reader.ts';
import type { ByteSource } from './text/byte-source.ts';
import { EdnReader } from './text/edn-reader.ts';
import { MalformedText } from './text/malformed-text.ts';

const OPEN_LIST = 0x28;
const CLOSE_LIST = 0x29;
const OPEN_VECTOR = 0x5b;
const CLOSE_VECTOR = 0x5d;
const OPEN_MAP = 0x7b;

/** Newer versions of Jepsen print an operation as a tagged record: `#jepsen.history.Op{…}`. */
const recordTag = /^(jepsen\.history\.Op|knossos\.op\.\w+)$/;

/** A Jepsen or Knossos history in EDN: a sequence of maps, or all of them in one vector or list. */
export function readJepsenEdn(source: ByteSource, read?: OperationReader): History {
	const events = new ForeignEvents();
	for (const event of ednEvents(source)) events.add(event);
	return events.toHistory(read);
}

/** Yields the entries of an EDN history in order. Throws a `MalformedText` for the first invalid one. */
export function* ednEvents(source: ByteSource): Generator<ForeignEvent> {
	const reader = new EdnReader(source);
	const closing = reader.take(OPEN_VECTOR) ? CLOSE_VECTOR : reader.take(OPEN_LIST) ? CLOSE_LIST : END;
	const entries = new JepsenEntries(reader);
	for (;;) {
		const next = reader.peek();
		if (next === closing) break;
		if (next === END) throw reader.malformed(`a ${String.fromCharCode(closing)} at the end of the history`);
		enterEntry(reader);
		yield entries.read();
	}
	if (closing === END) return;
	reader.take(closing);
	if (reader.peek() !== END) throw reader.malformed('nothing after the end of the history');
}

function enterEntry(reader: EdnReader): void {
	const { location } = reader;
	const tag = reader.takeTag();
	if (tag !== undefined && !recordTag.test(tag)) {
		throw new MalformedText(location, 'an operation without a tag, or with the tag #jepsen.history.Op', `#${tag}`);
	}
	if (reader.peek() !== OPEN_MAP) throw reader.malformed('an EDN map with type, process, f and value');
}

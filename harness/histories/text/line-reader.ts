import { END, TextByteReader } from './byte-reader.ts';

const NEWLINE = 0x0a;

/** Reads a text line by line. */
export class LineReader extends TextByteReader {
	/**
	 * Returns the next line without its end; undefined after the last one. Throws a `MalformedText` for invalid
	 * UTF-8, and for an unfinished line, because the missing part is unknown.
	 */
	readLine(): string | undefined {
		if (this.peekByte() === END) return undefined;
		let length = 0;
		for (let byte = this.peekByte(); byte !== NEWLINE && byte !== END; byte = this.byteAt(length)) length++;
		const line = this.takeText(length);
		if (this.peekByte() === END) throw this.malformed('the end of the line');
		this.endLine();
		return line.endsWith('\r') ? line.slice(0, -1) : line;
	}
}

import { MessageReader } from '../../trace/messages.ts';
import type { ChangeData, TraceData } from '../../trace/trace-data.ts';
import { parseRow } from '../../trace/trace-row.ts';

/** Reads a `trace.jsonl.gz`, or its unpacked content, from the user's disk. The file is not uploaded. */
export async function readTraceFile(file: File, change: ChangeData | null): Promise<TraceData> {
	const messages = new MessageReader({ change });
	let end = 0;
	let number = 0;
	for await (const line of linesOf(file)) {
		number++;
		try {
			const row = parseRow(line);
			if (row === undefined) continue;
			end = Math.max(end, row.time);
			messages.read(row);
		} catch (error) {
			throw new Error(`line ${number}: ${(error as Error).message}`, { cause: error });
		}
	}
	const data = messages.data();
	if (data.messages.length === 0) throw new Error('it has no messages');
	return { ...data, parts: [[0, end]] };
}

async function* linesOf(file: File): AsyncGenerator<string> {
	const bytes = file.name.endsWith('.gz') ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
	const reader = bytes.pipeThrough(new TextDecoderStream()).getReader();
	let rest = '';
	for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
		const lines = (rest + chunk.value).split('\n');
		rest = lines.pop() ?? '';
		yield* lines;
	}
	if (rest !== '') yield rest;
}

import type { JsonValue } from '../../../harness/model/index.ts';
import { documentOf, lineOf, type Text } from './corpus.ts';

/** A job as clients submit it. */
export type Specification = Text & {
	readonly job: string;
	readonly kind: string;
	readonly partitions: number;
};

/** A line of the text. */
export interface InputLine {
	readonly number: number;
	readonly document: number;
	readonly text: string;
}

/** The functions of a user's job, for an execution without MapReduce. */
export interface SequentialJob {
	map(line: InputLine, emit: (key: string, value: JsonValue) => void): void;
	reduce(key: string, values: readonly JsonValue[]): JsonValue;
	/** Whether all output files together are sorted, and not only each of them. */
	readonly isOrdered?: boolean;
}

/** MapReduce jobs by name, for a sequential execution. */
export type SequentialJobs = { readonly [kind: string]: SequentialJob };

export type JobOutput = ReadonlyMap<string, JsonValue>;

/** The result of a sequential execution, by key: one loop over the text, without splits or partitions. */
export function executeSequentially({ map, reduce }: SequentialJob, text: Text): JobOutput {
	const values = new Map<string, JsonValue[]>();
	for (let number = 0; number < text.lines; number++) {
		map({ number, document: documentOf(text, number), text: lineOf(text, number) }, (key, value) => {
			const known = values.get(key);
			if (known === undefined) values.set(key, [value]);
			else known.push(value);
		});
	}
	return new Map([...values].map(([key, all]) => [key, reduce(key, all)]));
}

/** Independent implementations of the built-in jobs, so that the checker does not rely on the system's. */
export const builtInJobs: SequentialJobs = {
	'word-count': {
		map: ({ text }, emit) => {
			for (const word of text.split(' ')) emit(word, word);
		},
		reduce: (_, occurrences) => occurrences.length,
	},
	'inverted-index': {
		map: ({ text, document }, emit) => {
			for (const word of new Set(text.split(' '))) emit(word, document);
		},
		reduce: (_, documents) => [...new Set(documents as readonly number[])].sort((a, b) => a - b),
	},
	sort: {
		map: ({ text }, emit) => emit(text, text),
		reduce: (_, equal) => equal.length,
		isOrdered: true,
	},
};

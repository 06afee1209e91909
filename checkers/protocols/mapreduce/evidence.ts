import { type CheckerInput, type JsonValue, type Operation, truncate } from '../../../harness/model/index.ts';
import type { Specification } from './reference.ts';

/** An output file as read by a client. */
export type OutputFile = {
	readonly partition: number;
	readonly attempt: string;
	readonly records: readonly (readonly [key: string, value: JsonValue])[];
};

/** A client's view of a job's output. */
export interface OutputReading {
	readonly job: string;
	readonly isDone: boolean;
	readonly files: readonly OutputFile[];
	/** Index of the operation's `invoke`. */
	readonly operation: number;
	/** Index of its completion. */
	readonly completed: number;
	readonly process: number | string;
}

export interface MapReduceEvidence {
	readonly specifications: ReadonlyMap<string, Specification>;
	/** By job, in the order of their completions. */
	readonly readings: ReadonlyMap<string, readonly OutputReading[]>;
	/** The operations that waited for all jobs, in order. */
	readonly settled: readonly Operation[];
	/** The reads that were refused, because there was no such job. */
	readonly refused: readonly Operation[];
}

/** Collects the jobs and outputs of a history. Throws a `TypeError` if a result has another shape. */
export function gather({ history }: CheckerInput): MapReduceEvidence {
	const specifications = new Map<string, Specification>();
	const readings = new Map<string, OutputReading[]>();
	const settled: Operation[] = [];
	const operations = [...history.operations()].sort((a, b) => a.completed - b.completed);
	for (const operation of operations) {
		if (operation.f === 'settle') settled.push(operation);
		if (operation.f === 'run') {
			const specification = operation.input as Specification;
			specifications.set(specification.job, specification);
		}
		if ((operation.f !== 'run' && operation.f !== 'read') || operation.type !== 'ok') continue;
		const reading = readingOf(operation);
		const known = readings.get(reading.job);
		if (known === undefined) readings.set(reading.job, [reading]);
		else known.push(reading);
	}
	const refused = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'refused');
	return { specifications, readings, settled, refused };
}

function readingOf({ f, output, invoked, completed, process }: Operation): OutputReading {
	const { job, state, files } = (output ?? {}) as { readonly [field: string]: JsonValue | undefined };
	if (typeof job !== 'string' || (state !== 'running' && state !== 'done') || !Array.isArray(files)) {
		throw new TypeError(
			`Expected a \`${f}\` operation to return { job, state, files }, got ${truncate(JSON.stringify(output), 200)}`,
		);
	}
	return {
		job,
		isDone: state === 'done',
		files: files as readonly OutputFile[],
		operation: invoked,
		completed,
		process,
	};
}

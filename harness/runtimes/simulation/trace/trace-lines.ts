import type { JsonValue } from '../../../model/index.ts';
import { cutOffLine } from '../../shared/cut-off-line.ts';
import type { TraceLabel } from './trace-label.ts';

/** A page of a few thousand rows. A single growing list would be copied repeatedly. */
interface Page {
	length: number;
	readonly times: Float64Array;
	readonly labels: TraceLabel[];
	readonly details: JsonValue[];
}

const pageRows = 8192;

/**
 * The events of a run in columns, because a second of simulation has a million rows. They are converted to text when
 * they are read.
 */
export class TraceLines implements Iterable<string> {
	readonly #pages: Page[] = [];
	#page: Page | undefined;
	#dropped = 0;
	/** While it is set, further events are only counted. */
	isCutOff = false;

	push(time: number, label: TraceLabel, detail: JsonValue): void {
		if (this.isCutOff) {
			this.#dropped++;
			return;
		}
		let page = this.#page;
		if (page === undefined || page.length === pageRows) page = this.#turnPage();
		const row = page.length++;
		page.times[row] = time;
		page.labels[row] = label;
		page.details[row] = detail;
	}

	/** The origin of printed times. Earlier events have negative times. */
	startsAt = 0;

	*[Symbol.iterator](): Generator<string> {
		for (const { length, times, labels, details } of this.#pages) {
			for (let i = 0; i < length; i++) {
				yield JSON.stringify(rowOf(times[i]! - this.startsAt, labels[i]!, details[i] as JsonValue));
			}
		}
		if (this.#dropped > 0) yield cutOffLine(this.#dropped);
	}

	#turnPage(): Page {
		const page = { length: 0, times: new Float64Array(pageRows), labels: [], details: [] };
		this.#pages.push(page);
		this.#page = page;
		return page;
	}
}

function rowOf(time: number, { kind, subject, other }: TraceLabel, detail: JsonValue): Record<string, JsonValue> {
	const row = { time, kind };
	switch (kind) {
		case 'send':
			return { ...row, src: subject, dest: other, body: detail };
		case 'deliver':
		case 'drop':
			return { ...row, src: other, dest: subject, body: detail };
		case 'timer':
			return { ...row, node: subject, timer: other };
		case 'append':
		case 'replace':
		case 'remove':
		case 'lost':
			return { ...row, node: subject, file: other, detail };
		case 'link':
			return { ...row, from: subject, to: other, condition: detail };
		default:
			return { ...row, node: subject, ...(detail !== null && { detail }) };
	}
}

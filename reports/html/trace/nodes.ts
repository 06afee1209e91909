import type { JsonValue } from '../../../harness/model/index.ts';
import { truncate } from '../../../harness/model/secrets/mask-text.ts';
import { escapeControl } from '../../text/format-value.ts';
import type { NodeData, NodeSpan } from './trace-data.ts';
import { byName, partOf, type ReportedNodeState, type TraceRow, withNews } from './trace-row.ts';

/** The fields with which systems report their progress. The first one that exists is shown. */
const progressFields = ['commitIndex', 'executed', 'decided', 'applied', 'learned', 'jobs', 'delivered'] as const;
const pointsMax = 240;

/** Follows every node through a run. */
export class NodeReader {
	readonly #nodes = new Map<string, TrackedNode>();

	read(row: TraceRow): void {
		if (row.node === undefined) return;
		let node = this.#nodes.get(row.node);
		if (node === undefined) {
			node = new TrackedNode();
			this.#nodes.set(row.node, node);
		}
		node.read(row);
	}

	data(): readonly NodeData[] {
		return [...this.#nodes].sort(([a], [b]) => byName(a, b)).map(([name, node]) => node.data(escapeControl(name)));
	}
}

type MutableSpan = { -readonly [Field in keyof NodeSpan]: NodeSpan[Field] };

class TrackedNode {
	readonly #spans: MutableSpan[] = [];
	readonly #points: [second: number, value: number][] = [];
	#field: string | undefined;
	#isAsked = false;
	#status: NodeSpan['status'] = 'up';
	#state: ReportedNodeState = {};

	read({ time, kind, detail }: TraceRow): void {
		switch (kind) {
			case 'state':
				this.#tell(time, detail);
				break;
			case 'inspected':
				this.#isAsked = true;
				break;
			case 'start':
				this.#state = {};
				this.#live(time, 'up');
				break;
			case 'resume':
				this.#live(time, 'up');
				break;
			case 'kill':
			case 'end':
				this.#live(time, 'down');
				break;
			case 'pause':
				this.#live(time, 'paused');
				break;
		}
	}

	data(name: string): NodeData {
		const progress =
			this.#field === undefined ? undefined : { field: this.#field, ...columnsOf(thinOut(this.#points)) };
		return {
			name,
			spans: this.#spans,
			...(progress && { progress }),
			...(this.#isAsked && { isAsked: true }),
		};
	}

	#live(time: number, status: NodeSpan['status']): void {
		this.#status = status;
		const { role, reign } = status === 'down' ? { role: '', reign: null } : partOf(this.#state);
		this.#begin({ from: time, to: null, status, role, reign, state: status === 'down' ? '' : describe(this.#state) });
	}

	#tell(time: number, detail: JsonValue | undefined): void {
		this.#state = withNews(this.#state, detail);
		const { role, reign } = partOf(this.#state);
		const last = this.#spans.at(-1);
		if (last === undefined || last.role !== role || last.reign !== reign || last.status !== this.#status) {
			this.#begin({ from: time, to: null, status: this.#status, role, reign, state: describe(this.#state) });
		}
		this.#progress(time);
	}

	#begin(span: MutableSpan): void {
		const last = this.#spans.at(-1);
		if (last?.from === span.from) this.#spans.pop();
		else if (last !== undefined) last.to = span.from;
		this.#spans.push(span);
	}

	#progress(time: number): void {
		const state = this.#state;
		this.#field ??= progressFields.find((field) => typeof state[field] === 'number');
		const value = this.#field === undefined ? undefined : state[this.#field];
		if (typeof value === 'number' && value !== this.#points.at(-1)?.[1]) this.#points.push([time / 1e9, value]);
	}
}

function describe(state: ReportedNodeState): string {
	const words = Object.entries(state).map(([field, value]) => `${field} ${JSON.stringify(value)}`);
	return escapeControl(truncate(words.join(', '), 300));
}

/** Downsamples evenly by index, which preserves the shape of an increasing line. */
function thinOut<T>(points: readonly T[]): readonly T[] {
	if (points.length <= pointsMax) return points;
	return Array.from(
		{ length: pointsMax },
		(_, i) => points[Math.round((i * (points.length - 1)) / (pointsMax - 1))] as T,
	);
}

function columnsOf(points: readonly (readonly [number, number])[]) {
	return {
		seconds: points.map(([second]) => Number(second.toPrecision(6))),
		values: points.map(([, value]) => value),
	};
}

/**
 * An event's action. It is an object, because most events carry data, and a closure would cost three times as much.
 */
export interface Task {
	run(): void;
	/** Whether the event was cancelled, so that the queue may drop it. */
	readonly isOff: boolean;
}

/** A function as a task. */
export class FunctionTask implements Task {
	readonly isOff = false;
	readonly run: () => void;

	constructor(run: () => void) {
		this.run = run;
	}
}

/** 2^24 ns: most messages and syncs arrive within the same span, most timers do not. */
const spanNanos = 16_777_216;

/**
 * Future events in virtual time, ordered by (time, sequence). Events of the same instant run in the order in which
 * they were scheduled; determinism depends on it.
 *
 * A binary heap holds the events of the current time span, and stays small. Later events wait unsorted in the list of
 * their span. Most timers are cancelled there, before they need sorting.
 */
export class EventQueue {
	#times = new Float64Array(1024);
	#sequences = new Float64Array(1024);
	readonly #tasks: Task[] = [];
	#count = 0;
	#nextSequence = 0;
	#span = 0;
	readonly #later = new Map<number, Later>();
	#lastSpan = 0;

	get size(): number {
		let size = this.#count;
		for (const { tasks } of this.#later.values()) size += tasks.length;
		return size;
	}

	/** The time of the next event, in nanoseconds; `Infinity` if there is none. */
	get nextTime(): number {
		if (this.#count === 0) this.#open();
		return this.#count === 0 ? Number.POSITIVE_INFINITY : this.#times[0]!;
	}

	push(time: number, task: Task): void {
		const sequence = this.#nextSequence++;
		const span = Math.floor(time / spanNanos);
		if (span <= this.#span) this.#rise(time, sequence, task);
		else this.#defer(span, time, sequence, task);
	}

	/** Removes and returns the next event's task. */
	pop(): Task | undefined {
		if (this.#count === 0) this.#open();
		if (this.#count === 0) return undefined;
		const first = this.#tasks[0];
		const last = --this.#count;
		const task = this.#tasks.pop()!;
		if (last > 0) this.#sink(this.#times[last]!, this.#sequences[last]!, task);
		return first;
	}

	#defer(span: number, time: number, sequence: number, task: Task): void {
		let later = this.#later.get(span);
		if (later === undefined) {
			later = { times: [], sequences: [], tasks: [] };
			this.#later.set(span, later);
			if (span > this.#lastSpan) this.#lastSpan = span;
		}
		later.times.push(time);
		later.sequences.push(sequence);
		later.tasks.push(task);
	}

	/** Advances to the next span with events. */
	#open(): void {
		while (this.#count === 0 && this.#span < this.#lastSpan) {
			const later = this.#later.get(++this.#span);
			if (later === undefined) continue;
			this.#later.delete(this.#span);
			const { times, sequences, tasks } = later;
			for (let i = 0; i < tasks.length; i++) {
				const task = tasks[i]!;
				if (!task.isOff) this.#rise(times[i]!, sequences[i]!, task);
			}
		}
	}

	#rise(time: number, sequence: number, task: Task): void {
		let hole = this.#count++;
		if (hole === this.#times.length) this.#grow();
		const times = this.#times;
		const sequences = this.#sequences;
		const tasks = this.#tasks;
		tasks.push(task);
		while (hole > 0) {
			const parent = (hole - 1) >> 1;
			const parentTime = times[parent]!;
			// A new event has the largest sequence number, so it stays behind events with the same time.
			if (parentTime <= time) break;
			times[hole] = parentTime;
			sequences[hole] = sequences[parent]!;
			tasks[hole] = tasks[parent]!;
			hole = parent;
		}
		times[hole] = time;
		sequences[hole] = sequence;
		tasks[hole] = task;
	}

	#sink(time: number, sequence: number, task: Task): void {
		const times = this.#times;
		const sequences = this.#sequences;
		const tasks = this.#tasks;
		const size = this.#count;
		let hole = 0;
		for (;;) {
			let child = 2 * hole + 1;
			if (child >= size) break;
			let childTime = times[child]!;
			if (child + 1 < size) {
				const other = times[child + 1]!;
				if (other < childTime || (other === childTime && sequences[child + 1]! < sequences[child]!)) {
					child++;
					childTime = other;
				}
			}
			if (childTime > time || (childTime === time && sequences[child]! > sequence)) break;
			times[hole] = childTime;
			sequences[hole] = sequences[child]!;
			tasks[hole] = tasks[child]!;
			hole = child;
		}
		times[hole] = time;
		sequences[hole] = sequence;
		tasks[hole] = task;
	}

	#grow(): void {
		const times = this.#times;
		const sequences = this.#sequences;
		this.#times = new Float64Array(2 * times.length);
		this.#times.set(times);
		this.#sequences = new Float64Array(2 * times.length);
		this.#sequences.set(sequences);
	}
}

interface Later {
	readonly times: number[];
	readonly sequences: number[];
	readonly tasks: Task[];
}

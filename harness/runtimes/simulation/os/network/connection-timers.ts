import type { TcpConnection } from './connection.ts';

type Connection = Pick<TcpConnection, 'deadline' | 'expire'>;

interface Timer {
	readonly connection: Connection;
	/** Connections that are due together expire in the order of their creation. */
	readonly order: number;
	/** Its place in the queue, or `Infinity` outside it. The deadline may have moved to a later time since. */
	at: number;
}

/** The deadlines of a machine's connections, in milliseconds. A server may have thousands that are closing, so no call visits all. */
export class ConnectionTimers {
	readonly #timers = new WeakMap<Connection, Timer>();
	/** The earliest timer is the last. */
	readonly #queue: Timer[] = [];
	#created = 0;

	add(connection: Connection): void {
		this.#timers.set(connection, { connection, order: this.#created++, at: Number.POSITIVE_INFINITY });
	}

	/** Call it whenever the deadline may have become earlier. */
	update(connection: Connection): void {
		const timer = this.#timers.get(connection)!;
		const { deadline } = connection;
		if (deadline >= timer.at) return;
		if (Number.isFinite(timer.at)) this.#queue.splice(this.#queue.indexOf(timer, this.#positionOf(timer.at)), 1);
		timer.at = deadline;
		this.#queue.splice(this.#positionOf(deadline), 0, timer);
	}

	/** Expires the connections that are due. Returns the next deadline, or `Infinity`. */
	expire(now: number): number {
		const due = this.#queue.splice(this.#positionOf(now)).sort((a, b) => a.order - b.order);
		for (const timer of due) timer.at = Number.POSITIVE_INFINITY;
		for (const { connection } of due) {
			if (connection.deadline <= now) connection.expire(now);
			this.update(connection);
		}
		return this.#nextDeadline();
	}

	#nextDeadline(): number {
		while (this.#queue.length > 0) {
			const timer = this.#queue.at(-1)!;
			if (timer.at === timer.connection.deadline) return timer.at;
			this.#queue.pop();
			timer.at = Number.POSITIVE_INFINITY;
			this.update(timer.connection);
		}
		return Number.POSITIVE_INFINITY;
	}

	/** The index of the first timer that is due at this time. */
	#positionOf(time: number): number {
		let low = 0;
		let high = this.#queue.length;
		while (low < high) {
			const middle = (low + high) >> 1;
			if (this.#queue[middle]!.at > time) low = middle + 1;
			else high = middle;
		}
		return low;
	}
}

import { TcpConnection } from '../../os/network/connection.ts';

/** What `Interests` needs to know of a watched descriptor. */
interface Watching {
	readonly open: { readonly kind: string; readonly references: number; readonly socket?: unknown };
}

export interface EpollEntry<Interest> {
	readonly fd: number;
	interest: Interest;
}

interface Ranked<Interest> extends EpollEntry<Interest> {
	/** An epoll reports descriptors in the order in which they were added, or moved by `rotateTo`. */
	rank: number;
	state: 'awake' | 'asleep' | 'removed';
}

/** The descriptors that an epoll watches. A server has many idle connections: these sleep until something happens to them. */
export class Interests<Interest extends Watching> {
	readonly #all = new Map<number, Ranked<Interest>>();
	readonly #awake: Ranked<Interest>[] = [];
	#added = 0;

	/** The descriptors that may have events, in order. `rest` removes from this list. */
	get awake(): readonly EpollEntry<Interest>[] {
		return this.#awake;
	}

	get(fd: number): Interest | undefined {
		return this.#all.get(fd)?.interest;
	}

	set(fd: number, interest: Interest): void {
		const entry = this.#all.get(fd) ?? { fd, interest, rank: this.#added++, state: 'asleep' };
		entry.interest = interest;
		this.#all.set(fd, entry);
		this.#wake(entry);
	}

	delete(fd: number): void {
		const entry = this.#all.get(fd);
		if (entry === undefined) return;
		this.#all.delete(fd);
		if (entry.state === 'awake') this.#awake.splice(this.#awake.indexOf(entry), 1);
		entry.state = 'removed';
	}

	/**
	 * Puts a descriptor without events to sleep, if only its connection can cause the next one.
	 *
	 * @param index its position in `awake`
	 */
	rest(index: number): void {
		const entry = this.#awake[index]!;
		const { socket, references } = entry.interest.open;
		if (references > 0) {
			if (!(socket instanceof TcpConnection && socket.isIdle)) return;
			socket.onNextChange(() => this.#wake(entry));
		}
		entry.state = 'asleep';
		this.#awake.splice(index, 1);
	}

	/** Moves the awake descriptors before this one to the end. As on Linux, a short `epoll_wait` then reports them in turn. */
	rotateTo(fd: number): void {
		const passed = this.#awake.splice(0, this.#awake.indexOf(this.#all.get(fd)!));
		for (const entry of passed) entry.rank = this.#added++;
		this.#awake.push(...passed);
	}

	#wake(entry: Ranked<Interest>): void {
		if (entry.state !== 'asleep') return;
		entry.state = 'awake';
		const next = this.#awake.findIndex(({ rank }) => rank > entry.rank);
		this.#awake.splice(next === -1 ? this.#awake.length : next, 0, entry);
	}
}

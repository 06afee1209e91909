import { expect, it } from 'vitest';
import { POLLIN, POLLOUT, POLLRDHUP } from '../../../shared/linux-abi/poll.ts';
import type { TcpConnection } from '../../os/network/connection.ts';
import { TwoMachines } from '../../os/network/fixtures/two-machines.ts';
import type { Listener } from '../../os/network/listener.ts';
import type { Thread } from '../process/process.ts';
import { Interests } from './epoll-interests.ts';
import type { EpollOpen, Interest, SocketOpen } from './open-files.ts';
import { eventsOf, hasEvents, unaskedEvents } from './readiness.ts';

const edgeTriggered = 0x80000000;
const wishes = [POLLIN, POLLOUT, POLLIN | POLLOUT, POLLRDHUP, 0];
/** Only a `signalfd` depends on the thread. */
const thread = {} as Thread;

/** One epoll over connections, beside the obvious one that looks at all of them. */
class Watcher {
	readonly epoll = { interests: new Interests<Interest>() } as EpollOpen;
	readonly all = new Map<number, Interest>();
	readonly #world: TwoMachines;
	readonly #listener: Listener;
	readonly #opens: SocketOpen[] = [];

	constructor(world: TwoMachines) {
		this.#world = world;
		this.#listener = world.get('n2').listen({ ip: '::', port: 80 }) as Listener;
		this.#add(world.get('n1').connect({ ip: '10.0.0.2', port: 80 }) as TcpConnection);
	}

	step(): void {
		const world = this.#world;
		const { random } = world;
		const fd = random.integer(Math.max(0, this.#opens.length - 8), this.#opens.length - 1);
		const open = this.#opens[fd]!;
		const socket = open.socket as TcpConnection;
		const often = [
			() => world.pass(random.pick([1, 1, 5, 300, 200_000])),
			() => socket.read(Buffer.alloc(300_000)),
			() => socket.write(Buffer.alloc(random.pick([1, 1, 1, 300_000]))),
			() => this.#watch(fd, open),
		];
		const rarely = [
			() => this.#add(world.get('n1').connect({ ip: '10.0.0.2', port: 80 }) as TcpConnection),
			() => socket.endReading(),
			() => socket.endWriting(),
			() => socket.abort(),
			() => {
				world.isCut = !world.isCut && random.chance(0.3);
			},
			() => {
				this.all.delete(fd);
				this.epoll.interests.delete(fd);
			},
		];
		random.pick(random.chance(0.85) ? often : rarely)();
		if (this.#listener.isReadable) this.#add(this.#listener.accept() as TcpConnection);
	}

	#add(socket: TcpConnection): void {
		const settings = { isDatagram: false, isNonblocking: true, isVersion6: false, options: new Map() };
		const open: SocketOpen = {
			kind: 'socket',
			socket,
			local: socket.local,
			...settings,
			settings: socket.settings,
			binding: undefined,
			isConnecting: false,
			references: 1,
			drained: 0,
			filled: 0,
		};
		this.#watch(this.#opens.push(open) - 1, open);
	}

	#watch(fd: number, open: SocketOpen): void {
		const { random } = this.#world;
		const events = random.pick(wishes) | unaskedEvents | random.pick([0, edgeTriggered]);
		const interest = { open, events, data: Buffer.alloc(0), seenDrained: -1, seenFilled: -1, seenArrivals: -1 };
		this.all.set(fd, interest);
		this.epoll.interests.set(fd, interest);
	}
}

it('an epoll whose idle connections sleep reports the same as one that looks at all', () => {
	let asleep = 0;
	for (let seed = 1; seed <= 100; seed++) {
		const watcher = new Watcher(new TwoMachines({ loss: 0.1, delay: [1, 3] }, seed));
		const { all, epoll } = watcher;
		for (let step = 0; step < 150; step++) {
			watcher.step();
			const expected = [...all].filter(([, interest]) => eventsOf(interest, thread) !== 0).map(([fd]) => fd);
			const { awake } = epoll.interests;
			const reported = awake.filter(({ interest }) => eventsOf(interest, thread) !== 0).map(({ fd }) => fd);
			expect(reported, `seed ${seed}, step ${step}`).toEqual(expected);
			expect(hasEvents(epoll, thread)).toBe(expected.length > 0);
			asleep += all.size - awake.length;
		}
	}
	expect(asleep).toBeGreaterThan(1_000);
});

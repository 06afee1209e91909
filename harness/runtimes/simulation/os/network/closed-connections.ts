import type { TcpConnection } from './connection.ts';
import type { Packet } from './packet.ts';
import type { PortHolder } from './ports.ts';

/** The duration of TIME-WAIT on Linux, in milliseconds. */
const timeWait = 60_000;

interface Closed {
	readonly answer: Packet;
	readonly until: number;
	/** Only the end that closed first keeps its port. */
	readonly holder: PortHolder | undefined;
}

/** The connections that a machine has closed in the last minute (TIME-WAIT). Times are in milliseconds. */
export class ClosedConnections {
	readonly #closed = new Map<string, Closed>();

	add(key: string, { lastAnswer: answer, hasClosedFirst, local, settings }: TcpConnection, now: number): void {
		this.#expire(now);
		this.#closed.delete(key);
		if (answer === undefined) return;
		this.#closed.set(key, { answer, until: now + timeWait, holder: hasClosedFirst ? { local, settings } : undefined });
	}

	/** The last ACK of a connection. The peer retransmits its FIN if that ACK is lost. */
	answerFor(key: string): Packet | undefined {
		return this.#closed.get(key)?.answer;
	}

	holdersOf(port: number, now: number): readonly PortHolder[] {
		this.#expire(now);
		return [...this.#closed.values()].flatMap(({ holder }) => (holder?.local.port === port ? [holder] : []));
	}

	clear(): void {
		this.#closed.clear();
	}

	#expire(now: number): void {
		for (const [key, { until }] of this.#closed) {
			if (until > now) break;
			this.#closed.delete(key);
		}
	}
}

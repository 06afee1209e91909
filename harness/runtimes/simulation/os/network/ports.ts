import { isAnyAddress, type SocketAddress } from './addresses.ts';
import type { SocketSettings } from './settings.ts';

/** A socket that has a port. */
export interface PortHolder {
	readonly local: SocketAddress;
	/** A connected socket receives only from this address. */
	readonly remote?: SocketAddress | undefined;
	readonly settings: SocketSettings;
}

/** The sockets of one kind on a machine, by their ports. */
export class Ports<Holder extends PortHolder> {
	readonly #holders = new Map<number, readonly Holder[]>();

	get all(): readonly Holder[] {
		return [...this.#holders.values()].flat();
	}

	at(port: number): readonly Holder[] {
		return this.#holders.get(port) ?? [];
	}

	add(holder: Holder): void {
		const { port } = holder.local;
		this.#holders.set(port, [...this.at(port), holder]);
	}

	remove(holder: Holder): void {
		const { port } = holder.local;
		const left = this.at(port).filter((other) => other !== holder);
		if (left.length === 0) this.#holders.delete(port);
		else this.#holders.set(port, left);
	}

	/**
	 * The socket that receives traffic for an address: the most specific one, and among those the newest. With `SO_REUSEPORT`, each sender
	 * is mapped to one of them.
	 */
	find({ ip, port }: SocketAddress, from: SocketAddress): Holder | undefined {
		const isFrom = ({ remote = from }: Holder): boolean => remote.ip === from.ip && remote.port === from.port;
		const accepting = this.at(port).filter((holder) => accepts(holder, ip) && isFrom(holder));
		if (accepting.length < 2) return accepting[0];
		const top = Math.max(...accepting.map(specificity));
		const best = accepting.filter((holder) => specificity(holder) === top);
		return best[0]!.settings.reusesPort ? best[from.port % best.length] : best.at(-1);
	}
}

/**
 * Whether a socket cannot bind or listen because of another one (`inet_bind_conflict` in Linux).
 *
 * @param isListening whether the other socket listens. `SO_REUSEADDR` does not help then.
 */
export function conflicts(wanted: PortHolder, other: PortHolder, isListening = false): boolean {
	const own = wanted.settings;
	const others = other.settings;
	if (own === others || wanted.local.port !== other.local.port) return false;
	if (own.reusesPort && others.reusesPort) return false;
	if (own.reusesAddress && others.reusesAddress && !isListening) return false;
	return accepts(wanted, other.local.ip) || accepts(other, wanted.local.ip);
}

function specificity({ local, remote }: PortHolder): number {
	return (remote === undefined ? 0 : 4) + (isAnyAddress(local.ip) ? 0 : 2) + (local.ip === '::' ? 0 : 1);
}

function accepts({ local: { ip }, settings }: PortHolder, target: string): boolean {
	if (ip === target) return true;
	const isVersion6 = target.includes(':');
	return (ip === '0.0.0.0' && !isVersion6) || (ip === '::' && (isVersion6 || !settings.isOnlyVersion6));
}

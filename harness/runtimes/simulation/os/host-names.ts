import type { NodeId } from '../../../model/index.ts';
import { hostsFile } from '../../shared/hosts-file.ts';
import { type HostEntry, parseHosts } from './network/name-server.ts';
import type { NextStarts } from './next-starts.ts';

/** The names that one node knows: from its `/etc/hosts`, or from its name server, as in Docker and Kubernetes. */
export class HostNames {
	readonly #node: NodeId;
	readonly #names: ReadonlyMap<NodeId, readonly string[]>;
	readonly #cluster: NextStarts;

	/** @param names those of each node */
	constructor(node: NodeId, names: ReadonlyMap<NodeId, readonly string[]>, cluster: NextStarts) {
		this.#node = node;
		this.#names = names;
		this.#cluster = cluster;
	}

	/** The text of `/etc/hosts`. */
	get file(): string {
		const isListed = (node: NodeId, name: string): boolean => !this.#isInNameServer(node, name);
		return this.#format(isListed);
	}

	/** The entries of the name server. A resolver may cache them for a second. */
	get entries(): readonly HostEntry[] {
		const isListed = (node: NodeId, name: string): boolean =>
			this.#isInNameServer(node, name) && (this.#cluster.primaries.get(name) ?? node) === node;
		const hosts = parseHosts(this.#format(isListed));
		return hosts.filter(({ ip }) => ip.startsWith('10.')).map((host) => ({ ...host, ttlSeconds: 1 }));
	}

	/** A name that replicas share must resolve to all of them. */
	#isInNameServer(node: NodeId, name: string): boolean {
		if (!this.#cluster.usesNameServer) return false;
		return node !== this.#node || [...this.#names].some(([other, names]) => other !== node && names.includes(name));
	}

	#format(isListed: (node: NodeId, name: string) => boolean): string {
		const listed = [...this.#names].map(
			([node, names]) => [node, names.filter((name) => isListed(node, name))] as const,
		);
		return hostsFile(new Map(listed.filter(([, names]) => names.length > 0)), (node) => this.#cluster.addressOf(node));
	}
}

import type { Usage } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { RunListener } from './listener.ts';

/** Measures the resources of the healed cluster; from the start if there are no faults. */
export class UsageMeter implements RunListener {
	readonly #cluster: Cluster;
	#before: Usage | null;

	constructor(cluster: Cluster, hasFaults: boolean) {
		this.#cluster = cluster;
		this.#before = hasFaults ? null : cluster.usage();
	}

	onHealed(): void {
		this.#before = this.#cluster.usage();
	}

	sinceHealing(): Usage | undefined {
		const now = this.#cluster.usage();
		if (now === null || this.#before === null) return undefined;
		return { messages: now.messages - this.#before.messages, syncs: now.syncs - this.#before.syncs };
	}
}

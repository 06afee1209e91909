import type { Anomaly } from '../../harness/model/index.ts';

/** The number of listed anomalies of each type. */
const listedMax = 10;

/** Anomalies by type. A broken system can have millions of them, so the first of each type are listed, and all are counted. */
export class AnomalyCollector {
	readonly #byType = new Map<string, { count: number; readonly listed: Anomaly[] }>();
	readonly #omitted: (() => Anomaly)[] = [];

	static of(anomalies: readonly Anomaly[]): AnomalyCollector {
		const collector = new AnomalyCollector();
		for (const anomaly of anomalies) collector.add(anomaly.type, () => anomaly);
		return collector;
	}

	/** @param describe makes the anomaly. If it is not listed, the call comes after the check, or never */
	add(type: string, describe: () => Omit<Anomaly, 'type'>): void {
		let found = this.#byType.get(type);
		if (found === undefined) {
			found = { count: 0, listed: [] };
			this.#byType.set(type, found);
		}
		found.count++;
		if (found.listed.length < listedMax) found.listed.push({ type, ...describe() });
		else this.#omitted.push(() => ({ type, ...describe() }));
	}

	/** Adds an anomaly for each item, all of one type. */
	addEach<Item>(items: readonly Item[], describe: (item: Item) => Anomaly): void {
		if (items.length === 0) return;
		const { type } = describe(items[0] as Item);
		for (const item of items) this.add(type, () => describe(item));
	}

	/** The listed anomalies. */
	get anomalies(): readonly Anomaly[] {
		return [...this.#byType.values()].flatMap(({ listed }) => listed);
	}

	/** Makes the anomalies that are not listed. */
	omitted(): readonly Anomaly[] {
		return this.#omitted.map((describe) => describe());
	}

	/** The number of anomalies of each type. */
	get counts(): { readonly [type: string]: number } {
		return Object.fromEntries([...this.#byType].map(([type, { count }]) => [type, count]));
	}

	/** The number of anomalies. */
	get count(): number {
		return [...this.#byType.values()].reduce((total, { count }) => total + count, 0);
	}
}

import { createHash } from 'node:crypto';
import {
	type CampaignRun,
	describePlace,
	describeSystem,
	isAimed,
	type Registry,
	type SystemChoice,
} from '../../model/index.ts';
import type { FindingTest } from '../shrink/repro/finding-record.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { shapeOf } from './shape.ts';

/** What makes two failures the same finding. Runs of different seeds, times, keys and nodes may have the same identity. */
export interface Identity {
	readonly system: string;
	readonly server?: SystemChoice['server'];
	readonly mutant: string | null;
	readonly checker: string;
	/** The most precise type of the anomaly. */
	readonly type: string;
	readonly shape: readonly string[];
}

/** `raft-stale-read-3fa2b1c0`: readable, and the same on every host. */
export function idOf({ system, server, mutant, checker, type, shape }: Identity): string {
	const hash = createHash('sha256')
		.update(JSON.stringify([describeSystem({ system, server }), mutant, checker, type, shape]))
		.digest('hex');
	const words = `${system.split(/[\s/]+/).at(-1)}-${type}`.replaceAll(/[^\w-]+/g, '-').replaceAll(/^-+|-+$/g, '');
	return `${words.toLowerCase()}-${hash.slice(0, 8)}`;
}

/** The identity of a shrunk failure. */
export async function identify(
	shrunk: Shrunk,
	test: FindingTest & Pick<CampaignRun, 'fault'>,
	registry: Registry,
): Promise<Failure> {
	const { system, server, mutant } = shrunk.repro.options;
	const { checker } = shrunk.kind;
	const { fault } = test;
	// The search for the earliest place has already made such a failure independent of its seed.
	if (fault !== undefined && shrunk.repro.options.scenario.faults.some((one) => isAimed(one.fault)))
		return {
			system,
			server,
			mutant,
			checker,
			type: shrunk.kind.type,
			shape: [describePlace(fault.at)],
			isFullyShrunk: true,
		};
	const { type, shape } = await shapeOf(shrunk.run, shrunk.kind, test, registry);
	return { system, server, mutant, checker, type, shape, isFullyShrunk: shrunk.extent === 'fully' };
}

export interface Failure extends Identity {
	readonly isFullyShrunk: boolean;
}

/**
 * Returns the effective identity of each failure of a campaign. A run that was not fully shrunk has no reliable shape. It is
 * attributed to a known finding of its kind, or else to another failure of its kind, preferably a fully shrunk one.
 */
export function reliableIdentities(failures: readonly Failure[], known: readonly Identity[]): readonly Identity[] {
	const candidates = [...known, ...failures.filter(({ isFullyShrunk }) => isFullyShrunk), ...failures];
	return failures.map((failure) => {
		if (failure.isFullyShrunk || known.some((one) => idOf(one) === idOf(failure))) return failure;
		return candidates.find((one) => idOf({ ...one, shape: [] }) === idOf({ ...failure, shape: [] })) ?? failure;
	});
}

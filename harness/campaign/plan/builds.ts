import {
	type BuildChanges,
	changesBetween,
	describeChanges,
	presentBuild,
} from '../../controller/store/identity/changes.ts';
import { hasHashes, identifyProgram, type ProgramChoice } from '../../controller/store/identity/program-identity.ts';
import { type CampaignHeader, describeSystem, type PlannedRun, type Registry, systemOf } from '../../model/index.ts';
import type { CampaignMatrix } from './plan.ts';

/** The build of each program of a campaign, by `programKey`. Built-in systems have none. */
export type Builds = NonNullable<CampaignHeader['builds']>;

/** Identifies the program of a run within its campaign. */
export function programKey(choice: Pick<ProgramChoice, 'system' | 'server' | 'mutant' | 'runtime'>): string {
	return [describeSystem(choice), choice.mutant ?? 'correct', choice.runtime].join(' · ');
}

/** @param only the runs of a campaign that has no matrices */
export async function identifyBuilds(
	matrices: readonly CampaignMatrix[],
	only: readonly PlannedRun[] | null,
	registry: Registry,
): Promise<Builds> {
	const choices = only === null ? matrices.flatMap((matrix) => choicesOf(matrix, registry)) : only.map(choiceOf);
	const builds: Record<string, Builds[string]> = {};
	for (const [key, choice] of new Map(choices.map((one) => [programKey(one), one]))) {
		const build = await identifyProgram(choice, registry);
		if (hasHashes(build)) builds[key] = build;
	}
	return builds;
}

function choiceOf({ options }: PlannedRun): ProgramChoice {
	return options;
}

function choicesOf({ systems, mutants, runtimes, common }: CampaignMatrix, registry: Registry): ProgramChoice[] {
	const { server, image, compose } = common;
	return systems.flatMap((system) => {
		const known = systemOf(registry, { system, server }).mutants.map(({ name }) => name);
		const own = mutants.filter((mutant) => mutant === null || known.includes(mutant));
		return runtimes.flatMap((runtime) =>
			own.map((mutant) => ({
				system,
				mutant,
				runtime,
				...(server && { server }),
				...(image && { image }),
				...(compose && { compose }),
			})),
		);
	});
}

/** The changes of each program that has changed, by `programKey`. */
export function changedBuilds(before: Builds, now: Builds): ReadonlyMap<string, BuildChanges> {
	const keys = new Set([...Object.keys(before), ...Object.keys(now)]);
	const changes = [...keys].map((key) => [key, changesBetween(before[key] ?? noBuild, now[key] ?? noBuild)] as const);
	return new Map(changes.filter(([, changed]) => describeChanges(changed) !== undefined));
}

export const noBuild: Builds[string] = { program: {}, definition: {} };

/**
 * Adds the current state of the host files that earlier runs used.
 *
 * @param now builds without such files
 */
export async function currentBuilds(before: Builds, now: Builds): Promise<Builds> {
	const builds: Record<string, Builds[string]> = { ...now };
	for (const [program, build] of Object.entries(before)) {
		const present = await presentBuild(build, now[program] ?? noBuild);
		if (hasHashes(present)) builds[program] = present;
	}
	return builds;
}

/** The changes of all programs together. */
export function joinChanges(changes: Iterable<BuildChanges>): BuildChanges {
	const all = [...changes];
	const together = (part: keyof Omit<BuildChanges, 'moved'>): readonly string[] => [
		...new Set(all.flatMap((changes) => changes[part] ?? [])),
	];
	return {
		program: together('program'),
		definition: together('definition'),
		computer: together('computer'),
		missing: together('missing'),
		moved: [...new Map(all.flatMap(({ moved = [] }) => moved).map((move) => [move.from, move])).values()],
	};
}

/** What has changed since a campaign began, as text. */
export async function changesDuring(
	{ builds = {}, only }: CampaignHeader,
	matrices: readonly CampaignMatrix[],
	registry: Registry,
): Promise<string | undefined> {
	const now = await currentBuilds(builds, await identifyBuilds(matrices, only, registry));
	return describeChanges(joinChanges(changedBuilds(builds, now).values()));
}

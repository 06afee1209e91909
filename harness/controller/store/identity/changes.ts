import { basename, isAbsolute } from 'node:path';
import type { Hashes, ProgramIdentity, Registry } from '../../../model/index.ts';
import { countOf, listOf } from '../../../model/support/words.ts';
import { changedNames } from '../../../runtimes/shared/host/hashes.ts';
import { flatten, isSameContent, presentFiles } from './host-files.ts';
import { processorChange } from './processor-change.ts';
import { identifyProgram, type ProgramChoice } from './program-identity.ts';
import { relocated } from './relocate.ts';

/** The names of files and images that differ between two builds. */
export interface BuildChanges {
	/** Changed files and images of the node program. */
	readonly program: readonly string[];
	/** Changed files of the system's definition. */
	readonly definition: readonly string[];
	/** Other changed host files that the programs used. */
	readonly computer?: readonly string[];
	/** The files in `computer` that no longer exist. */
	readonly missing?: readonly string[];
	/** The files in `computer` that are Python modules with the same content, and have lost or gained their bytecode. */
	readonly recompiled?: readonly string[];
	/** Programs that are now found in a different folder. */
	readonly moved?: readonly Move[];
	/** How the CPU differs, if the run depends on it. */
	readonly processor?: string;
}

interface Move {
	readonly from: string;
	readonly to: string;
}

export function changesBetween(recorded: ProgramIdentity, now: ProgramIdentity): BuildChanges {
	const before = relocated(recorded, now);
	const files = flatten(before.computer);
	const present = flatten(now.computer);
	// Used files are known only after a run, so a newly listed file is not a change.
	const computer = Object.keys(files).filter((name) => files[name] !== present[name]);
	const recompiled = computer.filter((name) => isSameContent(files[name]!, present[name]));
	const moved = movesBetween(before.program, now.program);
	return {
		program: changedNames(before.program, now.program),
		definition: changedNames(before.definition, now.definition),
		...(computer.length > 0 && { computer, missing: computer.filter((name) => !(name in present)) }),
		...(recompiled.length > 0 && { recompiled }),
		...(moved.length > 0 && { moved }),
	};
}

/** Programs that PATH now resolves to a different folder. */
function movesBetween(before: Hashes, now: Hashes): readonly Move[] {
	const left = without(before, now);
	const come = without(now, before);
	return left.flatMap((from) => {
		const to = come.find((name) => basename(name) === basename(from));
		// Within a project, files of the same name are often different ones.
		const isInstalled = to !== undefined && (isAbsolute(from) || isAbsolute(to));
		return isInstalled ? [{ from, to }] : [];
	});
}

function without(some: Hashes, others: Hashes): readonly string[] {
	return Object.keys(some).filter((name) => !(name in others));
}

/** Compares a recorded build with the program as it is now. Records of built-in systems have no build. */
export async function changesSince(
	recorded: ProgramIdentity | undefined,
	choice: ProgramChoice,
	registry: Registry,
): Promise<BuildChanges> {
	if (recorded === undefined) return { program: [], definition: [] };
	const changes = changesBetween(recorded, await presentBuild(recorded, await identifyProgram(choice, registry)));
	const processor = processorChange(recorded.processor);
	return { ...changes, ...(processor !== undefined && { processor }) };
}

/**
 * Adds the host files that an earlier run used to a build, with their current hashes.
 *
 * @param now a build without such files
 */
export async function presentBuild(before: ProgramIdentity, now: ProgramIdentity): Promise<ProgramIdentity> {
	const { computer } = relocated(before, now);
	return computer === undefined ? now : { ...now, computer: await presentFiles(computer) };
}

const namedMax = 3;

/**
 * `node.wasm has changed`, `a.py, b.py, c.py and 2 more have changed`, `/usr/lib/libssl.so.3 is missing`; undefined if nothing
 * has.
 */
export function describeChanges({
	program,
	definition,
	computer = [],
	missing = [],
	recompiled = [],
	moved = [],
	processor,
}: BuildChanges): string | undefined {
	const names = new Set([...program, ...definition, ...computer]);
	for (const name of [...missing, ...recompiled, ...moved.flatMap(({ from, to }) => [from, to])]) names.delete(name);
	const parts = [
		...moved.map(({ from, to }) => `\`${basename(from)}\` is ${to} instead of ${from}`),
		...sentence([...names], 'has changed', 'have changed'),
		...sentence(missing, 'is missing', 'are missing'),
		...(recompiled.length === 0 ? [] : [describeRecompiled(recompiled)]),
		...(processor === undefined ? [] : [processor]),
	];
	return parts.length === 0 ? undefined : listOf(parts);
}

function describeRecompiled(modules: readonly string[]): string {
	const advice = 'the bytecode stays valid in a copy that keeps the times of files, as `cp -a` does';
	return `the bytecode of ${countOf(modules.length, 'Python module')} has changed (${advice})`;
}

function sentence(names: readonly string[], one: string, several: string): readonly string[] {
	if (names.length === 0) return [];
	const hidden = names.length - namedMax;
	const shown = hidden > 1 ? [...names.slice(0, namedMax), `${hidden} more`] : names;
	return [`${listOf(shown)} ${names.length === 1 ? one : several}`];
}

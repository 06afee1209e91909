/** The result of an earlier search. A new search continues from it, and never replaces it by a larger one. */
import type { RunEnvironment } from '../../../controller/run-test.ts';
import { changesBetween } from '../../../controller/store/identity/changes.ts';
import { type Signature, UsageError } from '../../../model/index.ts';
import { isFile } from '../../../runtimes/shared/host/status-of.ts';
import { eventCountOf } from '../trials/candidate.ts';
import { type Repro, readRepro } from './repro.ts';

/** Undefined unless the file is a repro of this failure, by this version of Faultline. */
export function earlierRepro(
	file: string | undefined,
	{ checker, type, behavior }: Pick<Signature, 'checker' | 'type' | 'behavior'>,
	{ versions }: Pick<RunEnvironment, 'versions'>,
): Repro | undefined {
	if (file === undefined || !isFile(file)) return undefined;
	try {
		const repro = readRepro(file, versions.faultline);
		const { found } = repro;
		return found.checker === checker && found.type === type && found.behavior === behavior ? repro : undefined;
	} catch (error) {
		if (error instanceof UsageError) return undefined;
		throw error;
	}
}

/** Whether a repro of the same test and build has fewer operations and faults than another. */
export function isSmallerRepro(one: Repro, other: Repro): boolean {
	if (!isSameTest(one, other) || eventCountOf(one.options) >= eventCountOf(other.options)) return false;
	if (one.build === undefined || other.build === undefined) return one.build === other.build;
	// A smaller run may use other files of the host.
	const { program, definition } = changesBetween(one.build, other.build);
	return program.length === 0 && definition.length === 0;
}

function isSameTest({ options: one }: Repro, { options: other }: Repro): boolean {
	return one.system === other.system && one.workload === other.workload && one.mutant === other.mutant;
}

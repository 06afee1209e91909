import type { NodeId } from '../../model/index.ts';
import { listOf } from '../../model/support/words.ts';
import type { Waited } from '../drive/eventually.ts';
import type { MembershipChanges } from '../drive/faults/membership-changes.ts';
import { eventually, type RecoveringRun } from './recovering-run.ts';

export interface MemberFacts {
	/** The nodes that the system had not added again when the operations ended. */
	readonly awaited: readonly NodeId[];
	readonly waited: Waited;
}

/** Waits until every removed node is a member again. Returns undefined if none is missing, or at the `WorkLimit`. */
export async function awaitMembers(run: RecoveringRun, changes: MembershipChanges): Promise<MemberFacts | undefined> {
	const awaited = changes.missing;
	if (awaited.length === 0) return undefined;
	const look = async (): Promise<number> => changes.missing.length;
	const waited = await eventually(run, { what: `${listOf(awaited)} to be added again`, look });
	return run.workLimit.error === undefined ? { awaited, waited } : undefined;
}

import type { NodeContext, NodeProgram } from '../../../harness/model/index.ts';
import { coordinatorOf } from '../transactions/placement.ts';
import { Coordinator } from './coordinator.ts';
import { defaultOptions, type ThreePhaseOptions } from './options.ts';
import { Participant } from './participant.ts';

/**
 * # Three-phase commit
 *
 * Two-phase commit blocks if the coordinator fails while others are in doubt: a failed node may have committed or
 * aborted, and the remaining ones cannot know. Skeen adds a phase in between: no participant commits before all know
 * that every vote was Yes. Then
 *
 * - if a remaining participant is *uncertain* (it voted Yes and heard nothing since), none can have committed;
 * - if one is *committable* (it knows that every vote was Yes), none can have aborted.
 *
 * So the remaining participants can decide without the failed ones. The protocol does not block as long as one
 * remains.
 *
 * The price is another round trip and an assumption: **a node that does not answer in time has failed.** Messages
 * must always arrive in time. In a network partition, each side declares the other dead: one side has a committable
 * participant and commits; the other is uncertain and aborts. This violates atomicity (AC1). It is not a bug of this
 * program: no protocol can avoid blocking if partitions are possible (section 7.3). This is why the protocol is
 * rarely used, and why it is here: `partition.sim.slow.test.ts` shows both cases.
 *
 * `coordinator.ts` and `participant.ts` extend two-phase commit.
 *
 * After Skeen, *Nonblocking Commit Protocols*, 1981, and Bernstein, Hadzilacos and Goodman, *Concurrency Control and
 * Recovery in Database Systems*, 1987, sections 7.5 (for failures of sites only) and 7.3. Section numbers refer to
 * this book.
 */
export function createNode(context: NodeContext, options: ThreePhaseOptions = defaultOptions): NodeProgram {
	const isCoordinator = coordinatorOf([context.id, ...context.peers]) === context.id;
	return isCoordinator ? new Coordinator(context, options) : new Participant(context, options);
}

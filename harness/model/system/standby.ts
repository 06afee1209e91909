/** A database with a standby behind one name, as managed services offer it. */

import type { Address } from '../client/address.ts';
import type { NodeId } from '../node/message.ts';
import { type Action, type ActionContext, type Actions, actionsOfRole } from './actions.ts';
import type { Program, ServerProgram } from './program.ts';

/** `synchronous`: a failover loses no acknowledged write. `asynchronous`: it loses the latest ones. */
export type Replication = 'synchronous' | 'asynchronous';

/** The two servers during a failover. */
export interface FailoverPair {
	readonly old: Address;
	readonly next: Address;
	readonly signal: AbortSignal;
}

/**
 * How a built-in server fails over. Each step is repeated until it resolves, and its effect must survive a crash. So a failover also
 * ends correctly if faults hit the pair.
 */
export interface StandbySupport {
	/** The program of both nodes. The first is the initial primary. */
	readonly program: ServerProgram;
	/** Makes the old primary refuse writes. */
	fence(pair: FailoverPair): Promise<void>;
	/** Makes the standby a primary. Rejects if it must catch up first, and has not. */
	promote(pair: FailoverPair, mustCatchUp: boolean): Promise<void>;
	/** Makes the old primary a standby, unless `fence` has. */
	follow?(pair: FailoverPair): Promise<void>;
}

interface StandbyServer {
	readonly name: string;
	readonly actions?: Actions;
	readonly standbySupport?: StandbySupport;
}

/** Times in milliseconds. The name moves late, as a DNS record does, so clients that reconnect at once reach the old primary. */
const attemptMs = 3_000;
const retryMs = 200;
const lagMs = 200;
const nameDelayMs = 1_000;
const limitMs = 3_600_000;

/** The initial primary of each role with a standby, by the name of the role. */
export function primariesOf(program: Program): Map<string, NodeId> {
	const roles = program.kind === 'roles' ? program.roles.filter(({ standby }) => standby !== undefined) : [];
	return new Map(roles.map(({ name, nodes }) => [name!, nodes[0]!]));
}

/** The actions of a role with a standby: its `failover`, and those of a single server, which run on the current primary. */
export function actionsWithStandby(role: string, server: StandbyServer, kind: Replication): Actions {
	const ofOneNode = Object.entries(actionsOfRole(role, server, 1));
	const onPrimary = ofOneNode.map(([name, { nodeCountMax: _, ...action }]): [string, Action] => [
		name,
		{
			...action,
			run({ primaries, ...context }) {
				const node = primaries.get(role)!;
				return action.run({ ...context, primaries, node, nodes: [node] });
			},
		},
	]);
	const run = (context: ActionContext) => failOver(role, server.standbySupport!, kind, context);
	return {
		...Object.fromEntries(onPrimary),
		[`${role}-failover`]: { role, timeoutMs: limitMs, interruptsService: true, run },
	};
}

/** The roles of each run that have no standby now. After an asynchronous failover, the old primary has writes that the new one lacks. */
const withoutStandby = new WeakMap<ActionContext['primaries'], Set<string>>();

async function failOver(role: string, steps: StandbySupport, kind: Replication, context: ActionContext): Promise<void> {
	const { primaries, nodes, address, sleep } = context;
	const busy = withoutStandby.get(primaries) ?? new Set();
	if (busy.has(role)) throw new Error('the role has no standby that could take over');
	withoutStandby.set(primaries, busy.add(role));
	const next = nodes.find((node) => node !== primaries.get(role))!;
	const servers = { old: address(role), next: address(next) };
	const repeat = async (step: (pair: FailoverPair) => Promise<void> | undefined): Promise<void> => {
		while (!(await succeeds((signal) => step({ ...servers, signal }), context))) await sleep(retryMs);
	};
	if (kind === 'synchronous') await repeat(steps.fence);
	await repeat((pair) => steps.promote(pair, kind === 'synchronous'));
	if (kind === 'asynchronous') await sleep(lagMs).then(() => repeat(steps.fence));
	await repeat((pair) => steps.follow?.(pair));
	await sleep(nameDelayMs);
	primaries.set(role, next);
	if (kind === 'synchronous') busy.delete(role);
}

/** A server that has lost its power never answers. */
async function succeeds(
	step: (signal: AbortSignal) => Promise<void> | undefined,
	{ sleep }: ActionContext,
): Promise<boolean> {
	const attempt = new AbortController();
	const ended = (async () => step(attempt.signal))().then(
		() => true,
		() => false,
	);
	return Promise.race([ended, sleep(attemptMs).then(() => false)]).finally(() => attempt.abort());
}

/**
 * `--heal quorum`. When the faults end, a minority goes down, and stays down until the others have served or the deadline is over.
 * Healing everything at once would hide a state from which only the missing nodes can free the system.
 */
import { once, sequence } from '../../generator/index.ts';
import { exhausted, pending, rewrap, updateInner } from '../../generator/next.ts';
import { type Generator, minorityOf, type Nemesis, replicaGroupsOf } from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { ClientEvent } from './pace/progress.ts';

export const minorityName = 'minority';
/** The longest rest between two operations, in nanoseconds. */
const restMax = 1e9;

/** Stops the largest possible minority of each role, a different one for each seed. */
export function minority({ program, nodes }: PreparedTest): Nemesis {
	return {
		name: minorityName,
		description: 'stops the largest possible minority, while the others must make progress',
		kinds: ['crash'],
		choose({ nodes: targets, random }) {
			const stopped = replicaGroupsOf(program, nodes)
				.flatMap((group) => random.shuffle(group).slice(0, minorityOf(group.length)))
				.filter((node) => targets.includes(node));
			return stopped.length === 0 ? undefined : { kind: 'crash', nodes: stopped, leavesQuorum: true };
		},
	};
}

/** Keeps the minority down for the recovery time, and then for as long as `look` asks for. Times are in nanoseconds. */
export class QuorumWait {
	readonly #recovery: number;
	/** Set during the wait. */
	#since: number | undefined;
	#looksAt = 0;
	#invokedAt = 0;
	#look = (_now: number): number | undefined => undefined;

	constructor(recoveryMs: number) {
		this.#recovery = Math.round(recoveryMs * 1e6);
	}

	/** Call it before the run. `look` returns the pause before its next call, or undefined to end the wait. */
	lookWith(look: (now: number) => number | undefined): void {
		this.#look = look;
	}

	onEvent({ type, time }: ClientEvent): void {
		if (type === 'invoke') this.#invokedAt = time;
	}

	onHealed(): void {
		this.#since = undefined;
	}

	/** The operations of the nemesis process before the last healing. */
	faults(): Generator {
		const wait: Generator = {
			next: ({ time, freeProcesses }) =>
				freeProcesses.includes('nemesis') && this.#isOver(time) ? exhausted : pending(wait, time + restMax),
			update: () => wait,
		};
		return sequence([
			once({ f: 'inject', value: minorityName }),
			once({ f: 'heal-others', value: minorityName }),
			wait,
		]);
	}

	/** Makes the clients back off during the wait. */
	operations(generator: Generator): Generator {
		const wrap = (rest: Generator): Generator => this.operations(rest);
		const self: Generator = {
			next: (context) => {
				const rest = Math.min(restMax, (this.#invokedAt - (this.#since ?? this.#invokedAt)) / 16);
				const until = Math.ceil(this.#invokedAt + rest);
				return until > context.time ? pending(self, until) : rewrap(generator.next(context), wrap);
			},
			update: (context, event) => updateInner(self, generator, wrap, context, event),
		};
		return self;
	}

	#isOver(now: number): boolean {
		this.#since ??= now;
		if (now < Math.max(this.#since + this.#recovery, this.#looksAt)) return false;
		const pause = this.#look(now);
		this.#looksAt = now + (pause ?? 0);
		return pause === undefined;
	}
}

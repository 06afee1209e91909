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
const pollNanos = 1e9;

/** See `QuorumWatch`. */
interface Watch {
	look(now: number): number | undefined;
	restMax(now: number): number;
}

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

/** Keeps the minority down for the recovery time, and then for as long as the watch asks for. Times are in nanoseconds. */
export class QuorumWait {
	readonly #recovery: number;
	/** Set during the wait. */
	#since: number | undefined;
	#looksAt = 0;
	#invokedAt = 0;
	#watch: Watch | undefined;

	constructor(recoveryMs: number) {
		this.#recovery = Math.round(recoveryMs * 1e6);
	}

	/** Call it before the run. */
	follow(watch: Watch): void {
		this.#watch = watch;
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
				freeProcesses.includes('nemesis') && this.#isOver(time) ? exhausted : pending(wait, time + pollNanos),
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
				const restMax = this.#watch?.restMax(context.time) ?? 0;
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
		const pause = this.#watch?.look(now);
		this.#looksAt = now + (pause ?? 0);
		return pause === undefined;
	}
}

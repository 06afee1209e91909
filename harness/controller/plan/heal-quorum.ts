/**
 * `--heal quorum`. When the faults end, a minority goes down, and stays down until the others have served or the deadline is over.
 * Healing everything at once would hide a state from which only the missing nodes can free the system.
 */
import { once, sequence } from '../../generator/index.ts';
import { exhausted, pending, rewrap, updateInner } from '../../generator/next.ts';
import { type Generator, isAnswer, minorityOf, type Nemesis, outcomeOf, replicaGroupsOf } from '../../model/index.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import type { ClientEvent } from './pace/progress.ts';

const name = 'minority';
/** The wait goes on beyond the deadline by this share, because only an operation that begins after the deadline can miss it. */
const overtimeShare = 1 / 10;
/** The longest rest between two operations, in nanoseconds. */
const restMax = 1e9;

/** Stops the largest possible minority of each role, a different one for each seed. */
export function minority({ program, nodes }: PreparedTest): Nemesis {
	return {
		name,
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

/** Waits until the quorum has answered each kind of operation that has ever succeeded. Times are in nanoseconds. */
export class QuorumWait {
	readonly #test: PreparedTest;
	readonly #worked = new Set<string>();
	/** The functions that the quorum was asked for, and whether it has answered them. */
	readonly #asked = new Map<string, boolean>();
	readonly #askers = new Set<number>();
	/** Set during the wait. */
	#period: { readonly from: number; readonly until: number } | undefined;
	#invokedAt = 0;
	#deadlineMs = (): number => 0;

	constructor(test: PreparedTest) {
		this.#test = test;
	}

	/** Call it before the run. The deadline depends on its faults. */
	useDeadline(deadlineMs: () => number): void {
		this.#deadlineMs = deadlineMs;
	}

	onEvent(event: ClientEvent): void {
		const { type, process, f, time } = event;
		if (type === 'ok') this.#worked.add(f);
		if (this.#period === undefined) return;
		if (type === 'invoke') {
			this.#invokedAt = time;
			this.#askers.add(process);
			if (this.#worked.has(f) && !this.#asked.has(f)) this.#asked.set(f, false);
		} else if (this.#askers.has(process) && isAnswer(outcomeOf(event, this.#test.workload))) this.#asked.set(f, true);
	}

	onHealed(): void {
		this.#period = undefined;
	}

	/** The operations of the nemesis process before the last healing. */
	faults(): Generator {
		const wait: Generator = {
			next: ({ time, freeProcesses }) =>
				freeProcesses.includes('nemesis') && this.#isOver(time) ? exhausted : pending(wait, time + restMax),
			update: () => wait,
		};
		return sequence([once({ f: 'inject', value: name }), once({ f: 'heal-others', value: name }), wait]);
	}

	/** Makes the clients back off during the wait. */
	operations(generator: Generator): Generator {
		const wrap = (rest: Generator): Generator => this.operations(rest);
		const self: Generator = {
			next: (context) => {
				const rest = Math.min(restMax, (this.#invokedAt - (this.#period?.from ?? this.#invokedAt)) / 16);
				const until = Math.ceil(this.#invokedAt + rest);
				return until > context.time ? pending(self, until) : rewrap(generator.next(context), wrap);
			},
			update: (context, event) => updateInner(self, generator, wrap, context, event),
		};
		return self;
	}

	#isOver(now: number): boolean {
		const test = this.#test;
		const recovery = test.options.recoveryMs * 1e6;
		if (this.#period === undefined) {
			const deadline = 1e6 * (test.recoveryLimitMs ?? this.#deadlineMs());
			this.#period = { from: now, until: now + deadline + Math.max(recovery, overtimeShare * deadline) };
		}
		const { from, until } = this.#period;
		return now >= until || (now >= from + recovery && [...this.#asked.values()].every(Boolean));
	}
}

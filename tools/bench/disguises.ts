/** Changes of a test that must not turn a broken program valid, or a correct one invalid. */
import fc from 'fast-check';
import type { CreateClient, System, Workload } from '../../harness/model/index.ts';

export interface Disguise {
	/** Other names for `add` and `read`. The operations of an API are named by HTTP, and stay. */
	readonly names: readonly [add: string, read: string];
	/** Replaces the text of every error. */
	readonly error: string;
	readonly pace: 'clock' | 'progress';
	/** The factor for the timers of an outage. The longest, 30 s, then reaches half of the deadline. */
	readonly stretch: number;
}

const names = fc.constantFrom('insert', 'cas', 'acquire', 'get', 'write', 'dequeue', 'x');
const errors = fc.constantFrom(
	'no leader',
	'HTTP 401',
	'status 500',
	'status 409',
	'not found',
	'ECONNREFUSED',
	'timed out',
	'',
);

export const disguises: fc.Arbitrary<Disguise> = fc.record({
	names: fc.tuple(names, names).filter(([add, read]) => add !== read),
	error: fc.oneof(errors, errors, fc.lorem()),
	pace: fc.constantFrom('clock', 'progress'),
	stretch: fc.integer({ min: 1, max: 6 }),
});

/** The system with clients that report every failure with this text. */
export function withErrorText(system: System, error: string): System {
	const wrap = (create: CreateClient): CreateClient => {
		const createWrapped: CreateClient = (context) => {
			const client = create(context);
			return {
				...client,
				invoke: (invocation, complete) =>
					client.invoke(invocation, (completion) =>
						complete(completion.type === 'ok' ? completion : { ...completion, error }),
					),
			};
		};
		return Object.assign(createWrapped, create);
	};
	const wrapped = (workload: Workload): Workload => ({
		...workload,
		wrapClient: (create) => workload.wrapClient?.(wrap(create)) ?? wrap(create),
	});
	return { ...system, workloads: system.workloads.map(wrapped) };
}

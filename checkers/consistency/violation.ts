import type { JsonValue, Operation } from '../../harness/model/index.ts';
import { canonical } from '../shared/canonical.ts';
import { describeOperation } from '../shared/describe-operation.ts';
import type { Budget } from './budget.ts';
import { type Causality, withForced } from './causality.ts';
import { type Forced, forcedByKey } from './forced.ts';
import type { Edge } from './order-graph.ts';
import { initialWrite, type RegisterHistory } from './register-history.ts';

/**
 * A sentence that explains why a level does not hold, and the operations that prove it, by the index of their
 * invocation.
 */
export interface LevelViolation {
	readonly [field: string]: JsonValue;
	readonly message: string;
	readonly operations: readonly number[];
}

/** The maximum number of steps of a cycle in a sentence. */
const stepsMax = 8;

/**
 * Checks whether one order of all writes agrees with causality and the constraints of a rule. This is the scheme of
 * Biswas and Enea (OOPSLA 2019), in which a rule determines the writes that a read could see.
 */
export function violationOfRule(
	causality: Causality,
	forced: readonly Forced[],
	rule: string,
): LevelViolation | undefined {
	const { history, graph } = causality;
	const impossible = forced.find(({ returned }) => returned === initialWrite);
	if (impossible !== undefined) return initialValueReturned(impossible, rule, history);
	if (forced.length === 0) return undefined;
	const cycle = withForced(graph, forced, rule).cycle();
	return cycle && violationOfCycle(cycle, history);
}

/**
 * Like `violationOfRule`, but with a separate order of writes for each key: writes to different keys commute, so
 * readers may see them in different orders. Throws an `OutOfBudget`.
 */
export function violationAtSomeKey(
	causality: Causality,
	forced: readonly Forced[],
	rule: string,
	budget: Budget,
): LevelViolation | undefined {
	for (const atKey of forcedByKey(forced, causality.history)) {
		budget.look();
		const violation = violationOfRule(causality, atKey, rule);
		if (violation !== undefined) return violation;
	}
	return undefined;
}

/** A read that returned the initial value although it had to see a write. */
export function initialValueReturned({ read, other }: Forced, rule: string, history: RegisterHistory): LevelViolation {
	return {
		message: `${name(read, history)} returned the initial value, but ${reason(rule, other, history)}.`,
		operations: indicesOf([read, other], history),
	};
}

export function violationOfCycle(cycle: readonly Edge[], history: RegisterHistory): LevelViolation {
	const runs = runsOf(cycle);
	const steps = runs.slice(0, stepsMax).map((run) => sentenceOf(run, history));
	const more = runs.length > stepsMax ? `; and ${runs.length - stepsMax} more steps` : '';
	const reads = cycle.flatMap(({ cause }) => (cause.kind === 'forced' ? [cause.read] : []));
	return {
		message: `These constraints form a cycle: ${steps.join('; ')}${more}.`,
		operations: indicesOf([...cycle.map(({ from }) => from), ...reads], history),
	};
}

/** Merges causal edges into one step. The cycle starts with a constraint of the rule, if it has one. */
function runsOf(cycle: readonly Edge[]): readonly (readonly Edge[])[] {
	const start = cycle.findIndex(({ cause }) => cause.kind === 'forced');
	const turned = start === -1 ? cycle : [...cycle.slice(start), ...cycle.slice(0, start)];
	const runs: Edge[][] = [];
	for (const edge of turned) {
		const last = runs.at(-1);
		if (start !== -1 && last?.[0]?.cause.kind !== 'forced' && edge.cause.kind !== 'forced') last?.push(edge);
		if (start === -1 || last === undefined || last[0]?.cause.kind === 'forced' || edge.cause.kind === 'forced') {
			runs.push([edge]);
		}
	}
	return runs;
}

/** Describes an operation: `write k2 1604 by client 4`. */
export function name(operation: number, { operations }: RegisterHistory): string {
	return nameOf(operations[operation]!);
}

export function nameOf(source: Operation): string {
	const [f, ...rest] = describeOperation(source).split(' ');
	const key = source.key === undefined ? '' : ` ${typeof source.key === 'string' ? source.key : canonical(source.key)}`;
	return `${f}${key}${rest.length === 0 ? '' : ` ${rest.join(' ')}`} by client ${source.process}`;
}

export function indicesOf(operations: readonly number[], history: RegisterHistory): number[] {
	const invoked = operations.map((one) => (history.operations[one] as { invoked: number }).invoked);
	return [...new Set(invoked)].sort((a, b) => a - b);
}

function sentenceOf(run: readonly Edge[], history: RegisterHistory): string {
	const { from, cause } = run[0]!;
	const { to } = run.at(-1)!;
	const earlier = name(from, history);
	const later = name(to, history);
	if (run.length > 1) return `${earlier} before ${later} (by causality, in ${run.length} steps)`;
	switch (cause.kind) {
		case 'session':
			return `${earlier} before ${later} (one process, in this order)`;
		case 'reads-from':
			return `${earlier} before ${later} (which read its value)`;
		case 'forced':
			return `${earlier} before ${later} (${forcedBy(cause.read, cause.rule, from, to, history)})`;
	}
}

function forcedBy(read: number, rule: string, from: number, to: number, history: RegisterHistory): string {
	if (rule === 'overwritten') return 'which overwrote the value that the first read';
	const what = history.writes[to] === 1 && read !== to ? 'its value was returned by' : 'as to';
	return `${what} ${name(read, history)}, though ${reason(rule, from, history)}`;
}

/** The reason why a read had to see a write. */
function reason(rule: string, other: number, history: RegisterHistory): string {
	const write = name(other, history);
	switch (rule) {
		case 'read-your-writes':
			return `the same process had run ${write} before`;
		case 'monotonic-reads':
			return `the same process had already seen ${write}`;
		case 'monotonic-writes':
			return `the same process had already seen a later write of the process that ran ${write}`;
		case 'writes-follow-reads':
			return `the same process had already seen a write of a process that had seen ${write}`;
		case 'sequential':
			return `${write} has to come before it`;
		default:
			return `${write} is in its causal past`;
	}
}

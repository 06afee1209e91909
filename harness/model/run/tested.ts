import {
	countOperations,
	describeCounts,
	failureLines,
	type OperationCounts,
	operationKey,
	type SkippedCheck,
} from '../checker/api-coverage.ts';
import type { Verdict } from '../checker/verdict.ts';
import { isPowerFailure } from '../fault/fault-traits.ts';
import { formatCount, formatDuration } from '../support/words.ts';
import type { RunRecord } from './run.ts';
import { traitsOf } from './runtime-traits.ts';

/** How much a run has tested, in addition to its operations. It is plain JSON data, because journals store it. */
export interface Tested {
	/** The number of injected faults, by kind. A crash that loses unsynced writes is a `power-failure`. */
	readonly faults: { readonly [kind: string]: number };
	/** The time of the last event, in nanoseconds. */
	readonly nanos: number;
	readonly isVirtual: boolean;
	/** Set if the run has used up its size before its time. */
	readonly isShortened?: true;
	/** For a service: the operations of its API that were tested, and how many its description has, or 0. */
	readonly api?: {
		readonly system: string;
		readonly tested: readonly string[];
		readonly described: number;
		/** See `ApiCoverage`. */
		readonly called?: readonly string[];
		readonly failed?: readonly SkippedCheck[];
		/** Absent if no check was skipped. */
		readonly skipped?: readonly SkippedCheck[];
	};
}

export function testedIn({ options, verdict, history, faults }: RunRecord): Tested {
	const counts: Record<string, number> = {};
	for (const { type, fault } of faults) {
		const kind = isPowerFailure(fault) ? 'power-failure' : fault.kind;
		if (type === 'inject') counts[kind] = (counts[kind] ?? 0) + 1;
	}
	const coverage = Object.values(verdict.checkers).find((result) => result.coverage !== undefined)?.coverage;
	const api = coverage && {
		system: options.system,
		tested: [...new Set(coverage.tested.flat().map(({ operation }) => operation))],
		described: coverage.operations,
		...(coverage.called && { called: coverage.called, failed: coverage.failed ?? [] }),
		...(coverage.skipped.length > 0 && { skipped: coverage.skipped }),
	};
	return {
		faults: counts,
		nanos: history.length === 0 ? (faults.at(-1)?.time ?? 0) : history.event(history.length - 1).time,
		isVirtual: traitsOf(options.runtime).deterministic,
		...(verdict.faultsEndedAt !== undefined && options.pace === 'progress' && { isShortened: true }),
		...(api && { api }),
	};
}

interface TestedRun {
	readonly operations: Verdict['operations'];
	readonly tested?: Tested;
}

/** `1,190 of 1,202 operations succeeded in 30 s of virtual time, with 13 faults (crash, pause).` Several runs are added up. */
export function describeTested(runs: readonly TestedRun[]): string {
	const ok = sum(runs.map(({ operations }) => operations.ok));
	const all = ok + sum(runs.map(({ operations: { fail, info } }) => fail + info));
	const tested = runs.flatMap((run) => run.tested ?? []);
	const succeeded = `${formatCount(ok)} of ${formatCount(all)} operation${all === 1 ? '' : 's'} succeeded`;
	// A history of another tool says nothing about its faults.
	if (tested.length === 0) return `${succeeded}.`;
	return `${succeeded} in ${timeOf(tested)}, ${faultsOf(tested)}.${apiOf(runs)}`;
}

/** A sentence for each operation that has never succeeded, and for each skipped check that no other run has made. */
export function describeSkipped(runs: readonly Pick<TestedRun, 'tested'>[]): readonly string[] {
	const apis = runs.flatMap(({ tested }) => tested?.api ?? []);
	const tested = new Set(
		apis.flatMap(({ system, tested }) => tested.map((operation) => `${system} ${operationKey(operation)}`)),
	);
	const lines = new Map<string, string>();
	for (const { system, skipped = [] } of apis) {
		for (const { subject, reason } of skipped) {
			const key = `${system} ${operationKey(subject)}`;
			if (!tested.has(key) && !lines.has(key)) lines.set(key, `Skipped ${subject}: ${reason}`);
		}
	}
	return [...failureLines(countsOf(runs).failed), ...lines.values()];
}

function timeOf(tested: readonly Tested[]): string {
	const times = [true, false].flatMap((isVirtual) => {
		const nanos = tested.filter((one) => one.isVirtual === isVirtual).map((one) => one.nanos);
		return nanos.length === 0 ? [] : `${formatDuration(sum(nanos))} of ${isVirtual ? 'virtual' : 'real'} time`;
	});
	return times.join(' and ');
}

function faultsOf(tested: readonly Tested[]): string {
	const count = sum(tested.flatMap(({ faults }) => Object.values(faults)));
	const kinds = [...new Set(tested.flatMap(({ faults }) => Object.keys(faults)))].sort();
	return count === 0
		? 'without faults'
		: `with ${formatCount(count)} fault${count === 1 ? '' : 's'} (${kinds.join(', ')})`;
}

function apiOf(runs: readonly TestedRun[]): string {
	return runs.some(({ tested }) => tested?.api) ? ` ${describeCounts(countsOf(runs))}.` : '';
}

/** The operations of the APIs that runs have tested. */
export function countsOf(runs: readonly Pick<TestedRun, 'tested'>[]): OperationCounts {
	const apis = runs.flatMap(({ tested }) => tested?.api ?? []);
	const each = [...new Set(apis.map(({ system }) => system))].map((system) => {
		const own = apis.filter((api) => api.system === system);
		return countOperations(own.map((api) => ({ ...api, operations: api.described, checked: api.tested })));
	});
	return {
		checked: each.flatMap(({ checked }) => checked),
		called: each.flatMap(({ called }) => called),
		failed: each.flatMap(({ failed }) => failed),
		untried: sum(each.map(({ untried }) => untried)),
	};
}

function sum(numbers: readonly number[]): number {
	return numbers.reduce((total, number) => total + number, 0);
}

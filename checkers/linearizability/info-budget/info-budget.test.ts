import { expect, it } from 'vitest';
import { type EventType, History, type JsonValue } from '../../../harness/model/index.ts';
import { isLinearizableByBruteForce } from '../brute-force.ts';
import { layOut } from '../encoding/problem.ts';
import { createRandom } from '../fixtures/simulate-history.ts';
import { Kernel } from '../kernel/kernel.ts';
import { findModel } from '../models.ts';
import { type HistoryPart, splitIntoParts } from '../search/parts.ts';
import { constrainedPath } from './constrained-path.ts';
import { fitsInfoBudget } from './decide.ts';
import { budgetOf, cheapestToEnd, costs, equalMultipliers } from './multipliers.ts';
import { excessOf, type Paths, pathsThrough } from './paths.ts';

const casRegister = findModel('cas-register')!;
const unlimited = { steps: Number.POSITIVE_INFINITY, deadline: Number.POSITIVE_INFINITY };

/** The nightly run sets a larger number. */
const runs = Number(process.env['FAULTLINE_FUZZ_RUNS'] ?? 2000);

it(
	'decides as brute force does on small histories with many crashed operations of which some are missing',
	() => {
		const found = { true: 0, false: 0 };
		for (let seed = 1; seed <= runs; seed++) {
			const { part, paths } = explored(scarceHistory(seed));
			const initial = part.model.stateId(part.model.model.initial);
			const expected = isLinearizableByBruteForce(part.operations, initial, (state, id) => part.model.step(state, id));
			if (paths === undefined) {
				expect([seed, expected]).toEqual([seed, false]);
				continue;
			}
			found[`${expected}`]++;
			expect([seed, fitsInfoBudget(paths, unlimited) === 'ok']).toEqual([seed, expected]);
			expect([seed, isKeptByCounting(paths)]).toEqual([seed, expected]);
			if (expected) expectAffordable(paths, seed);
		}
		expect(found.true).toBeGreaterThan(runs / 5);
		expect(found.false).toBeGreaterThan(runs / 100);
	},
	60_000 + 100 * runs,
);

/**
 * Alternating or random reads of two values, with roughly as many crashed writes and cas as are needed to explain them.
 * Only counting decides whether there are enough.
 */
function scarceHistory(seed: number): History {
	const random = createRandom(seed);
	const value = () => Math.floor(random() * 2);
	const history = new History();
	const open: { readonly process: number; readonly f: string; readonly value: JsonValue }[] = [];
	const append = (type: EventType, process: number, f: string, some: JsonValue) =>
		history.append({ time: history.length, process, type, f, value: some });
	const inTurns = random() < 0.5;
	const crashes = 0.4 + random() * 0.3;
	for (let process = 0; process < 9 + (seed % 5); process++) {
		if (random() < crashes) {
			const isCas = random() < 0.4;
			append('invoke', process, isCas ? 'cas' : 'write', isCas ? [value(), value()] : value());
			continue;
		}
		const isRead = random() < 0.85;
		const answer = inTurns ? process % 2 : value();
		append('invoke', process, isRead ? 'read' : 'write', isRead ? null : answer);
		open.push({ process, f: isRead ? 'read' : 'write', value: answer });
		while (open.length > Math.floor(random() * 3)) {
			const [one] = open.splice(Math.floor(random() * open.length), 1);
			if (one !== undefined) append('ok', one.process, one.f, one.value);
		}
	}
	return history;
}

/** `paths` is absent if there is no path even with unlimited crashed operations. */
function explored(history: History): { readonly part: HistoryPart; readonly paths?: Paths } {
	const [part] = splitIntoParts(history, casRegister) as [HistoryPart];
	const problem = layOut(part, part.transitions);
	const kernel = Kernel.shared();
	const { outcome } = kernel.exploreBreadthFirst({
		problem,
		transitions: part.transitions,
		initialState: part.model.stateId(null),
		step: (state, id) => part.model.answer(state, id),
		limits: { ...unlimited, memoryBytes: 2 ** 28 },
		counted: new Set(),
	});
	return outcome === 'ok' ? { part, paths: pathsThrough(kernel.explored(), problem) } : { part };
}

/** Counts every class, with all multipliers zero. */
function isKeptByCounting(paths: Paths): boolean {
	const multipliers = new Float64Array(paths.classOf.length);
	const counted = new Set(paths.classOf);
	const used = constrainedPath(paths, { multipliers, guide: equalMultipliers(multipliers.length), counted }, unlimited);
	if (used === 'none' || used === undefined) return false;
	expect(Math.max(0, ...excessOf(used, paths))).toBe(0);
	return true;
}

/** A linearizable history fits the budget under any multipliers. */
function expectAffordable(paths: Paths, seed: number): void {
	const random = createRandom(seed + 1_000_000);
	for (let i = 0; i < 5; i++) {
		const multipliers = new Float64Array(paths.classOf.length).map(() => 1 + Math.floor(random() ** 3 * 1000));
		const [cheapest] = cheapestToEnd(paths, costs(multipliers, paths)) as unknown as [number];
		expect(cheapest).toBeLessThanOrEqual(budgetOf(multipliers, paths));
	}
}

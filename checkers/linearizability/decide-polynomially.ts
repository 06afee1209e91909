import type { Algorithm } from './algorithms.ts';
import { declaredOf } from './declared.ts';
import type { Model } from './model.ts';
import type { MonitorEvidence } from './polynomial/monitor.ts';
import type { ObjectTable } from './table/operations.ts';

/** An object whose operations are not linearizable. */
export interface RefusedObject {
	readonly object: ObjectTable;
	readonly evidence: () => MonitorEvidence;
}

export interface PolynomialDecisions {
	readonly refused: readonly RefusedObject[];
	/** The objects that remain for the search. */
	readonly left: readonly ObjectTable[];
	/** Why the polynomial checker could not decide the first of them. */
	readonly because?: string;
}

/** Decides as many objects as possible with the model's polynomial checker. */
export function decidePolynomially(
	objects: readonly ObjectTable[],
	model: Model,
	algorithm: Algorithm,
): PolynomialDecisions {
	if (algorithm === 'search') return { refused: [], left: objects };
	const { monitor } = declaredOf(model);
	if (monitor === undefined) {
		return { refused: [], left: objects, because: `the model ${model.name} has no polynomial checker` };
	}
	const refused: RefusedObject[] = [];
	const left: ObjectTable[] = [];
	let because: string | undefined;
	for (const object of objects) {
		const decision = monitor.decide(object.table, model.initial);
		if (decision.outcome === 'illegal') refused.push({ object, evidence: decision.evidence });
		if (decision.outcome !== 'undecided') continue;
		left.push(object);
		because ??= decision.because;
	}
	return { refused, left, ...(because !== undefined && { because }) };
}

import type { Anomaly } from '../../../harness/model/index.ts';
import { isDoubled } from '../../shared/is-doubled.ts';
import type { CounterEvidence } from './evidence.ts';
import type { SubsetSums } from './subset-sums.ts';

/**
 * A final read that is too low has lost an addition permanently, if nothing was subtracted.
 *
 * @param total the sum of all acknowledged additions
 * @param possible the possible sums of the additions with an unknown outcome
 */
export function wrongFinalReads(
	{ additions, finalReads }: CounterEvidence,
	total: number,
	possible: SubsetSums,
): readonly Anomaly[] {
	const { min, max } = possible;
	const onlyGrows = additions.every(({ input }) => Number(input) >= 0);
	const rest = min === max ? '' : ', and no combination of those with an unknown result explains the difference';
	return finalReads
		.filter(({ output }) => !possible.has(Number(output) - total))
		.map(({ input, output, invoked }) => ({
			type: 'wrong-sum',
			...(onlyGrows && Number(output) < total && { kind: 'lost-update' }),
			...(onlyGrows && isDoubled(Number(output), total + max) && { kind: 'doubled-effect' }),
			message: `The final read${input === null ? '' : ` of ${input}`} returned ${output}. The acknowledged additions sum to ${total}${rest}.`,
			operations: [invoked],
			details: { node: String(input), value: output, acknowledged: total },
		}));
}

/**
 * Additions with an unknown outcome can hide a loss in the sum. But a counter that only grows ends at least at the value of any read,
 * plus the acknowledged additions that began after it.
 */
export function lossesAfterReads({ additions, reads, finalReads }: CounterEvidence): readonly Anomaly[] {
	const [last] = finalReads.toSorted((a, b) => Number(a.output) - Number(b.output));
	if (last === undefined || additions.some(({ input }) => Number(input) < 0)) return [];
	const acknowledged = additions.filter(({ completed }) => completed < last.invoked);
	let later = 0;
	for (const read of reads
		.filter(({ completed }) => completed < last.invoked)
		.sort((a, b) => b.completed - a.completed)) {
		while ((acknowledged.at(-1)?.invoked ?? -1) > read.completed) later += Number(acknowledged.pop()!.input);
		if (Number(last.output) >= Number(read.output) + later) continue;
		const message = `The final read returned ${last.output}, but client ${read.process} had read ${read.output}, and the acknowledged additions after that sum to ${later}.`;
		return [{ type: 'wrong-sum', kind: 'lost-update', message, operations: [read.invoked, last.invoked] }];
	}
	return [];
}

/** A node may lag behind and lack any additions. It cannot have additions that were not requested yet. */
export function impossibleReads({ additions, reads }: CounterEvidence): readonly Anomaly[] {
	const byInvocation = additions.toSorted((a, b) => a.invoked - b.invoked);
	const anomalies: Anomaly[] = [];
	let begun = 0;
	let min = 0;
	let max = 0;
	for (const { process, output, invoked, completed } of reads.toSorted((a, b) => a.completed - b.completed)) {
		for (let next = byInvocation[begun]; next !== undefined && next.invoked < completed; next = byInvocation[++begun]) {
			min += Math.min(0, Number(next.input));
			max += Math.max(0, Number(next.input));
		}
		const value = Number(output);
		if (value >= min && value <= max) continue;
		anomalies.push({
			type: 'impossible-value',
			...(isDoubled(value, max) && { kind: 'doubled-effect' }),
			message: `Client ${process} read ${value}, but the additions that had started sum to at ${value > max ? `most ${max}` : `least ${min}`}.`,
			operations: [invoked],
			details: { value, min, max },
		});
	}
	return anomalies;
}

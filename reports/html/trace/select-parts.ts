import type { MessagePart } from './trace-data.ts';

/** Selects the parts of a run around the given moments that contain at most `max` of these times. */
export function selectParts(
	times: readonly number[],
	moments: readonly number[],
	[from, to]: MessagePart,
	max: number,
): MessagePart[] {
	if (times.length <= max) return [[from, to]];
	const distances = times.map((time) => Math.min(...moments.map((moment) => Math.abs(time - moment))));
	const radius = distances.toSorted((a, b) => a - b)[max]!;
	const parts: [number, number][] = [];
	for (const moment of moments.toSorted((a, b) => a - b)) {
		// Times at the radius itself would be too many.
		const begin = Math.max(from, moment - radius + 1);
		const end = Math.min(to, moment + radius - 1);
		const last = parts.at(-1);
		if (last !== undefined && begin <= last[1]) last[1] = Math.max(last[1], end);
		else if (begin <= end) parts.push([begin, end]);
	}
	return parts;
}

export function isIn(parts: readonly MessagePart[], time: number): boolean {
	return parts.some(([from, to]) => time >= from && time <= to);
}

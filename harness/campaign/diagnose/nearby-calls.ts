import { type CallNote, type Diagnosis, describeStack, type TracedCall } from '../../model/index.ts';

const callsMax = 200;

/** The changes of files and the failed calls that are nearest in time to the steps of a diagnosis, in order. Sends are in the trace. */
export function nearbyCalls({ steps, overlapping }: Diagnosis, calls: readonly TracedCall[]): readonly CallNote[] {
	const times = [...steps, ...(overlapping?.sides.flatMap((side) => side.steps) ?? [])].map(({ time }) => time);
	if (times.length === 0) return [];
	return calls
		.filter(
			({ call, path, error }) => path !== undefined && (error !== undefined || (call !== 'read' && call !== 'open')),
		)
		.map((call, index) => ({ call, index, distance: Math.min(...times.map((time) => Math.abs(time - call.time))) }))
		.sort((a, b) => a.distance - b.distance)
		.slice(0, callsMax)
		.sort((a, b) => a.index - b.index)
		.map(({ call }) => noteOf(call));
}

function noteOf({ time, node, syscall, from, path, bytes, error, frames }: TracedCall): CallNote {
	const result = error ?? bytes;
	const text = `${syscall}(${from === undefined ? '' : `${from}, `}${path})${result === undefined ? '' : ` = ${result}`}`;
	const code = describeStack(frames);
	return { time, node, text, ...(code !== undefined && { code }) };
}

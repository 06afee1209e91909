import type { Operation } from '../../model/index.ts';
import { isClient } from '../../model/node/message.ts';
import { countOf } from '../../model/support/words.ts';
import type { Exchange } from '../../wire/conversation.ts';
import { type Access, accessesOf, touches } from './accesses.ts';
import type { Suspects } from './suspects.ts';
import { type NodeTask, serviceOf } from './tasks.ts';

/** Two tasks to show side by side. */
export interface TaskPair {
	readonly summary: string;
	readonly tasks: readonly [NodeTask, NodeTask];
	readonly decisive: readonly Exchange[];
}

interface Candidate {
	readonly task: NodeTask;
	readonly operation: Operation | undefined;
	readonly accesses: readonly Access[];
}

/** Finds a task that read an object and then changed it, while another task changed it in between. */
export function staleWrite(tasks: readonly NodeTask[], suspects: Suspects): TaskPair | undefined {
	const candidates = tasks.flatMap((task) => candidateOf(task, suspects));
	const found = candidates.flatMap((late) =>
		late.accesses.flatMap((read) => {
			const write = read.isWrite
				? undefined
				: late.accesses.find((one) => one.isWrite && one.time > read.time && touches(one, read));
			if (write === undefined) return [];
			return candidates.flatMap((early) => {
				const missed = early === late ? undefined : missedWrite(early.accesses, read, write);
				const rank = 2 * Number(suspects.isInProof(early.operation)) + Number(suspects.isInProof(late.operation));
				return missed === undefined ? [] : [{ early, late, rank, accesses: [read, missed, write] as const }];
			});
		}),
	);
	const [best] = found.sort((a, b) => b.rank - a.rank || a.accesses[2].time - b.accesses[2].time);
	if (best === undefined || (best.rank === 0 && suspects.hasKeys && best.early.operation && best.late.operation))
		return undefined;
	const { early, late, accesses } = best;
	return {
		summary: `The right side read ${accesses[0].object} before the change of the left side took effect, and changed it afterwards.`,
		tasks: [early.task, late.task],
		decisive: accesses.map(({ exchange }) => exchange),
	};
}

/**
 * The write of another task that took effect between a read and a write. A commit becomes visible before it is confirmed, so a read
 * during a commit has missed it only if it got the result that the other task had got before.
 */
function missedWrite(others: readonly Access[], read: Access, write: Access): Access | undefined {
	const textsOf = ({ exchange }: Access): string => `${exchange.request.text} → ${exchange.response?.text}`;
	const isUnchanged = others.some((one) => one.time < read.time && textsOf(one) === textsOf(read));
	return others.find(
		(one) =>
			one.isWrite &&
			touches(one, read) &&
			read.time < (isUnchanged ? one.time : one.earliest) &&
			one.time <= write.time,
	);
}

/** A task without a known operation counts if the anomaly is not about one object, or if it names the object. */
function candidateOf(task: NodeTask, suspects: Suspects): readonly Candidate[] {
	const { request, outgoing } = task;
	const isDirect = request !== undefined && isClient(request.from) && request.protocol !== 'http';
	const accesses = (isDirect ? [request] : outgoing).flatMap(accessesOf).filter(({ time }) => time <= suspects.time);
	const operation = suspects.operationOf(request);
	if (accesses.length === 0) return [];
	if (operation !== undefined) return suspects.changes.includes(operation) ? [{ task, operation, accesses }] : [];
	const id = String(suspects.proof.at(-1)?.key).split('/').at(-1);
	const namesObject = ({ object, columns }: Access): boolean =>
		[...object.split(/[:/]/), ...columns.values()].some((word) => word.replaceAll("'", '') === id);
	return !suspects.hasKeys || accesses.some(namesObject) ? [{ task, operation, accesses }] : [];
}

/** Finds two requests that changed the object of the anomaly at the same time. At least one is a part of the proof. */
export function concurrentChanges(tasks: readonly NodeTask[], suspects: Suspects): TaskPair | undefined {
	const changes = tasks.flatMap((task) => {
		const operation = suspects.operationOf(task.request);
		if (task.request === undefined || operation === undefined || !suspects.changes.includes(operation)) return [];
		const [from, to] = serviceOf(task.request);
		return [{ task, operation, from, to, isInProof: suspects.isInProof(operation) }];
	});
	const pairs = changes.flatMap((early) =>
		changes
			.filter(
				(late) =>
					late.operation !== early.operation && late.from < early.to && early.to <= late.to && late.to < Infinity,
			)
			.map((late) => ({ early, late, rank: 2 * Number(early.isInProof) + Number(late.isInProof) })),
	);
	// A headline names the operations of its proof that ended first. Of other pairs, the last is closest to the wrong answer.
	const endOf = ({ early, late, rank }: (typeof pairs)[number]): number =>
		rank === 3 ? Math.max(early.operation.completed, late.operation.completed) : 0;
	const [best] = pairs.sort(
		(a, b) => b.rank - a.rank || endOf(a) - endOf(b) || b.early.to - a.early.to || b.late.to - a.late.to,
	);
	if (best === undefined || (best.rank === 0 && (suspects.hasKeys || pairs.length > 1))) return undefined;
	const { early, late } = best;
	const others = changes.filter((one) => one !== early && one !== late && one.from < early.to && one.to > early.from);
	const more = others.length === 0 ? '' : ` ${countOf(others.length, 'more request')} overlapped with them.`;
	return {
		summary: `These two requests were in progress at the same time.${more}`,
		tasks: [early.task, late.task],
		decisive: [],
	};
}

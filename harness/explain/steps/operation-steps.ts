import { changedValue } from '../../model/client/change-pattern.ts';
import {
	isSameJson,
	type JsonValue,
	type Operation,
	type StoryStep,
	type TracedCall,
	truncate,
} from '../../model/index.ts';
import { countOf, formatDuration } from '../../model/support/words.ts';
import { describeOperation, describePending, describeRequest, formatValue, isAddition } from '../describe-operation.ts';
import { answeringNode } from '../nodes/describe-state.ts';
import type { NodeEvents } from '../nodes/node-events.ts';
import { endOf, isChange, isRead, type Proof } from '../proof.ts';
import { hasRoles, type StorySubject } from '../subject.ts';

/** A longer argument or result says nothing at a glance. In characters. */
const argumentMax = 20;
const resultMax = 100;

/** Describes the operations of a story as steps. */
export class OperationSteps {
	readonly #subject: StorySubject;
	readonly #proof: Proof;
	readonly #nodes: NodeEvents;
	readonly #answers: readonly TracedCall[];

	constructor(subject: StorySubject, proof: Proof, nodes: NodeEvents, calls: readonly TracedCall[]) {
		this.#subject = subject;
		this.#proof = proof;
		this.#nodes = nodes;
		this.#answers = calls.filter(({ call }) => call === 'answer');
	}

	/** A decisive change is two steps, because the calls and faults between its request and its answer matter. */
	ofDecisive(operation: Operation): readonly StoryStep[] {
		const { process, type, f, invoked, invokedAt } = operation;
		const kind = invoked === this.#proof.wrong?.invoked ? 'anomaly' : 'operation';
		if (type === 'info' || !isChange(operation)) return [{ ...this.of(operation), kind }];
		const { time, node = 'the system' } = this.#answerTo(operation);
		const answer = `${node} acknowledges client ${process}'s ${f}${argumentOf(operation)}${resultOf(operation)}`;
		const holders = invoked === this.#proof.change?.invoked ? this.#nodes.missed?.describeHolders() : undefined;
		return [
			{ time: invokedAt, kind: 'operation', subject: process, text: describeRequest(operation) },
			{ time, kind, subject: process, text: holders === undefined ? answer : `${answer}. ${holders}` },
		];
	}

	/** An operation as one step. */
	of(operation: Operation): StoryStep {
		const { process, type, error, invokedAt } = operation;
		const step = (time: number, text: string): StoryStep => ({ time, kind: 'operation', subject: process, text });
		if (type === 'info') {
			const waited = formatDuration(endOf(operation, this.#subject.run.history) - invokedAt, 2);
			return step(
				invokedAt,
				`${describeRequest(operation)}: unknown outcome after ${waited}${error ? ` (${error})` : ''}`,
			);
		}
		const { time, node } = this.#answerTo(operation);
		if (time > this.#proof.to) return step(invokedAt, describePending(operation));
		return step(time, this.#describe(operation, node));
	}

	/** The client may get the answer after a fault, although the node sent it before. */
	#answerTo(operation: Operation): { time: number; node: string | undefined } {
		const { process, invokedAt, completedAt } = operation;
		const call = this.#answers.findLast(
			({ client, time }) => client === `c${process}` && time >= invokedAt && time <= completedAt,
		);
		const reply = this.#nodes.replies.to(operation);
		const { node = call?.node, part } = reply === undefined ? {} : answeringNode(reply);
		const sentAt = reply?.sentAt ?? completedAt;
		const isOvertaken = this.#subject.run.faults.some(({ time }) => time >= sentAt && time < completedAt);
		return {
			time: call?.time ?? (isOvertaken ? sentAt : completedAt),
			node: part === undefined || !hasRoles(this.#subject.setup) ? node : `${node} (${part})`,
		};
	}

	#describe(operation: Operation, node: string | undefined): string {
		const { output, process, key, type, invoked, f } = operation;
		const { details: { id, effects } = {}, missed } = this.#subject.anomaly;
		const element = this.#element;
		const change = this.#proof.change;
		const isMissing = invoked === missed?.by && change !== undefined;
		if (isMissing && missed.node !== undefined)
			return `client ${process} does ${f}: ${missed.node} lacks ${formatValue(changedValue(change))}`;
		if (type === 'ok' && !isChange(operation) && Array.isArray(output) && element !== undefined) {
			const times = output.filter((one) => isSameJson(one, element)).length;
			const elements = `${countOf(output.length, 'element')}${key === undefined ? '' : ` of ${formatValue(key)}`}`;
			const state = times === 0 ? 'missing' : times === 1 ? 'there' : `there ${times} times`;
			return `client ${process} reads ${elements}${node === undefined ? '' : ` from ${node}`}: ${formatValue(element)} is ${state}`;
		}
		if (type === 'ok' && !isChange(operation) && Array.isArray(effects))
			return `client ${process} reads the effects of ${formatValue(id)}: ${effects.join(', ') || 'none'}`;
		const told = describeOperation(operation, node);
		if (!isMissing || !isRead(operation) || change.type !== 'ok' || !['write', 'cas'].includes(change.f)) return told;
		const reader = this.#nodes.missed?.describeReader();
		return `${told}, although ${formatValue(changedValue(change))} was written before${reader === undefined ? '' : `. ${reader}`}`;
	}

	/** The element of a set, a list or a queue that the anomaly is about. */
	get #element(): JsonValue | undefined {
		const { details, missed } = this.#subject.anomaly;
		const { change } = this.#proof;
		return details?.['value'] ?? (missed && change && isAddition(change) ? change.input : undefined);
	}
}

/** ` of 41`, unless the argument is long. */
function argumentOf({ input }: Operation): string {
	const text = formatValue(input);
	return typeof input === 'object' || text.length > argumentMax ? '' : ` of ${text}`;
}

function resultOf({ input, output, f }: Operation): string {
	const isTelling = output !== null && !isSameJson(output, input) && !['PUT', 'PATCH', 'DELETE'].includes(f);
	const text = formatValue(output);
	return isTelling ? `: ${truncate(text, resultMax)}` : '';
}

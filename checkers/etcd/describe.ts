import type { SequentialOperation } from '../linearizability/model.ts';
import type { Condition, EtcdStep, FoundEntry, KeyRange, Transaction } from './requests.ts';

/** `txn (if a has mod 2: put a = "x")`, `range a` */
export function describeRequest({ f, input }: SequentialOperation): string {
	if (f === 'range') return describeRange(input as KeyRange);
	if (f === 'lease-revoke') return `revocation of the lease ${input}`;
	if (f === 'event') return 'watch';
	if (f !== 'txn') return 'request';
	const { if: conditions = [], do: steps = [], else: others = [] } = input as Transaction;
	const condition = conditions.length === 0 ? '' : `if ${conditions.map(describeCondition).join(' and ')}: `;
	const otherwise = others.length === 0 ? '' : `, else ${describeSteps(others)}`;
	return `txn (${condition}${describeSteps(steps)}${otherwise})`;
}

/** `a = "x" (mod 3, version 2)` */
export function describeEntry({ key, value, mod, version }: FoundEntry): string {
	const counts = Object.entries({ mod, version }).flatMap(([name, count]) =>
		count === undefined ? [] : [`${name} ${count}`],
	);
	return `${key} = ${JSON.stringify(value ?? null)}${counts.length === 0 ? '' : ` (${counts.join(', ')})`}`;
}

function describeCondition({ key, is = '=', ...properties }: Condition): string {
	const wanted = Object.entries(properties).map(
		([name, value]) => `${name}${is === '=' ? '' : ` ${is}`} ${JSON.stringify(value)}`,
	);
	return `${key} has ${wanted.join(' and ')}`;
}

function describeSteps(steps: readonly EtcdStep[]): string {
	return steps.length === 0 ? 'nothing' : steps.map(describeStep).join(', ');
}

function describeStep(step: EtcdStep): string {
	if ('put' in step) return `put ${step.put} = ${JSON.stringify(step.value)}`;
	if ('range' in step) return describeRange(step);
	return `delete ${step.delete}${step.end === undefined ? '' : ` to ${step.end}`}`;
}

function describeRange({ range, end }: KeyRange): string {
	return end === undefined ? `range ${range}` : `range ${range} to ${end}`;
}

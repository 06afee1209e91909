import {
	type Checker,
	defineChecker,
	type History,
	isSameJson,
	type JsonValue,
	type Operation,
	type Version,
} from '../../harness/model/index.ts';
import { formatSeconds } from '../../harness/model/support/words.ts';
import { AnomalyCollector } from '../shared/anomaly-collector.ts';
import { canonical } from '../shared/canonical.ts';
import { describeOperation } from '../shared/describe-operation.ts';
import { ModelError } from '../shared/model-error.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import { verdictOf } from '../shared/verdict.ts';

/**
 * The checker `versions` judges the `version` of each completion that has one. `read` and `get` are reads, and all other operations
 * are changes. Versions may have gaps.
 *
 * - A change has a greater version than every operation that completed before it began. A read has no smaller one than such
 *   an operation on its key (`version-went-back`).
 * - No two changes have the same version, and a version of a key has only one value (`reused-version`).
 *
 * Each key has its own sequence of versions. With `scope: 'system'`, all keys share one.
 */
export const versions: Checker = defineChecker({
	name: 'versions',
	description: 'the revisions or sequence numbers in answers increase, and each belongs to one change',
	prepare({ scope = 'key', ...options }) {
		refuseOptions('versions', options);
		if (scope !== 'key' && scope !== 'system')
			throw new ModelError(`Expected the option scope of versions to be key or system, got ${JSON.stringify(scope)}`);
		return ({ history }) => judge(history, scope === 'system');
	},
});

interface Answer extends Operation {
	readonly version: Version;
	readonly isRead: boolean;
	/** Its key as text. */
	readonly object: string;
	/** The name of the sequence that its version is from. */
	readonly sequence: string;
}

function judge(history: History, isShared: boolean) {
	const answers = answersIn(history, isShared);
	const collector = new AnomalyCollector();
	for (const pair of findDecreases(answers)) {
		collector.add('version-went-back', () => ({
			meaning: 'An operation has an older version than one that had completed before it began.',
			...evidenceOf(pair, 'Afterwards,'),
		}));
	}
	for (const pair of findReuses(answers)) {
		collector.add('reused-version', () => ({
			meaning: 'The system has given the same version to two different changes.',
			...evidenceOf(pair, 'But'),
		}));
	}
	const untested = answers.length === 0 ? 'nothing was tested: no answer had a version' : undefined;
	return { ...verdictOf(collector, untested), statistics: { versions: answers.length } };
}

/** The operations that have a version, in the order of their invocations. */
function answersIn(history: History, isShared: boolean): readonly Answer[] {
	return [...history.operations()].flatMap((operation) => {
		const { version } = operation.type === 'ok' ? history.event(operation.completed) : {};
		if (version === undefined) return [];
		const object = canonical(operation.key ?? null);
		const isRead = operation.f === 'read' || operation.f === 'get';
		return [{ ...operation, version, isRead, object, sequence: isShared ? '' : object }];
	});
}

type Pair = readonly [first: Answer, second: Answer];

/** Two changes with equal versions are left to `findReuses`. */
function* findDecreases(answers: readonly Answer[]): Generator<Pair> {
	const pending = answers.toSorted((a, b) => b.completed - a.completed);
	const greatest = new Map<string, Answer>();
	for (const answer of answers) {
		while (pending.at(-1)!.completed < answer.invoked) {
			const done = pending.pop()!;
			for (const name of [done.object, done.sequence])
				if (compare(done, greatest.get(name) ?? done) >= 0) greatest.set(name, done);
		}
		const before = greatest.get(answer.isRead ? answer.object : answer.sequence);
		if (before === undefined) continue;
		const order = compare(answer, before);
		if (order < 0 || (order === 0 && before.isRead && !answer.isRead)) yield [before, answer];
	}
}

function* findReuses(answers: readonly Answer[]): Generator<Pair> {
	const changes = new Map<string, Answer>();
	const values = new Map<string, Answer>();
	for (const answer of answers) {
		const change = answer.isRead ? answer : firstOf(changes, `${answer.sequence} ${answer.version}`, answer);
		const known = firstOf(values, `${answer.object} ${answer.version}`, answer);
		if (change !== answer) yield [change, answer];
		else if (!isSameJson(valueAfter(known), valueAfter(answer))) yield [known, answer];
	}
}

function firstOf(answers: Map<string, Answer>, name: string, answer: Answer): Answer {
	if (!answers.has(name)) answers.set(name, answer);
	return answers.get(name)!;
}

function valueAfter({ f, isRead, input, output }: Answer): JsonValue {
	if (isRead) return output;
	return f === 'cas' ? ((input as readonly JsonValue[])[1] ?? null) : input;
}

function compare(a: Answer, b: Answer): number {
	const left = [a.version].flat();
	const right = [b.version].flat();
	return left.map((part, index) => part - (right[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}

function evidenceOf([first, second]: Pair, link: string) {
	return {
		message: `The ${describe(first)}. ${link} the ${describe(second)}.`,
		operations: [first.invoked, second.invoked].sort((a, b) => a - b),
	};
}

function describe(answer: Answer): string {
	const { key, object, process, version, completedAt } = answer;
	const what = `${describeOperation(answer)}${key === undefined ? '' : ` on ${object}`}`;
	return `${what} of client ${process} got the version ${JSON.stringify(version)} at ${formatSeconds(completedAt)}`;
}

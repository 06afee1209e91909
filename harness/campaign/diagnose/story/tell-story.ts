import {
	type Anomaly,
	type Diagnosis,
	type DiagnosisStep,
	type History,
	isSameJson,
	nodesOf,
	type Operation,
	type TracedCall,
	titledAnomaly,
} from '../../../model/index.ts';
import { withoutTime } from '../../../model/support/log-excerpt.ts';
import { countOf } from '../../../model/support/words.ts';
import type { Investigation } from '../investigation.ts';
import { type FaultPeriod, periodsOf } from './fault-periods.ts';
import { faultSteps } from './fault-steps.ts';
import type { NeededFaults } from './needed-faults.ts';
import { OperationSteps } from './operation-steps.ts';
import { endOf, isChange, type Proof, proofOf } from './proof.ts';

/** The maximum numbers of operations of the proof, of other operations, and of faults that may not be needed. */
const [operationsMax, othersMax, suspectsMax] = [10, 3, 6];

/** The anomaly's message, without the guesses that the steps replace. */
export function headlineOf(anomaly: Anomaly): string {
	const { title, text } = titledAnomaly({ ...anomaly, message: anomaly.summary ?? anomaly.message });
	return `${title}: ${text}`.split('\n').map(withoutTime).join('\n');
}

/** The operations of the proof, those that overlapped, the needed faults, and the syscalls that these made fail. */
export function tellStory(
	{ run: { history, options }, anomaly }: Investigation,
	faults: NeededFaults,
	calls: readonly TracedCall[],
): Pick<Diagnosis, 'steps' | 'gaps'> {
	const proof = proofOf(anomaly, history);
	const all = periodsOf(faults.events);
	const periods = faults.isExact ? all : all.slice(0, suspectsMax);
	const shown = [...proof.operations.slice(-operationsMax), ...otherOperations(proof, periods, history)];
	const operations = new OperationSteps(anomaly, history, calls);
	const steps = [
		...shown.flatMap((one) => (one === proof.wrong ? operations.ofWrong(one) : operations.of(one))),
		...periods.flatMap((period) => faultSteps(period, { proof, history, calls, nodes: nodesOf(options) })),
		...(anomaly.story ?? []).filter(({ kind }) => kind === 'state').filter(isAboutRole),
		...nodeFailureStep(anomaly),
	];
	const gaps = [
		...faults.gaps,
		...leftOut(all.length - periods.length, 'later fault'),
		...leftOut(proof.operations.length - operationsMax, 'earlier operation'),
	];
	return { steps, gaps };
}

/** Changes that the checker does not name: those that a fault has held up, or those that raced with the missed one. */
function otherOperations(proof: Proof, faults: readonly FaultPeriod[], history: History): readonly Operation[] {
	const { change, retried, operations, wrong } = proof;
	const isDuring = (one: Operation, from: number, to: number) => one.invokedAt <= to && endOf(one, history) >= from;
	const held = retried.filter((one) => faults.length === 0 || faults.some(({ from, to }) => isDuring(one, from, to)));
	const explainsLoss = faults.some(({ inject }) => /^(?:crash|disk|stop|syscall)/.test(inject.fault.kind));
	if (change === undefined || explainsLoss || operations.filter(isChange).length > 1) return held.slice(0, othersMax);
	const racing = [...history.operations()].filter(
		(other) =>
			isChange(other) &&
			other.invoked !== change.invoked &&
			other.invoked !== wrong?.invoked &&
			isSameJson(other.key, change.key) &&
			isDuring(other, change.invokedAt, endOf(change, history)),
	);
	// The change that ends next may have overwritten it.
	const distanceOf = (other: Operation): number => Math.abs(endOf(other, history) - endOf(change, history));
	return proof.isMissed ? racing.sort((a, b) => distanceOf(a) - distanceOf(b)).slice(0, othersMax) : [];
}

/** The story of the verdict has the changes of leaders. What it says about files is a guess. */
function isAboutRole({ text }: DiagnosisStep): boolean {
	return !/sync|loses? /.test(text);
}

function nodeFailureStep({ at, type }: Anomaly): readonly DiagnosisStep[] {
	if (at === undefined) return [];
	const { timeNanos: time, node = null } = at;
	const texts: Readonly<Record<string, string>> = {
		'failed-start': `${node} does not come up`,
		'node-crashed': `${node} exits`,
		'no-recovery': 'no fault is active from now on, but operations fail',
	};
	const text = texts[type];
	return text === undefined ? [] : [{ time, kind: 'anomaly', subject: node, text }];
}

function leftOut(count: number, what: string): readonly string[] {
	return count > 0 ? [`The steps leave out ${countOf(count, what)}.`] : [];
}

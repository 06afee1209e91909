import { clients, cycle, nothing, sequence, sleepMs } from '../../../generator/index.ts';
import { type Generator, type GeneratorEvent, isAnswer, isFinalRead, outcomeOf } from '../../../model/index.ts';
import { afterOpenRequests } from '../final-phase.ts';
import type { RecordingScript, StepContext } from './step.ts';

/** After this many operations the clients pause, so that background work such as a compaction can finish. */
const batchSize = 10;
const pauseMs = 200;
/** The backoff after each operation that was not served. Together they take 25 s, enough for a failover. */
const backoffsMs = [20, 40, 80, 160, 320, 640, 1280, 2560, 5000, 5000, 5000, 5000] as const;
const writesWanted = 2;
/** Some workloads do not tell reads and writes apart by their function. */
const servedMax = 8;
const servedWhileFailingMax = 64;
const reads: readonly string[] = ['read', 'get', 'poll', 'peek', 'contains', 'compact'];

/** Runs operations of the workload at the rate of the test, whatever their results. */
export function* operate({ work, options }: StepContext, count: number): RecordingScript {
	const paced = sequence([work.one(), sleepMs(1000 / options.rate)]);
	for (let left = count; left > 0; left -= batchSize) {
		yield { generator: cycle(paced, Math.min(left, batchSize)) };
		yield { generator: sleepMs(pauseMs) };
	}
}

/**
 * Runs operations without pauses until two writes were acknowledged, and ends right after the second. It continues while a kind
 * of operation fails that has worked before. Returns false if operations keep failing.
 */
export function* write({ work, workload }: StepContext): RecordingScript<boolean> {
	let writes = 0;
	let served = 0;
	let failures = 0;
	/** The consecutive failures of each kind that has worked before. */
	const failing = new Map<string, number>();
	while ((writes < writesWanted && served < servedMax) || (failing.size > 0 && served < servedWhileFailingMax)) {
		const [completion] = yield { generator: work.one() };
		if (completion === undefined) break;
		const { f, type } = completion;
		if (type === 'ok' && !reads.includes(f)) writes++;
		if (isAnswer(outcomeOf(completion, workload))) {
			served++;
			failures = 0;
			failing.delete(f);
			continue;
		}
		const ofKind = failing.get(f) ?? 0;
		if (work.events.some((event) => event.type === 'ok' && event.f === f)) failing.set(f, ofKind + 1);
		const backoffMs = backoffsMs[Math.max(failures++, ofKind)];
		if (backoffMs === undefined) return false;
		yield { generator: sleepMs(backoffMs) };
	}
	return true;
}

/**
 * Runs the workload's final operations. At the first one that is not served, it backs off and starts again. The last
 * attempt runs all of them. Returns false if none was served.
 *
 * @param isLast whether the run ends with this step
 */
export function* read(run: StepContext, isLast: boolean): RecordingScript<boolean> {
	const isOk = (event: GeneratorEvent): boolean => isAnswer(outcomeOf(event, run.workload));
	let partialRounds = 0;
	for (const backoffMs of backoffsMs) {
		const completions = yield { generator: readRound(run, isLast, (event) => !isOk(event)) };
		if (completions.every(isOk)) return true;
		yield { generator: sleepMs(backoffMs) };
		if (completions.some(isOk) && ++partialRounds === 3) break;
	}
	return (yield { generator: readRound(run, isLast, () => false) }).some(isOk);
}

type EndsRound = (completion: GeneratorEvent) => boolean;

function readRound(run: StepContext, isLast: boolean, endsRound: EndsRound): Generator {
	const { workload, options, work } = run;
	const number = work.readRounds++;
	const roundAfter = (earlier: readonly GeneratorEvent[]): Generator =>
		roundOf(workload.finalOperations?.(options, earlier, number) ?? nothing, run, isLast, endsRound);
	const events = workload.preparation === undefined ? [] : [...work.events];
	return isLast ? afterOpenRequests(roundAfter, events) : roundAfter(events);
}

function roundOf(operations: Generator, { work }: StepContext, isLast: boolean, endsRound: EndsRound): Generator {
	let rest = clients(operations);
	const round: Generator = {
		next(context) {
			const next = rest.next(context);
			if (next.type === 'exhausted') return next;
			if (next.type === 'operation') {
				const { time, invocation } = next.operation;
				if (time > context.time) return { type: 'pending', rest: round, until: time };
				if (isFinalRead(invocation.f)) {
					if (!isLast) return { type: 'exhausted' };
					work.end();
				}
			}
			rest = next.rest;
			return { ...next, rest: round };
		},
		update(context, event) {
			const isEnd = event.process !== 'nemesis' && event.type !== 'invoke' && endsRound(event);
			rest = isEnd ? nothing : rest.update(context, event);
			return round;
		},
	};
	return round;
}

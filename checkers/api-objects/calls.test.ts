import { expect, it } from 'vitest';
import { type Completion, History, type JsonValue, outcomeOfStatus } from '../../harness/model/index.ts';
import { judgeCalls, unrepeatedFailuresIn, whyCallsTestNothing } from './calls.ts';

const unanswered: Completion = {
	type: 'fail',
	outcome: 'unavailable',
	error: 'the connection ended before the response',
};

function answered(status: number): Completion {
	return { type: 'fail', outcome: outcomeOfStatus(status), status, error: `status ${status}` };
}

function historyWith(error: Completion | undefined): History {
	const history = new History();
	const add = (f: string, rest: { key?: string; value: JsonValue }, failure?: Completion): void => {
		history.append({ process: 0, time: 0, f, type: 'invoke', ...rest });
		history.append({
			process: 0,
			time: 0,
			f,
			...rest,
			...(failure ?? { type: 'ok' }),
		});
	};
	add('learn', { value: { harmful: 'POST /import', symptom: 'the service has crashed' } });
	add('POST', { key: '/import', value: null }, error);
	return history;
}

it.each([
	[undefined, 1],
	[answered(409), 1],
	[answered(500), 0],
	[unanswered, 0],
])('leaves a crash during learning to review unless the run repeats it (%j)', (error, count) => {
	expect(unrepeatedFailuresIn(historyWith(error))).toHaveLength(count);
});

it('does not take a health check for a test of an API that has writes', () => {
	const failed = [{ subject: 'POST /orders', reason: 'status 401' }];
	expect(whyCallsTestNothing({ called: ['GET /health'], failed })).toContain('nothing was tested');
	expect(whyCallsTestNothing({ called: ['GET /health'], failed: [] })).toBeUndefined();
	expect(whyCallsTestNothing({ called: ['POST /notes'], failed })).toBeUndefined();
});

it('is not valid if an operation stops working, unless it also does in the control run', () => {
	const runWith = (refusals: number): History => {
		const history = new History();
		for (let i = 0; i <= refusals; i++) {
			const call = { process: 0, time: i, f: 'POST', key: '/render', value: null };
			history.append({ ...call, type: 'invoke' });
			history.append({ ...call, ...(i === 0 ? { type: 'ok' } : answered(400)) });
		}
		return history;
	};
	const judge = (history: History, controlRun: History) =>
		judgeCalls({ history, faults: [], controlRun }, undefined).toReview?.[0]?.behavior;
	expect([judge(runWith(4), runWith(0)), judge(runWith(4), runWith(5)), judge(runWith(3), runWith(0))]).toEqual([
		'refusals of POST /render',
		undefined,
		undefined,
	]);
});

it('does not take the errors after a fault for the crash during learning', () => {
	expect(unrepeatedFailuresIn(historyWith(unanswered), 0)).toHaveLength(1);
});

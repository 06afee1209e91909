import { describe, expect, it } from 'vitest';
import { statementOf } from '../../../model/fault/fault-point.ts';
import { parseSchedule } from './parse-schedule.ts';

describe('parseSchedule', () => {
	it('reads times, nodes and durations', () => {
		expect(parseSchedule('at 5s cut n1 from n2,n3; at 9s heal')).toEqual([
			{
				timing: { kind: 'at', ms: 5_000 },
				action: { kind: 'cut', from: ['n1'], to: ['n2', 'n3'], both: true, forMs: undefined },
				text: 'at 5s cut n1 from n2,n3',
				position: 'line 1, column 1',
			},
			{
				timing: { kind: 'at', ms: 9_000 },
				action: { kind: 'heal', what: undefined },
				text: 'at 9s heal',
				position: 'line 1, column 26',
			},
		]);
	});

	const actions: [string, object][] = [
		['at 1s cut n1 -> n2+n3 for 500ms', { kind: 'cut', from: ['n1'], to: ['n2', 'n3'], both: false, forMs: 500 }],
		['at 1s cut primary from others', { kind: 'cut', from: 'primary', to: 'all', both: true }],
		['at 1.5m crash majority for 2s', { kind: 'nemesis', name: 'crash', target: 'majority', forMs: 2_000 }],
		['at 1s clock-step n2', { kind: 'nemesis', name: 'clock-step', target: ['n2'], forMs: undefined }],
		['at 1s partition-ring', { kind: 'nemesis', name: 'partition-ring', target: undefined }],
		['at 1s heal crash', { kind: 'heal', what: 'crash' }],
		['at 1s heal all', { kind: 'heal', what: undefined }],
	];
	it.each(actions)('%s', (text, action) => {
		expect(parseSchedule(text)).toMatchObject([{ action }]);
	});

	const events: [string, object, boolean, string | undefined][] = [
		['when n becomes leader: pause it for 2s', { kind: 'becomes', node: undefined, role: 'leader' }, false, 'it'],
		['when a node becomes leader: pause it for 2s', { kind: 'becomes', node: undefined, role: 'leader' }, false, 'it'],
		['once when n3 becomes coordinator: pause it for 2s', { kind: 'becomes', node: 'n3' }, true, 'it'],
		['when prepare is sent: crash the sender for 1s', { kind: 'sent', type: 'prepare' }, false, 'sender'],
		[
			'when prepare is sent by n1 to n2: crash receiver for 1s',
			{ kind: 'sent', type: 'prepare', from: 'n1', to: 'n2' },
			false,
			'receiver',
		],
		[
			'when request_vote arrives at n2: crash n1 for 1s',
			{ kind: 'arrives', type: 'request_vote', to: 'n2' },
			false,
			undefined,
		],
		[
			'when snapshotIndex of n2 changes: crash it for 1s',
			{ kind: 'changes', node: 'n2', field: 'snapshotIndex' },
			false,
			'it',
		],
		['when snapshotIndex changes: crash it for 1s', { kind: 'changes', node: undefined }, false, 'it'],
	];
	it.each(events)('%s', (text, event, once, target) => {
		const [statement] = parseSchedule(text);
		expect(statement).toMatchObject({ timing: { kind: 'when', once, event } });
		if (target !== undefined) expect(statement).toMatchObject({ action: { target } });
	});

	it('accepts lines, comments and blank lines', () => {
		const schedule = parseSchedule(
			'\n# calm at first\nat 1s crash n1 for 1s # then not\n\nevery 10s pause one for 1s\n',
		);
		expect(schedule.map(({ text, position }) => `${position}: ${text}`)).toEqual([
			'line 3, column 1: at 1s crash n1 for 1s',
			'line 5, column 1: every 10s pause one for 1s',
		]);
	});

	it('accepts every name that a service may have', () => {
		const nodes = ['api', 'api-2', 'order_db.v2', '2nd.cache'];
		const [cut, crash] = parseSchedule('at 1s cut api-2->order_db.v2,2nd.cache; at 2s crash api', nodes);
		expect(cut).toMatchObject({ action: { from: ['api-2'], to: ['order_db.v2', '2nd.cache'] } });
		expect(crash).toMatchObject({ action: { target: ['api'] } });
	});

	it.each([
		['kill', { kind: 'kill' }],
		['last-page', { kind: 'power-failure', outcome: 'last-page' }],
		['short-write', { kind: 'fail', error: 'short-write' }],
	] as const)('reads the statement of a triggered fault: %s', (name, effect) => {
		const at = { phase: 'first-start', call: 'write', target: 'a "b"; #c: N.log', occurrence: 12 } as const;
		const text = statementOf({ node: 'n2', at, effect: name });
		expect(parseSchedule(`${text} # why`)).toMatchObject([{ node: 'n2', at, effect, text }]);
	});

	it('needs no count and no outcome for a fault point', () => {
		expect(parseSchedule('at 1s heal; when n1 reaches "serving sync log": power-failure for 2s')[1]).toMatchObject({
			at: { occurrence: 1 },
			effect: { kind: 'power-failure', outcome: undefined },
			forMs: 2000,
		});
	});

	const wrong: [string, string][] = [
		['', 'The schedule is empty'],
		['at 5 crash n1', 'line 1, column 4: expected a time like 500ms, 5s or 2m, got `5`'],
		['at 5s', 'line 1, column 6: expected an action: `heal`, `cut`, or the name of a nemesis, got the end'],
		[
			'at 1s heal\nevry 5s crash one',
			'line 2, column 1: expected `at`, `every`, `when` or `once when`, got `evry`. Did you mean `every`?',
		],
		['at 5s cut n1 fron n2', 'line 1, column 14: expected `from` or `->`, got `fron`. Did you mean `from`?'],
		[
			'at 5s crash mayority',
			'line 1, column 13: expected one of `one`, `minority`, `majority`, `primary`, `all`, or nodes like n1,n3, got `mayority`. Did you mean `majority`?',
		],
		[
			'at 5s crash it',
			'line 1, column 13: expected one of `one`, `minority`, `majority`, `primary`, `all`, or nodes like n1,n3, got `it`',
		],
		['when prepare is sent: crash it for 1s', '`sender`, `receiver`, or nodes like n1,n3, got `it`'],
		['when n becomes leader pause it', 'line 1, column 23: expected `:` and an action, got `pause`'],
		[
			'when x becomes leader: pause it for 1s',
			'line 1, column 6: expected `a node` or a node like n1 before `becomes`, got `x`',
		],
		['at 5s cut n1,n2 from n2', 'line 1, column 22: expected different nodes than on the left side, got `n2` again'],
		['every 5s crash one', 'line 1, column 1: expected a duration for a repeated fault, as in `… for 2s`'],
		['every 5s crash one for 6s', 'expected a duration below the period of 5000 ms, got 6000 ms'],
		['every 0s crash one for 1s', 'line 1, column 7: expected a period of at least 1ms, got `0s`'],
		['every 0s heal', 'line 1, column 7: expected a period of at least 1ms, got `0s`'],
		['at 5s crash n1 & n2', 'line 1, column 16: expected a word, a time, or one of ; : , + ->, got `&`'],
		['at 5s cutt n1 from n2', 'line 1, column 7: expected an action, got `cutt`. Did you mean `cut`?'],
		['at 5s crsh-lost all', 'line 1, column 7: expected an action, got `crsh-lost`. Did you mean `crash-lost`?'],
		['when n1 reaches "write log": kill', 'column 17: expected a phase, a call and a target'],
		['when n1 reaches "servng write log": kill', 'expected a phase, got `servng`. Did you mean `serving`?'],
		['when n1 reaches "serving fsync log": kill', 'expected a call, got `fsync`. Did you mean `sync`?'],
		['when n1 reaches "serving sync log: kill', 'column 17: expected a closing `"`'],
		['when n1 reaches serving: kill', 'expected a fault point in double quotes'],
		['when n1 reach "serving sync log": kill', 'got `reach`. Did you mean `reaches`?'],
		['when a node reaches "serving sync log": kill', 'expected a node like n1, got `a`'],
		['when n1 reaches "serving sync log" #2: kill', 'or a count like `3 times`, got the end'],
		['when n1 reaches "serving sync log" 0 times: kill', 'expected a count of at least 1'],
		[
			'when n1 reaches "serving sync log": crash',
			'expected one of `kill`, `power-failure`, `fail`, `slow`, got `crash`',
		],
		['when n1 reaches "serving sync log": fail EPERM', 'expected one of `ENOSPC`, `short-write`, `EIO`, `EMFILE`'],
		['when n1 reaches "serving sync log": fail EIO for 1s', 'only one call fails'],
		['when n1 reaches "serving answer put": fail EIO', 'only calls on files can fail'],
		['at 5s crash n1 n2', 'line 1, column 16: expected `;` or the end of the line, got `n2`'],
	];
	it.each(wrong)('%j is rejected', (text, message) => {
		expect(() => parseSchedule(text, [], ['crash', 'crash-lost', 'pause'])).toThrow(message);
		expect(() => parseSchedule(text, [], ['crash', 'crash-lost', 'pause'])).toThrow(
			expect.objectContaining({ name: 'UsageError' }),
		);
	});
});

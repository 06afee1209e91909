import { expect, it } from 'vitest';
import type { Fault, FaultEvent } from '../../../model/index.ts';
import { nodesWithTellingLogs } from './describe-outage.ts';

function chosen(fault: Fault, logs: Readonly<Record<string, readonly string[]>>): readonly string[] {
	const suspects: FaultEvent[] = [{ time: 1e9, type: 'inject', id: 0, nemesis: 'test', fault }];
	return nodesWithTellingLogs({ suspects, healedAt: 2e9 }, new Map(Object.entries(logs)));
}

const db = ['1000.1 ms FATAL: shutting down', '2100 ms ready'];

it('chooses the node that cannot reach a new address, and not the one that has it', () => {
	const fault = { kind: 'new-address', nodes: ['db'] } as const;
	expect(chosen(fault, { db, cache: [], api: ['3000 ms connect EHOSTUNREACH: Error'] })).toEqual(['api']);
	expect(chosen(fault, { db, api: [] })).toEqual(['api']);
});

it('chooses a node that has crashed, and those that log errors since then', () => {
	const logs = { api: ['3000 ms error: no table'], cache: ['5 ms error: no config'], db };
	expect(chosen({ kind: 'crash', nodes: ['db'] }, logs)).toEqual(['db', 'api']);
});

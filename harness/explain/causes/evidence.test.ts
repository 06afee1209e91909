import { expect, it } from 'vitest';
import { History } from '../../model/index.ts';
import type { DiskCall, DiskCrash } from '../files/disk-log.ts';
import { evidenceOf } from './evidence.ts';

const creation = (time: number, process: number) =>
	(['invoke', 'ok'] as const).map((type, i) => ({
		time: time + i,
		process,
		type,
		f: 'POST',
		key: '/notes',
		value: {},
	}));
const history = History.of([...creation(10, 0), ...creation(30, 1)]);
const answer: DiskCall = { time: 11, order: 0, node: 'n1', call: 'answer', syscall: 'send', thread: 1, client: 'c0' };

function promiseWith(crashTime: number) {
	const disks = {
		calls: [answer],
		changes: [],
		syncs: [],
		crashes: [{ time: crashTime } as DiskCrash],
		droppedRecordsOf: () => [],
	};
	return evidenceOf({ type: 'duplicated-id', message: '', operations: [0, 2] }, history, disks).promise;
}

it('takes the first of two objects with one id for lost, if a crash lies between them', () => {
	expect(promiseWith(20)).toMatchObject({ operation: { process: 0 }, name: 'the POST of /notes' });
	expect(promiseWith(5)).toBeUndefined();
	expect(promiseWith(40)).toBeUndefined();
});

import { expect, it } from 'vitest';
import type { PowerOutcome } from '../../../model/index.ts';
import { describeCommandFault, parseCommandFault } from '../../../runtimes/simulation/exec/check/command-fault.ts';
import { CommandRecording } from './command-recording.ts';

function write(
	recording: CommandRecording,
	target: string,
	occurrence: number,
	outcomes: readonly PowerOutcome[],
): void {
	recording.visit({
		node: 'n1',
		faultPoint: { phase: 'serving', call: 'write', target },
		occurrence,
		time: 0,
		uptime: 0,
		errors: ['EIO'],
		stack: () => [],
		arguments: () => ({ syscall: 'write', thread: 1 }),
		result: () => ({}),
		capture: () => expect.unreachable(),
		outcomes: () => outcomes,
		stateAfter: () => expect.unreachable(),
	});
}

it('tries few of 100,000 calls, among them the last one and one with a rare outcome', () => {
	const recording = new CommandRecording(32);
	for (let i = 1; i <= 100_000; i++) write(recording, 'a: b #1', i, i === 333 ? ['lost', 'last-page'] : ['lost']);
	const { trials, isSampled } = recording.plan();
	const faults = trials.map(describeCommandFault);
	expect([isSampled, recording.sites.length, faults.length]).toEqual([true, 1, 69]);
	expect(faults).toEqual(
		expect.arrayContaining(['write a: b #1 #333: power-failure last-page', 'write a: b #1 #100000: kill']),
	);
	expect(faults.map(parseCommandFault).map(describeCommandFault)).toEqual(faults);
});

it('limits the trials of many fault points', () => {
	const recording = new CommandRecording(1);
	for (let i = 0; i < 500; i++) write(recording, `file${i}`, 1, []);
	expect(recording.plan()).toMatchObject({ isSampled: true, trials: { length: 80 } });
});

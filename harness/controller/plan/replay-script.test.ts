import { expect, it } from 'vitest';
import { ControlRunError, type GeneratorEvent } from '../../model/index.ts';
import { type ReplayStep, replayScript } from './replay-script.ts';

type End = Pick<GeneratorEvent, 'type' | 'outcome'>;

function stepOf(f: string, from: number, to: number): ReplayStep {
	return { invocation: { f, value: null }, notBefore: from, threads: [0, 1], served: { from, to } };
}

/** The operations that succeed, each with its thread. */
function servedIn(steps: readonly ReplayStep[], endOf: (sent: string, served: readonly string[]) => End): string[] {
	const served: string[] = [];
	const script = replayScript(steps, undefined);
	for (let next = script.next(); !next.done;) {
		const { invocation, thread = 0 } = next.value;
		const sent = `${invocation.f} ${thread}`;
		const end = endOf(sent, served);
		if (end.type === 'ok') served.push(sent);
		next = script.next({ ...invocation, ...end, process: thread, time: 0 });
	}
	return served;
}

it('tries the threads until one is served', () => {
	const steps = [stepOf('put', 0, 1), stepOf('get', 2, 3)];
	expect(servedIn(steps, (sent) => ({ type: sent === 'put 0' ? 'fail' : 'ok' }))).toEqual(['put 1', 'get 0']);
});

it('changes the order only of concurrent operations', () => {
	const withDepositFrom = (time: number) =>
		servedIn([stepOf('withdraw', 0, 2), stepOf('deposit', time, 4)], (sent, served) => ({
			type: sent.startsWith('withdraw') && served.length === 0 ? 'fail' : 'ok',
		}));
	expect(withDepositFrom(1)).toEqual(['deposit 0', 'withdraw 0']);
	expect(withDepositFrom(3)).toEqual(['deposit 0']);
});

it('gives up if the system hangs', () => {
	expect(() => servedIn([stepOf('put', 0, 1)], () => ({ type: 'info', outcome: 'unavailable' }))).toThrow(
		ControlRunError,
	);
});

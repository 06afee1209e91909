import { expect, it } from 'vitest';
import { withSpec, wordsOfSpec } from './replay-command.ts';

const choices = [
	['nemesis', 'fault-point-kill,delay'],
	['schedule', 'when n1 reaches "serving sync ü": kill'],
	['tried-faults', '_H_A____I___:D_____f_HA__'],
] as const;

it('keeps what runs visible, and the rest in one argument', () => {
	const [client, seed, spec] = withSpec([['client', 'client.ts'], ...choices, ['seed', '4']]);
	expect([client, seed, spec?.[0]]).toEqual([['client', 'client.ts'], ['seed', '4'], 'spec']);
	expect(wordsOfSpec(spec![1])).toEqual(choices);
});

it('refuses a token that is cut or mistyped', () => {
	const token = withSpec(choices)[0]![1];
	const mistyped = `${token.slice(0, 20)}${token[20] === 'A' ? 'B' : 'A'}${token.slice(21)}`;
	for (const wrong of ['', 'spec.json', token.slice(0, -3), mistyped])
		expect(() => wordsOfSpec(wrong)).toThrow('Expected `--spec`');
});

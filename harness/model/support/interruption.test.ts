import { expect, it } from 'vitest';
import { nowUnlessInterrupted, throwIfInterrupted, unlessInterrupted, watchInterruption } from './interruption.ts';

it('ends a loop that never yields, but only while the signal is watched', () => {
	const controller = new AbortController();
	let polls = 0;
	{
		using _ = watchInterruption(controller.signal, () => ++polls === 3 && controller.abort(new Error('enough')));
		expect(() => {
			for (let i = 0; i < 10; i++) nowUnlessInterrupted();
		}).toThrow('enough');
	}
	throwIfInterrupted();
	expect(polls).toBe(3);
});

it('ends a wait', async () => {
	const controller = new AbortController();
	using _ = watchInterruption(controller.signal, () => {});
	expect(await unlessInterrupted(Promise.resolve(7))).toBe(7);
	const waiting = unlessInterrupted(new Promise(() => {}));
	controller.abort(new Error('enough'));
	await expect(waiting).rejects.toThrow('enough');
});

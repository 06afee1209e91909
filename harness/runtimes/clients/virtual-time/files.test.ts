import fs from 'node:fs';
import { access, open, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { inVirtualTime } from './fixtures/in-virtual-time.ts';

const small = new URL(import.meta.url);
const large = process.execPath;

it('file operations take no virtual time, and end in the order of their calls', async () => {
	const { result } = await inVirtualTime(
		() => () => {},
		async () => {
			const start = Date.now();
			const order = [] as string[];
			const done = (name: string) => () => order.push(`${name} ${Date.now() - start}`);
			await Promise.all([
				sleep(1).then(done('timer')),
				readFile(large).then(done('large')),
				access('/does/not/exist').catch(done('missing')),
				promisify(fs.stat)(small).then(done('callback')),
			]);
			return order;
		},
	);
	expect(result).toEqual(['large 0', 'missing 0', 'callback 0', 'timer 1']);
});

it('handles and streams read files without a timer firing in between', async () => {
	const { result } = await inVirtualTime(
		() => () => {},
		async () => {
			let ticks = 0;
			const timer = setInterval(() => ticks++, 1);
			const handle = await open(small);
			const whole = await handle.readFile('utf8');
			await handle.close();
			const streamed = (await fs.createReadStream(small, { encoding: 'utf8', highWaterMark: 256 }).toArray()).join('');
			clearInterval(timer);
			return { ticks, whole, streamed };
		},
	);
	const text = fs.readFileSync(small, 'utf8');
	expect(result).toEqual({ ticks: 0, whole: text, streamed: text });
});

import { expect, it } from 'vitest';
import { outdatedTags, placeLibraries } from './base-image.ts';

const now = 1_000_000;
const image = (tag: string, ageSeconds: number) => ({ Created: now - ageSeconds, RepoTags: [`faultline-base:${tag}`] });

it('keeps the newest image of any age, and all recent ones', () => {
	const old = image('old', 90_000);
	expect(outdatedTags([], now)).toEqual([]);
	expect(outdatedTags([old], now)).toEqual([]);
	expect(outdatedTags([old, image('older', 100_000)], now)).toEqual(['faultline-base:older']);
	expect(outdatedTags([image('just', 60), old, image('new', 5)], now)).toEqual(['faultline-base:old']);
});

it('ignores an image without a tag', () => {
	expect(outdatedTags([image('new', 5), { Created: 0, RepoTags: null }], now)).toEqual([]);
});

it('puts a library that only the cache of the host finds beside the C library', () => {
	const kept = ['/lib/x/libc.so.6', '/lib/x/libz.so.1', '/lib64/ld-linux-x86-64.so.2', '/opt/lib/libz.so.1'];
	expect(Object.fromEntries(placeLibraries([...kept, '/opt/lib/libatomic.so.1']))).toEqual({
		...Object.fromEntries(kept.map((path) => [path, path])),
		'/lib/x/libatomic.so.1': '/opt/lib/libatomic.so.1',
	});
});

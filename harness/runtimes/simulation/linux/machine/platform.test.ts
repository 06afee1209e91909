import { expect, it } from 'vitest';
import { whyWrongPlatform } from './platform.ts';

it('accepts Linux with x86-64', () => {
	expect(whyWrongPlatform({ platform: 'linux', arch: 'x64' })).toBeUndefined();
});

it.each(['darwin', 'win32'] as const)('names the way through a container on %s', (platform) => {
	expect(whyWrongPlatform({ platform, arch: 'x64' })).toContain(
		'`docker run --rm -it --security-opt seccomp=unconfined --security-opt systempaths=unconfined --shm-size 4g -v "$PWD:/project" -w /project node:26 npx faultline …`',
	);
});

it.each(['linux', 'darwin'] as const)('asks for another processor on %s with ARM', (platform) => {
	expect(whyWrongPlatform({ platform, arch: 'arm64' })).toMatch(/this is \w+ on arm64. Use an x86-64 host/);
});

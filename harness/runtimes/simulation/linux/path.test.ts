import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { filesOfProgram } from '../../../controller/store/identity/program-files.ts';
import type { ServerProgram } from '../../../model/index.ts';
import { createRuntime } from '../../index.ts';
import { standardFolders } from '../../shared/host/search-path.ts';
import { python, whyNoPython } from './fixtures/python.ts';
import { runPrograms } from './fixtures/run-programs.ts';

const processes = createRuntime({ runtime: 'process' });
const hasProcesses = processes.runs({ kind: 'server', port: 1, command: () => ['sh'] }).supported;
const wait = 'echo done; sleep 9999';

// The simulation hides /tmp, and /dev/shm is another file system as well.
describe.skipIf(whyNoPython !== undefined).each(['/var/tmp', '/tmp', '/dev/shm'])('a build in %s', (parent) => {
	let folder: string;
	beforeEach(() => {
		folder = realpathSync(mkdtempSync(join(parent, 'other-build-')));
	});
	afterEach(() => {
		vi.unstubAllEnvs();
		rmSync(folder, { recursive: true });
	});

	function write(name: string, text: string, mode = 0o755): string {
		const file = join(folder, name);
		mkdirSync(dirname(file), { recursive: true });
		writeFileSync(file, text, { mode });
		return file;
	}
	const setPath = (...folders: readonly string[]): void =>
		void vi.stubEnv('PATH', [...folders, ...standardFolders].join(':'));
	const linesOf = async (...command: readonly string[]): Promise<readonly string[]> =>
		(await runPrograms({ commands: [command] })).lines;
	const recorded = (...command: readonly string[]): readonly string[] =>
		filesOfProgram({ kind: 'server', port: 1, command: () => command } satisfies ServerProgram, 'sim');

	/** A script with the name of an installed program, which reads a file of its own installation. */
	function release(name: string): string {
		write(`${name}/lib/version`, `${name}\n`);
		return write(`${name}/bin/python3`, `#!/bin/sh\ncat "$(dirname "$0")/../lib/version"\n[ "$1" ] || { ${wait}; }\n`);
	}

	it('runs if it is first in PATH, directly, in a shell and in a script, and is recorded', async () => {
		const build = release('new');
		const script = write('new/start.sh', '#!/bin/sh\ncd /\nLEVEL=1 exec env python3\n');
		setPath(dirname(build), dirname(release('old')));
		for (const command of [['python3'], ['sh', '-c', 'true && exec python3'], ['bash', script]]) {
			expect(await linesOf(...command)).toEqual(['new']);
			expect(recorded(...command)).toContain(build);
		}
	});

	it.skipIf(!hasProcesses)('runs as a process too', async () => {
		setPath(dirname(release('new')));
		const program: ServerProgram = {
			kind: 'server',
			port: 1,
			command: () => ['sh', '-c', 'python3'],
			isReady: async () => true,
		};
		const cluster = await processes.deploy({ runId: `path-${process.pid}`, seed: '1', nodes: ['n1'], program });
		try {
			await expect.poll(() => cluster.logTail('n1', 10).join('\n')).toContain('\nnew\ndone');
		} finally {
			await cluster.shutdown();
		}
	});

	it('does not run if it comes later in PATH, or is not executable', async () => {
		write('plain/python3', 'no program', 0o644);
		setPath(join(folder, 'plain'), '/usr/bin', dirname(release('new')));
		const command = ['sh', '-c', `python3 -c 'print(1 + 1)'; ${wait}`];
		expect(await linesOf(...command)).toEqual(['2']);
		expect(recorded(...command).filter((file) => file.startsWith(folder))).toEqual([]);
	});

	it('may be a binary behind a link, in a relative folder of PATH, and is there after a power failure', async () => {
		copyFileSync('/bin/echo', write('release/bin/say', ''));
		mkdirSync(join(folder, 'links'));
		symlinkSync('../release/bin/say', join(folder, 'links/echo-server'));
		setPath(relative(process.cwd(), join(folder, 'links')));
		const fault = { kind: 'crash', nodes: ['n1'], unsynced: 'lost' } as const;
		const { lines } = await runPrograms({ commands: [['sh', '-c', `echo-server up; ${wait}`]], fault });
		expect(lines).toEqual(['up']);
	});

	it('runs in `setup`, whose cached files belong to one build', async () => {
		const setup = ['sh', '-c', 'python3 once >version'];
		for (const name of ['old', 'new']) {
			setPath(dirname(release(name)));
			const commands = [['sh', '-c', `cat version; ${wait}`]];
			expect((await runPrograms({ commands, setup, dataFolder: '/data' })).lines).toEqual([name]);
		}
	});

	it('may be the Python of a virtual environment', async () => {
		write('venv/pyvenv.cfg', 'home = /usr/bin\n');
		mkdirSync(join(folder, 'venv/bin'));
		symlinkSync(python, join(folder, 'venv/bin/python3'));
		setPath(join(folder, 'venv/bin'));
		const command = `python3 -c 'import sys; print(sys.prefix)'; ${wait}`;
		expect(await linesOf('sh', '-c', command)).toEqual(['/faultline/opt/python3']);
	});

	it('may be the version that pyenv selects', async () => {
		const build = release('3.14');
		const manager = write('pyenv/libexec/pyenv', `#!/bin/sh\necho "${folder}/$PYENV_VERSION"\n`);
		write('pyenv/shims/python3', `#!/bin/sh\nprogram=python3\nexec "${manager}" exec "$program" "$@"\n`);
		vi.stubEnv('PYENV_VERSION', '3.14');
		setPath(join(folder, 'pyenv/shims'));
		expect(await linesOf('python3')).toEqual(['3.14']);
		expect(recorded('python3')).toContain(build);
	});

	it('does not change a run that does not use it', async () => {
		const commands = [['sh', '-c', `date +%N; echo $PATH; cat /proc/self/environ | wc -c; date +%N; ${wait}`]];
		setPath();
		const without = await runPrograms({ commands });
		setPath(join(folder, 'missing'), dirname(release('new')));
		expect(await runPrograms({ commands })).toEqual(without);
	});
});

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { outputMarker } from '../../shared/host/output-marker.ts';
import { python, whyNoPython } from './fixtures/python.ts';
import { runPrograms } from './fixtures/run-programs.ts';
import { whyNoLinuxSimulation } from './index.ts';

function enterNewProject(): string {
	const project = mkdtempSync(join(tmpdir(), 'faultline-project-'));
	const cwd = vi.spyOn(process, 'cwd').mockReturnValue(project);
	onTestFinished(() => {
		cwd.mockRestore();
		rmSync(project, { recursive: true });
	});
	return project;
}

it.skipIf(whyNoLinuxSimulation() !== undefined)(
	'a relative path in a command means a file of the current folder',
	async () => {
		const script = relative(process.cwd(), fileURLToPath(new URL('fixtures/hello.sh', import.meta.url)));
		const { lines } = await runPrograms({ commands: [['sh', script]], dataFolder: '/data' });
		expect(lines).toEqual(['hello from hello.sh']);
	},
);

it.skipIf(whyNoLinuxSimulation() !== undefined)('a folder that the program does not see ends the run', async () => {
	const run = runPrograms({ commands: [['sh', '-c', 'sleep 1000']], dataFolder: '/tmp/faultline-missing' });
	await expect(run).rejects.toThrow('does not see the folder /tmp/faultline-missing');
});

it.skipIf(whyNoLinuxSimulation() !== undefined)(
	'a power failure loses unsynced files of a project in /tmp',
	async () => {
		const project = mkdtempSync(join(tmpdir(), 'faultline-project-'));
		const cwd = vi.spyOn(process, 'cwd').mockReturnValue(project);
		try {
			const script = 'cat synced unsynced; echo 1 >unsynced; echo 1 >synced; sync synced; echo done; sleep 1000';
			const { lines } = await runPrograms({
				commands: [['sh', '-c', script]],
				dataFolder: project,
				fault: { kind: 'crash', nodes: ['n1'], unsynced: 'lost' },
			});
			expect(lines).toEqual(['1']);
		} finally {
			cwd.mockRestore();
			rmSync(project, { recursive: true });
		}
	},
);

it.skipIf(whyNoPython !== undefined)(
	"a program that searches the project does not see Faultline's output",
	async () => {
		const project = enterNewProject();
		const script = readFileSync(new URL('fixtures/search_project.py', import.meta.url), 'utf8');
		const search = async () => (await runPrograms({ commands: [[python, '-uc', script]], dataFolder: project })).lines;
		mkdirSync(join(project, 'src'));
		utimesSync(project, 1000, 1000);
		const before = await search();
		expect(before.slice(0, 3)).toEqual(["['./src']", '. .. src', '. .. src']);
		expect(before.at(-1)).toBe('links of its own folder: 3');

		for (const out of ['runs', 'src/other-runs']) {
			mkdirSync(join(project, out, 'first-run'), { recursive: true });
			writeFileSync(join(project, out, outputMarker), '');
		}
		expect(await search()).toEqual(before);

		rmSync(join(project, 'runs', outputMarker));
		expect((await search())[0]).toBe("['./runs', './runs/first-run', './src']");
	},
);

it.skipIf(whyNoPython !== undefined)(
	'Python reads the bytecode of installed packages, and not what an earlier run on the host has left in the project',
	async () => {
		const project = enterNewProject();
		const packages = join(project, '.venv/lib/site-packages');
		mkdirSync(packages, { recursive: true });
		const modules = [join(project, 'own.py'), join(packages, 'installed.py')];
		// Such bytecode is used whatever its source says.
		const compile = (file: string): void => {
			writeFileSync(file, 'origin = "bytecode"');
			execFileSync(python, ['-m', 'compileall', '-q', '--invalidation-mode', 'unchecked-hash', file]);
		};
		const script = [
			`import os, sys, time; sys.path.append("${packages}"); import own, installed`,
			'print(own.origin, installed.origin, sorted(os.listdir())); print(time.time_ns()); print("done"); time.sleep(1e6)',
		].join('\n');
		const start = async () => {
			for (const file of modules) {
				writeFileSync(file, 'origin = "source"');
				utimesSync(file, 1000, 1000);
			}
			return (await runPrograms({ commands: [[python, '-uc', script]], dataFolder: project })).lines;
		};
		compile(modules[1]!);
		const before = await start();
		expect(before[0]).toBe("source bytecode ['.venv', 'own.py']");
		compile(modules[0]!);
		expect(await start()).toEqual(before);
	},
);

it.skipIf(whyNoLinuxSimulation() !== undefined)("a change updates the mtime of a host's file or folder", async () => {
	const project = enterNewProject();
	mkdirSync(join(project, 'folder'));
	writeFileSync(join(project, 'file'), '');
	utimesSync(join(project, 'file'), 1000, 1000);
	const changes = ['touch folder/new; echo 1 >>file', 'rm folder/new; echo 2 >>file', 'touch -d @5 folder file'];
	const script = `for change in "$@"; do sleep 10; eval "$change"; echo $(stat -c %Y folder file); done; echo done; sleep 1000`;
	const { lines } = await runPrograms({ commands: [['sh', '-c', script, 'sh', ...changes]], dataFolder: project });
	expect(lines).toEqual(['1767225610 1767225610', '1767225620 1767225620', '5 5']);
});

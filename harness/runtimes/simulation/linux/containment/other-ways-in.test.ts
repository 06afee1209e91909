import { readdirSync, readFileSync, statSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Storage } from '../../../../model/index.ts';
import { newRunId } from '../../../contract/node-programs.ts';
import { processRuntime } from '../../../index.ts';
import { whyNoServers } from '../../../process/servers/supports.ts';
import { ExportedFiles } from '../../exported-files.ts';
import { FileStore } from '../../os/files/file-store.ts';
import { FileSystem } from '../../os/files/file-system.ts';
import { python, whyNoPython } from '../fixtures/python.ts';
import { runPrograms } from '../fixtures/run-programs.ts';
import { breakOut } from './fixtures/attacks.ts';
import { halted } from './fixtures/halted.ts';
import { makeVictims } from './fixtures/victims.ts';

const uid = process.getuid?.() ?? -1;
const gid = process.getgid?.() ?? -1;

describe.skipIf(whyNoPython !== undefined)('a simulated machine', () => {
	it('has files that only its user can read', async () => {
		let modes: readonly string[] = [];
		await halted(async () => {
			const own = readdirSync('/dev/shm').filter((name) => name.startsWith(`faultline-${process.pid}-`));
			expect(own.map((name) => readFileSync(`/dev/shm/${name}/upper/etc/app/password`, 'utf8'))).toEqual(['secret\n']);
			modes = own.map((name) => (statSync(`/dev/shm/${name}`).mode & 0o777).toString(8));
		});
		expect(modes).toEqual(['700']);
	});

	it('does not follow the links that a setup has left', async () => {
		using victims = await makeVictims(uid, gid);
		const before = victims.state();
		const script = `ln -s ${victims.folder}/precious link; ln -s ${victims.folder} /etc/app; ln -sf ${victims.folder}/precious /etc/hosts`;
		const { lines } = await runPrograms({
			setup: ['sh', '-c', script],
			commands: [['sh', '-c', 'cat link; grep -c 127.0.0.1 /etc/hosts; echo done; sleep 1000']],
			dataFolder: '/data',
		});
		expect(lines).toEqual(['precious', '1']);
		expect(victims.state()).toEqual(before);
	});
});

it.skipIf(process.platform !== 'linux')(
	'links in the exported files of a WASI program stay in their folder',
	async () => {
		using victims = await makeVictims(uid, gid);
		const before = victims.state();
		const disk: Storage = { list: () => [], read: () => [], append() {}, replace() {}, remove() {}, sync() {} };
		const files = new FileSystem(new FileStore(disk));
		const place = (path: string) => files.find(files.root, path);
		files.create(place('own'), 'file');
		files.createSymlink(place('tmp/absolute'), '/own');
		files.createSymlink(place('host'), `${victims.folder}/precious`);
		files.createSymlink(place('up'), `../../../../../..${victims.folder}/precious`);
		using exported = ExportedFiles.ofFileSystem('n1', files);
		expect(await exported.execute(['sh', '-c', '[ -f tmp/absolute ] && [ ! -e host ] && [ ! -e up ]'])).toBe(0);
		expect(victims.state()).toEqual(before);
	},
);

it.skipIf((whyNoPython ?? whyNoServers()) !== undefined)(
	'a server of the process runtime stays in its root',
	async () => {
		using victims = await makeVictims(uid, gid);
		const before = victims.state();
		const listen = 'import socket, time; server = socket.create_server(("", 3001)); time.sleep(1000)';
		const command = () => [python, '-c', `${breakOut}\n${listen}`, victims.folder];
		const program = { kind: 'server', port: 3001, command } as const;
		const cluster = await processRuntime.deploy({ runId: newRunId(), seed: '1', nodes: ['n1'], program, faults: [] });
		await cluster.shutdown();
		expect(victims.state()).toEqual(before);
	},
);

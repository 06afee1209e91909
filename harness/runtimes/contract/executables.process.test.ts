import { afterEach, describe, expect, it } from 'vitest';
import type { Cluster } from '../cluster.ts';
import { createProcessRuntime, processRuntime } from '../index.ts';
import { isRunning } from '../shared/host/process-identity.ts';
import { describeExecutableContract, ExecutableSession, executableDeployment } from './executables.ts';
import { newRunId } from './node-programs.ts';

describeExecutableContract(processRuntime, newRunId);

describe('a misbehaving executable', () => {
	let cluster: Cluster | undefined;

	afterEach(async () => {
		await cluster?.shutdown();
		cluster = undefined;
	});

	const deployOne = async (): Promise<ExecutableSession> => {
		cluster = await processRuntime.deploy({ ...executableDeployment(newRunId()), nodes: ['n0'] });
		return new ExecutableSession(cluster);
	};

	it('dies with all its child processes', async () => {
		const session = await deployOne();
		const pid = (await session.ask('n0', 'child'))?.['pid'] as number;
		expect(isRunning(pid)).toBe(true);
		await session.during({ kind: 'crash', nodes: ['n0'] }, async () => {
			await expect.poll(() => isRunning(pid)).toBe(false);
		});
	});

	it('is paused while it starts another program', async () => {
		const { program } = executableDeployment(newRunId());
		const file = program.kind === 'executable' ? program.command[0] : '';
		// A shell waits in the kernel until its child has begun.
		const command = ['sh', '-c', `(while :; do /bin/true; done) & exec ${file}`] as const;
		cluster = await processRuntime.deploy({ ...executableDeployment(newRunId(), command), nodes: ['n0'] });
		const session = new ExecutableSession(cluster);
		for (let i = 0; i < 20; i++) await session.during({ kind: 'pause', nodes: ['n0'] }, async () => {});
		expect(await session.ask('n0', 'state')).toBeDefined();
	});

	it.each([
		[
			'text that is not JSON',
			{ text: 'hello\n' },
			/Node n0 violated the protocol: .*one line of JSON, got `hello`[\s\S]*n0 starts/,
		],
		[
			'JSON that is not a message',
			{ text: '{"a":1}\n' },
			/Expected a message \{"src", "dest", "body": .* got `\{"a":1\}`/,
		],
		[
			'a message of an unknown node',
			{ text: '{"src":"n7","dest":"c1","body":{"type":"x"}}\n' },
			/Expected messages from n0, got one from `n7`, which does not exist/,
		],
	])('prints %s: the run ends with this reason', async (_, fields, message) => {
		const session = await deployOne();
		await expect(session.ask('n0', 'print', fields)).rejects.toMatchObject({
			reason: 'protocol-broken',
			message: expect.stringMatching(message),
		});
	});

	it('writes a message of 100 MB: the run ends with the limit', async () => {
		const session = await deployOne();
		await expect(session.ask('n0', 'long', { length: 100_000_000 })).rejects.toMatchObject({
			reason: 'protocol-broken',
			message: expect.stringMatching(/a message of at most 32 MB, got a longer line that starts with `\{"src":"n0"/),
		});
	});

	it('floods its stdout: time passes, and the run ends', async () => {
		const session = await deployOne();
		await session.ask('n0', 'flood', {}, 300);
		for (let i = 0; i < 5; i++) await session.ask('n0', 'state', {}, 100);
	});

	it('sends to a node that does not exist: the run ends with the names of the nodes', async () => {
		const session = await deployOne();
		await expect(session.ask('n0', 'tell', { peer: 'n1' })).rejects.toMatchObject({
			reason: 'protocol-broken',
			message: expect.stringMatching(/Node n0 sent `heard` to `n1`.*The nodes are n0\. .*`--nodes n1\.\.n1`/),
		});
	});

	it('may forward a message with its original sender', async () => {
		cluster = await processRuntime.deploy({ ...executableDeployment(newRunId()), nodes: ['n0', 'n1'] });
		const session = new ExecutableSession(cluster);
		await session.ask('n0', 'print', {
			text: '{"src":"n1","dest":"n1","body":{"type":"heard","value":"forwarded"}}\n',
		});
		await expect.poll(() => session.ask('n1', 'state')).toMatchObject({ heard: ['forwarded'] });
	});

	it('exits: the run ends with the code and the end of its log', async () => {
		const session = await deployOne();
		await expect(session.ask('n0', 'exit', { code: 3 })).rejects.toMatchObject({
			reason: 'node-exited',
			message: expect.stringMatching(/Node n0 exited with code 3 by itself[\s\S]*n0 starts/),
		});
	});

	it.each([
		['exits at once', ['sh', '-c', 'echo no luck >&2; exit 7'], /exited with code 7 before it was ready[\s\S]*no luck/],
		[
			'never answers `init`',
			['sh', '-c', 'echo thinking >&2; sleep 100'],
			/did not answer `init` within 5000 ms[\s\S]*thinking/,
		],
		['prints text', ['sh', '-c', 'echo hello; sleep 100'], /violated the protocol: .*got `hello`/],
		[
			'answers `init` with an error',
			[
				'sh',
				'-c',
				'read line; echo \'{"src":"n0","dest":"controller","body":{"type":"error","in_reply_to":1,"code":13,"text":"no"}}\'; sleep 100',
			],
			/answered `init` with an error: .*"code":13/,
		],
	] as const)('%s: it is not deployed', async (_, command, message) => {
		const runtime = createProcessRuntime({ readyTimeoutMs: 5_000 });
		const deployment = { ...executableDeployment(newRunId(), command), nodes: ['n0'] };
		await expect(runtime.deploy(deployment)).rejects.toThrow(message);
	});

	it('is refused before the run if it cannot be started', () => {
		const whyNot = (file: string) => processRuntime.runs({ kind: 'executable', command: [file] });
		expect(whyNot('./nothing-here')).toMatchObject({ reason: 'there is no file `./nothing-here`' });
		expect(whyNot('./harness')).toMatchObject({ reason: '`./harness` is a folder' });
		expect(whyNot('./package.json')).toMatchObject({
			reason: '`./package.json` is not executable: `chmod +x ./package.json`',
		});
		expect(whyNot('no-such-command')).toMatchObject({ reason: 'there is no command `no-such-command`' });
		expect(whyNot('sh')).toEqual({ supported: true });
	});
});

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { leftovers } from '../fixtures/process-leftovers.ts';
import { createProcessRuntime, processRuntime } from '../index.ts';
import { deploymentOf, describeRuntimeContract, newRunId } from './node-programs.ts';

describeRuntimeContract('process', {
	createRuntime: () => processRuntime,
	throwingProgram: 'node-exited',
	throwingStart: 'node-not-ready',
	unsynced: 'lost',
	tears: true,
	links: 'messages',
	disks: 'emulated',
	leftovers,
});

it("reports how long it waited for a hanging node, with the node's log", async () => {
	const runId = newRunId();
	const runtime = createProcessRuntime({ readyTimeoutMs: 5_000 });
	await expect(runtime.deploy(deploymentOf(runId, 'hangs'))).rejects.toMatchObject({
		reason: 'node-not-ready',
		message: expect.stringMatching(/did not answer `init` within 5000 ms[\s\S]*about to hang/),
	});
	expect(leftovers(runId)).toEqual([]);
});

it('writes the logs of nodes to the folder of the run, and keeps the last lines', async () => {
	const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
	const cluster = await processRuntime.deploy({ ...deploymentOf(newRunId()), directory });
	await expect.poll(() => cluster.logTail('n2', 1)).toEqual([expect.stringContaining('n2 starts')]);
	await cluster.shutdown();
	expect(readFileSync(join(directory, 'nodes', 'n2.log'), 'utf8')).toMatch(
		/faultline: start\n.* n2 starts\n.*faultline: SIGKILL\n$/,
	);
	rmSync(directory, { recursive: true });
});

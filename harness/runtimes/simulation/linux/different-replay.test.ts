import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { registry } from '../../../../registry.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { firstDifferentSyscall } from '../../../controller/replay/first-different-syscall.ts';
import { replay } from '../../../controller/replay/replay.ts';
import { runTest } from '../../../controller/run-test.ts';
import { versions } from '../../../controller/store/versions.ts';
import { simulation } from '../../index.ts';
import { whyNoPython } from './fixtures/python.ts';

/** Its replies contain the host's inode number of a pipe, which is different in every run. */
const program = `
import json, os, sys
leak = open('/proc/self/fdinfo/%d' % os.pipe()[0]).read()
node = None
for line in sys.stdin:
    request = json.loads(line)
    body = request['body']
    node = body.get('node_id', node)
    reply = {'type': body['type'] + '_ok', 'in_reply_to': body['msg_id'], 'echo': body.get('echo'), 'leak': leak}
    print(json.dumps({'src': node, 'dest': request['src'], 'body': reply}), flush=True)
`;

it.skipIf(whyNoPython !== undefined)(
	'the verdict names a read that depends on the host, and a replay finds the first syscall that differs',
	async () => {
		// Beside the sources, because a program has its own files in /tmp.
		const folder = mkdtempSync(join(process.cwd(), 'runs-different-replay-'));
		onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
		const out = mkdtempSync(join(folder, 'out-'));
		const node = join(folder, 'node.py');
		writeFileSync(node, program);
		const wanted = { system: `python3 ${node}`, workload: 'echo', runtime: 'sim', nemeses: [], nodeCount: 1 } as const;
		const options = resolveOptions({ ...wanted, timeMs: 200, recoveryMs: 0 }, registry, () => '1');
		const environment = { registry, versions, runtime: simulation };

		const { directory = '', verdict } = await runTest(options, { ...environment, out });
		expect(verdict.unsimulated).toContainEqual(
			expect.objectContaining({ call: 'read /proc/self/fdinfo/N', result: 'host-dependent' }),
		);
		expect(await replay(directory, environment)).toMatchObject({ identical: false, isUnexplained: true });
		const lines = (await firstDifferentSyscall(options, environment))?.split('\n') ?? [];
		const read = String.raw`n0 python\S* \(pid \d+, thread \d+\) at 0\.\d{9} s: read\(\d+</proc/\d+/fdinfo/\d+>, "pos:.* = \d+$`;
		expect(lines.slice(-2)).toEqual([1, 2].map((run) => expect.stringMatching(`^  run ${run}: ${read}`)));
	},
);

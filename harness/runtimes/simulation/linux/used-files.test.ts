import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { registry } from '../../../../registry.ts';
import { resolveOptions } from '../../../controller/prepare/resolve-options.ts';
import { replay } from '../../../controller/replay/replay.ts';
import { runTest } from '../../../controller/run-test.ts';
import { changesSince, describeChanges } from '../../../controller/store/identity/changes.ts';
import { loadTest } from '../../../controller/store/load-run.ts';
import { versions } from '../../../controller/store/versions.ts';
import { simulation } from '../../index.ts';
import { whyNoPython } from './fixtures/python.ts';

/** Loads a module whose name no text contains, as programs load plug-ins. */
const program = `
import importlib, json, sys
limits = importlib.import_module('li' + 'mits')
node = None
for line in sys.stdin:
    request = json.loads(line)
    body = request['body']
    node = body.get('node_id', node)
    reply = {'type': body['type'] + '_ok', 'in_reply_to': body['msg_id'], 'echo': limits.cut(body.get('echo'))}
    print(json.dumps({'src': node, 'dest': request['src'], 'body': reply}), flush=True)
`;

let folder: string;
beforeAll(() => {
	// Beside the sources, because a program has its own files in /tmp.
	folder = mkdtempSync(join(process.cwd(), 'runs-used-files-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.skipIf(whyNoPython !== undefined)(
	'a run lists the host files that its programs have used, and a replay says which one has changed',
	async () => {
		const node = join(folder, 'node.py');
		const limits = join(folder, 'limits.py');
		writeFileSync(node, program);
		writeFileSync(limits, 'cut = lambda text: text');
		const wanted = { system: `python3 ${node}`, workload: 'echo', runtime: 'sim', nemeses: [], timeMs: 500 } as const;
		const options = resolveOptions({ ...wanted, recoveryMs: 0 }, registry, () => '1');
		const environment = { registry, versions, runtime: simulation };
		const { directory = '' } = await runTest(options, { ...environment, out: join(folder, 'runs') });

		const { build } = loadTest(directory);
		const files = Object.entries(build?.computer ?? {}).flatMap(([place, hashes]) =>
			Object.keys(hashes).map((name) => join(place, name)),
		);
		const names = files.map((file) => file.split('/').at(-1));
		expect(names).toEqual(expect.arrayContaining(['limits.py', 'libc.so.6', 'decoder.py']));
		expect(names.filter((name) => name?.endsWith('.pyc'))).toEqual([]);
		expect(files.filter((file) => /^\/(proc|dev|tmp)\//.test(file))).toEqual([]);
		expect((await replay(directory, environment)).difference).toBeNull();

		writeFileSync(limits, 'cut = lambda text: text and text[:1]');
		expect((await replay(directory, environment)).difference).toMatch(/ Since the run, \S*limits\.py has changed\.$/);
		rmSync(limits);
		expect(describeChanges(await changesSince(build, options, registry))).toMatch(/^\S*limits\.py is missing$/);
	},
);

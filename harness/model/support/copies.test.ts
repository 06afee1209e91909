import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { afterAll, expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'faultline-copies-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('recognises classes of another copy of the package', async () => {
	const entries = {
		checkers: '../../../checkers/index.ts',
		model: '../index.ts',
		runtime: '../../runtimes/runtime-error.ts',
	};
	for (const [name, entry] of Object.entries(entries)) {
		await build({
			entryPoints: [fileURLToPath(new URL(entry, import.meta.url))],
			bundle: true,
			platform: 'node',
			format: 'esm',
			outfile: join(folder, `${name}.mjs`),
		});
	}
	const script = `
		import * as checkers from './checkers.mjs';
		import { History, HistoryError, UsageError } from './model.mjs';
		import * as model from './model.mjs';
		import * as otherModel from './model.mjs?again';
		import { RuntimeError } from './runtime.mjs';
		import { RuntimeError as Other } from './runtime.mjs?again';
		const history = new History();
		const add = (type, f, value) => history.append({ time: 0, process: 0, type, f, value });
		for (const [f, value] of [['write', 1], ['read', 2]]) add('invoke', f, f === 'read' ? null : value), add('ok', f, value);
		const { valid } = await checkers.checkLinearizable(history, { model: 'register' });
		const caught = async (events) => checkers.checkLinearizable(events, { model: 'regster' }).catch((error) => error);
		const mistake = await caught([]);
		const malformed = await checkers.checkLinearizable([{ process: 0, type: 'ok', f: 'read' }], { model: 'register' }).catch((error) => error);
		const ownModel = new checkers.ModelError('mine');
		console.log(JSON.stringify([
			valid,
			mistake instanceof UsageError, ownModel instanceof UsageError, malformed instanceof HistoryError,
			new Other('no-engine', '') instanceof RuntimeError,
			mistake instanceof checkers.ModelError, new Error('') instanceof UsageError, null instanceof UsageError,
			Object.keys(model).filter((name) => model[name].prototype instanceof Error && !(Object.create(otherModel[name].prototype) instanceof model[name])),
		]));`;
	writeFileSync(join(folder, 'script.mjs'), script);
	const printed = execFileSync(process.execPath, ['script.mjs'], { cwd: folder, encoding: 'utf8' });
	expect(JSON.parse(printed)).toEqual([false, true, true, true, true, false, false, false, []]);
});

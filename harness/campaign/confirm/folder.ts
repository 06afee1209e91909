import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { archiveOf, storedFilesOf } from './archive.ts';
import type { Plan } from './plan.ts';
import { answersModule } from './python/answers-module.ts';
import { programModule } from './python/program-module.ts';
import { sandboxModule } from './python/sandbox-module.ts';
import { trialsModule } from './python/trials-module.ts';
import { archiveNames, type Endpoint, scriptOf } from './script.ts';
import { ScriptSecrets } from './secrets.ts';

const modules = { answers: answersModule, program: programModule, sandbox: sandboxModule, trials: trialsModule };

/** Writes `reproduce.py` and the files that it needs to an empty folder. Returns what it knows about the secrets in them. */
export async function writeScript(folder: string, plan: Plan, endpoint: Endpoint): Promise<ScriptSecrets> {
	const secrets = new ScriptSecrets();
	const files = storedFilesOf(plan.files);
	const hasFiles = files.length > 0 || plan.damage !== undefined;
	const archives = [
		...(hasFiles ? [[archiveNames.start, files] as const] : []),
		...(plan.damage ? [[archiveNames.control, storedFilesOf(plan.damage.before)] as const] : []),
	];
	for (const [name, stored] of archives) {
		for (const { path, content, bytes } of stored)
			for (const part of [path, content, bytes]) secrets.inspectFile(Buffer.from(part));
		writeFileSync(join(folder, name), await archiveOf(stored));
	}
	const { text, data } = scriptOf(plan, endpoint, hasFiles, (given) => secrets.hide(given));
	writeFileSync(join(folder, 'reproduce.py'), text, { mode: 0o755 });
	if (data.length > 0) writeFileSync(join(folder, 'data.json'), JSON.stringify(data, null, 1));
	mkdirSync(join(folder, 'lib'));
	for (const [name, source] of Object.entries(modules)) writeFileSync(join(folder, 'lib', `${name}.py`), source);
	return secrets;
}

/** Removes the folder of an earlier script. Throws for a folder with anything else, which may be the user's. */
export function removeScript(folder: string): void {
	if (!existsSync(folder)) return;
	if (!existsSync(join(folder, 'lib', 'trials.py')))
		throw new Error(`${folder} exists, and is not a folder of Faultline`);
	rmSync(folder, { recursive: true });
}

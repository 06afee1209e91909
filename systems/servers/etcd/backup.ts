import { createHash } from 'node:crypto';
import type { Action, ActionContext } from '../../../harness/model/index.ts';
import { storedValue } from '../shared/stored-value.ts';
import { post } from './gateway.ts';
import { canRestore, restoreSnapshot } from './restore.ts';
import { keysOfSnapshot } from './snapshot-file.ts';

const checksumBytes = 32;

interface Snapshot {
	readonly file: Buffer;
	/** The version of the member that has written it. */
	readonly version: string;
}

/** `etcdctl snapshot save` and `restore`. If the host lacks the tools of that version, the keys are read from the file. */
export const backup: Action = {
	run: saveSnapshot,
	async restore(context, saved) {
		const { file, version } = saved as Snapshot;
		const keys = canRestore(context, version) ? restoreSnapshot(context, file) : keysOfSnapshot(file);
		return Object.fromEntries([...keys].map(([key, text]) => [key, storedValue(text)]));
	},
};

async function saveSnapshot({ http, node }: ActionContext): Promise<Snapshot> {
	const { version = '' } = await post(http, node, 'maintenance/status', {});
	// A snapshot has the state of one member. A linearizable read waits until that member has caught up.
	await post(http, node, 'kv/range', { key: btoa('none') });
	const { text } = await http(node, 'POST', '/v3/maintenance/snapshot', '{}');
	const file = Buffer.concat(text.trim().split('\n').map(blobOf));
	const checksum = createHash('sha256').update(file.subarray(0, -checksumBytes)).digest();
	if (checksum.equals(file.subarray(-checksumBytes))) return { file, version };
	throw new Error('the snapshot does not end with its checksum');
}

function blobOf(line: string): Buffer {
	const { result } = JSON.parse(line) as { readonly result?: { readonly blob?: string } };
	if (result === undefined) throw new Error(line);
	return Buffer.from(result.blob ?? '', 'base64');
}

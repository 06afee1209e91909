import { createHash } from 'node:crypto';
import type { Action, ActionContext } from '../../../harness/model/index.ts';
import { storedValue } from '../shared/stored-value.ts';
import { post } from './gateway.ts';
import { keysOfSnapshot } from './snapshot-file.ts';

const checksumBytes = 32;

/** `etcdctl snapshot save`. A restore by etcd needs a new cluster, so the keys are read from the file. */
export const backup: Action = {
	run: saveSnapshot,
	async restore(_, file) {
		return Object.fromEntries([...keysOfSnapshot(file as Buffer)].map(([key, text]) => [key, storedValue(text)]));
	},
};

async function saveSnapshot({ http, node }: ActionContext): Promise<Buffer> {
	// A snapshot has the state of one member. A linearizable read waits until that member has caught up.
	await post(http, node, 'kv/range', { key: btoa('none') });
	const { text } = await http(node, 'POST', '/v3/maintenance/snapshot', '{}');
	const bytes = Buffer.concat(text.trim().split('\n').map(blobOf));
	const file = bytes.subarray(0, -checksumBytes);
	if (createHash('sha256').update(file).digest().equals(bytes.subarray(-checksumBytes))) return file;
	throw new Error('the snapshot does not end with its checksum');
}

function blobOf(line: string): Buffer {
	const { result } = JSON.parse(line) as { readonly result?: { readonly blob?: string } };
	if (result === undefined) throw new Error(line);
	return Buffer.from(result.blob ?? '', 'base64');
}

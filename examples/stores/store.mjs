// A file for each key, behind the protocol of the workload `store`: docs/stores.md.
import fs from 'node:fs';
import { createInterface } from 'node:readline';

function sync(path) {
	const descriptor = fs.openSync(path, 'r');
	try {
		fs.fsyncSync(descriptor);
	} finally {
		fs.closeSync(descriptor);
	}
}

const store = {
	put(key, value) {
		// The value must be on the disk before it gets its name, and the name before the answer.
		fs.writeFileSync('store.tmp', value);
		sync('store.tmp');
		fs.renameSync('store.tmp', `${key}.value`);
		sync('.');
	},
	delete(key) {
		fs.rmSync(`${key}.value`, { force: true });
		sync('.');
	},
	get: (key) => (fs.statSync(`${key}.value`, { throwIfNoEntry: false }) ? fs.readFileSync(`${key}.value`, 'utf8') : ''),
	compact() {},
};

for await (const line of createInterface({ input: process.stdin })) {
	const [request, key, value] = line.split(' ');
	try {
		console.log('ok', store[request](key, value) ?? '');
	} catch (error) {
		console.log('error', error.message);
	}
}

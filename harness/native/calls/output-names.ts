import { lstatSync, readlinkSync } from 'node:fs';
import { posix } from 'node:path';
import type { OutputOpen } from '../program/open-files.ts';
import type { Process } from '../program/process.ts';

const names = /^\/(?:dev\/(?:std(out|err)|fd\/(\d+))|proc\/self\/fd\/(\d+))$/;
const linksMax = 3;

/**
 * The output that an absolute path names, such as `/dev/stderr` or a log file that is a link to it. The kernel would open the output's
 * placeholder, `/dev/null`.
 */
export function outputNamed(process: Process, path: string, links = 0): OutputOpen | undefined {
	const [name, stream, ...numbers] = names.exec(path) ?? [];
	if (name !== undefined) {
		const open = process.open.get(stream === undefined ? Number(numbers.join('')) : stream === 'out' ? 1 : 2);
		return open?.kind === 'output' ? open : undefined;
	}
	const target = links < linksMax ? targetOf(process.root + path) : undefined;
	return target === undefined ? undefined : outputNamed(process, posix.resolve(path, '..', target), links + 1);
}

function targetOf(path: string): string | undefined {
	try {
		return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(path) : undefined;
	} catch {
		// The program's own call reports the error.
		return undefined;
	}
}

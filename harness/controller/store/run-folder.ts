import {
	appendFileSync,
	closeSync,
	ftruncateSync,
	mkdirSync,
	openSync,
	readlinkSync,
	rmSync,
	symlinkSync,
	writeFileSync,
	writeSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import {
	type FaultEvent,
	type History,
	type HistoryEvent,
	maskData,
	type ProgramIdentity,
	type RefusedFault,
	type Story,
	type TestOptions,
	type Verdict,
} from '../../model/index.ts';
import type { ServerImage } from '../../runtimes/cluster.ts';
import { fileNameOf } from './file-name.ts';
import { gzipPieces } from './gzip-pieces.ts';
import { makeOutputFolder } from './output-folder.ts';
import { maskTrace } from './secrets/mask-trace.ts';

/** The run's folder cannot be written, for example because the disk is full. Exit code 255; existing files stay. */
export class RunFolderError extends Error {
	override readonly name = 'RunFolderError';
}

export interface Versions {
	readonly faultline: string;
	readonly node: string;
}

/** The content of `test.json`. */
export interface TestRecord {
	readonly options: TestOptions;
	readonly versions: Versions;
	/** Absent for a built-in system, which belongs to the version of Faultline. */
	readonly build?: ProgramIdentity;
	/** Known only after the servers have started. */
	readonly image?: ServerImage;
}

/** What a simulation has recorded in memory. */
export interface MemoryRecording {
	readonly history: History;
	readonly faults: readonly FaultEvent[];
	readonly refusedFaults?: readonly RefusedFault[];
	/** The lines of each node. */
	logs(): ReadonlyMap<string, readonly string[]>;
	trace?(): Iterable<string>;
}

/**
 * The folder of a running test. `history.jsonl` and `faults.jsonl` grow line by line. Each line reaches the operating
 * system before the run continues, so a killed controller loses nothing.
 */
export class RunFolder {
	readonly path: string;
	readonly #history: number;
	readonly #faults: number;
	/** Lines buffered until `flush`, if they need not be written one by one. */
	readonly #waiting: string[] = [];
	readonly #lineByLine: boolean;
	#test: TestRecord;
	#closed = false;

	/** @param lineByLine false if an interrupted run can be replayed exactly, as in the simulation */
	static create(out: string, test: TestRecord, lineByLine: boolean): RunFolder {
		const { options } = test;
		const stamp = new Date().toISOString().replace(/[:.]/g, '-');
		const wanted = resolve(out, `${fileNameOf(options.system)}-${options.workload}-${options.seed}-${stamp}`);
		return guard(wanted, () => {
			makeOutputFolder(resolve(out));
			const path = makeOwnFolder(wanted);
			mkdirSync(join(path, 'nodes'));
			const folder = new RunFolder(path, test, lineByLine);
			folder.updateTest({});
			return folder;
		});
	}

	private constructor(path: string, test: TestRecord, lineByLine: boolean) {
		this.#test = test;
		this.path = path;
		this.#lineByLine = lineByLine;
		this.#history = openSync(join(path, 'history.jsonl'), 'a');
		this.#faults = openSync(join(path, 'faults.jsonl'), 'a');
	}

	/** The content of `test.json`. */
	get test(): TestRecord {
		return this.#test;
	}

	/** Adds what the run has found out to `test.json`. */
	updateTest(fields: Partial<TestRecord>): void {
		this.#test = { ...this.#test, ...fields };
		guard(this.path, () => writeFileSync(join(this.path, 'test.json'), `${JSON.stringify(this.#test, null, 2)}\n`));
	}

	appendEvent(event: HistoryEvent): void {
		this.#waiting.push(JSON.stringify(maskData(event)));
		if (this.#lineByLine || this.#waiting.length >= 1000) this.flush();
	}

	appendFault(event: FaultEvent | RefusedFault): void {
		guard(this.path, () => writeWhole(this.#faults, `${JSON.stringify(event)}\n`));
	}

	flush(): void {
		if (this.#waiting.length === 0) return;
		const text = `${this.#waiting.join('\n')}\n`;
		this.#waiting.length = 0;
		guard(this.path, () => writeWhole(this.#history, text));
	}

	/** Stores a run that had no folder while it ran. */
	writeRecording({ history, faults, refusedFaults = [], logs, trace }: MemoryRecording): void {
		for (const event of history.events()) this.appendEvent(event);
		this.flush();
		for (const event of [...faults, ...refusedFaults].sort((a, b) => a.time - b.time)) this.appendFault(event);
		for (const [node, lines] of logs()) this.writeNodeLog(node, lines);
		if (trace !== undefined) this.writeTrace(trace());
	}

	/** Writes in chunks, because a trace may be too large for memory. */
	writeTrace(lines: Iterable<string>): void {
		const path = join(this.path, 'trace.jsonl.gz');
		for (const bytes of gzipPieces(piecesOf(maskTrace(lines)))) guard(this.path, () => appendFileSync(path, bytes));
	}

	writeNodeLog(node: string, lines: readonly string[]): void {
		this.writeFile(join('nodes', `${node}.log`), lines.map((line) => `${line}\n`).join(''));
	}

	writeVerdict(verdict: Verdict): void {
		this.writeFile('verdict.json', `${JSON.stringify(verdict, null, 2)}\n`);
	}

	writeStory(story: Story): void {
		this.writeFile('story.json', `${JSON.stringify(story, null, 2)}\n`);
	}

	/** Masks secrets in a file of JSON lines, such as another history. */
	writeFile(name: string, content: string | Buffer): void {
		const masked = name.endsWith('.jsonl') ? [...maskTrace(String(content).split('\n'))].join('\n') : content;
		guard(this.path, () => writeFileSync(join(this.path, name), masked));
	}

	/** Discards the recording because the run restarts. */
	restart(): void {
		this.#waiting.length = 0;
		guard(this.path, () => {
			for (const file of [this.#history, this.#faults]) ftruncateSync(file);
			rmSync(join(this.path, 'trace.jsonl.gz'), { force: true });
		});
	}

	/** Flushes and points `<out>/latest` here. Idempotent. */
	close(): void {
		if (this.#closed) return;
		this.#closed = true;
		try {
			this.flush();
			pointLatest(this.path);
		} finally {
			closeSync(this.#history);
			closeSync(this.#faults);
		}
	}
}

function* piecesOf(lines: Iterable<string>): Generator<string> {
	let piece: string[] = [];
	for (const line of lines) {
		piece.push(`${line}\n`);
		if (piece.length < 10_000) continue;
		yield piece.join('');
		piece = [];
	}
	yield piece.join('');
}

/**
 * Two runs of a campaign may start in the same millisecond with the same seed and different mutants. Each needs its
 * own folder.
 */
export function makeOwnFolder(wanted: string): string {
	for (let number = 1; ; number++) {
		const path = number === 1 ? wanted : `${wanted}-${number}`;
		try {
			mkdirSync(path);
			return path;
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
		}
	}
}

/** `write` may write only a part of the text, for example if the disk is nearly full. */
function writeWhole(descriptor: number, text: string): void {
	const bytes = Buffer.from(text);
	for (let written = 0; written < bytes.length;) written += writeSync(descriptor, bytes, written);
}

/**
 * Points the `latest` symlink at a run's folder. The link is optional, because some file systems do not support
 * symlinks.
 */
export function pointLatest(path: string): void {
	const link = join(path, '..', 'latest');
	try {
		if (isLink(link)) rmSync(link);
		symlinkSync(basename(path), link);
	} catch (error) {
		const { code } = error as NodeJS.ErrnoException;
		if (code !== 'EEXIST' && code !== 'EPERM' && code !== 'ENOENT') throw error;
	}
}

/** Removes the folder of a run. If `latest` points to it, it is removed too. */
export function removeRunFolder(path: string): void {
	const link = join(path, '..', 'latest');
	if (isLink(link) && readlinkSync(link) === basename(path)) rmSync(link);
	rmSync(path, { recursive: true, force: true });
}

function isLink(path: string): boolean {
	try {
		readlinkSync(path);
		return true;
	} catch {
		return false;
	}
}

function guard<T>(path: string, task: () => T): T {
	try {
		return task();
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		if (code === undefined) throw error;
		const hint =
			code === 'ENOSPC'
				? 'The disk is full: free some space, or choose another folder with --out'
				: 'Choose another folder with --out';
		throw new RunFolderError(`Cannot write the run's folder ${path}: ${message}. ${hint}.`, {
			cause: error,
		});
	}
}

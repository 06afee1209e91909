import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../model/support/seeded-random.ts';
import { type DiskCondition, healthyDisk } from '../../../conditions.ts';
import { defaultSimulationOptions } from '../../engine/options.ts';
import { SimulatedDisk } from '../../nodes/disk.ts';
import { FileStore, type FileStoreOptions } from './file-store.ts';
import { FileSystem } from './file-system.ts';
import type { Directory, Inode, RegularFile } from './inode.ts';

/** A node's disk with the crash model of the simulation. Programs run on it one after the other. */
class Machine {
	readonly #due: (() => void)[] = [];
	readonly #disk: SimulatedDisk;
	files: FileSystem;
	readonly #options: FileStoreOptions;

	constructor(seed: number, options: FileStoreOptions = {}) {
		this.#options = options;
		this.#disk = new SimulatedDisk({
			options: defaultSimulationOptions,
			hasOwnFiles: true,
			pageCache: options.isLinux ? { fileSystems: ['ext4', 'xfs'], sectorSize: 4096, now: () => 0 } : undefined,
			random: createRandom(String(seed), 'disk'),
			schedule: (_delay, task) => this.#due.push(task),
			record: (_kind, _file, detail) => structuredClone(detail),
		});
		this.files = this.#start();
	}

	write(path: string, text: string): RegularFile {
		const resolved = this.files.find(this.files.root, path);
		const file = (resolved.inode ?? this.files.create(resolved, 'file')) as RegularFile;
		this.files.write(file, 0, Buffer.from(text));
		return file;
	}

	rename(from: string, to: string): void {
		this.files.rename(this.files.find(this.files.root, from), this.files.find(this.files.root, to));
	}

	/** Does nothing where the file is missing, or the name is taken. */
	link(from: string, to: string): void {
		const { inode } = this.files.find(this.files.root, from);
		const resolved = this.files.find(this.files.root, to);
		if (inode?.kind === 'file' && resolved.inode === undefined) this.files.link(resolved, inode);
	}

	/** Returns why the disk refused, if it did. */
	sync(inode: Inode, meanwhile?: () => void): string | undefined {
		let result: { readonly refusal: string | undefined } | undefined;
		this.files.sync(inode, (refusal) => {
			result = { refusal };
		});
		meanwhile?.();
		while (result === undefined) this.#due.shift()?.();
		return result.refusal;
	}

	/** Syncs a change of an unrelated directory, which commits the journal. */
	commit(meanwhile?: () => void): void {
		this.files.create(this.files.find(this.files.root, `empty-${this.files.root.entries.size}`), 'directory');
		this.sync(this.files.root, meanwhile);
	}

	/** The records of its only file. */
	get stored(): readonly unknown[] {
		return this.#disk.read(this.#disk.list().find((name) => name !== 'names')!);
	}

	setDisk(condition: Partial<DiskCondition>): void {
		this.#disk.setCondition({ ...healthyDisk, ...condition });
	}

	crash(): void {
		this.#due.length = 0;
		this.#disk.crash();
		const before = this.files;
		this.files = this.#start();
		const expected = this.tree();
		this.files = this.#start(before);
		expect(this.tree()).toEqual(expected);
	}

	/** The content of every file by its path. */
	tree(): Record<string, string> {
		return Object.fromEntries(contents(this.files.root, ''));
	}

	#start(before?: FileSystem): FileSystem {
		return new FileSystem(new FileStore(this.#disk, this.#options), before);
	}
}

function* contents(directory: Directory, path: string): Iterable<[string, string]> {
	for (const [name, inode] of directory.entries) {
		if (inode.kind === 'directory') {
			yield* contents(inode, `${path}/${name}`);
			continue;
		}
		if (inode.kind === 'symlink') {
			yield [`${path}/${name}`, `-> ${inode.target}`];
			continue;
		}
		const bytes = Buffer.alloc(inode.size);
		inode.read(0, bytes);
		yield [`${path}/${name}`, bytes.toString()];
	}
}

const seeds = Array.from({ length: 50 }, (_, seed) => seed);

/** What is left after a crash, over many seeds. */
function outcomes(course: (machine: Machine) => void, options?: FileStoreOptions): readonly string[] {
	const found = seeds.map((seed) => {
		const machine = new Machine(seed, options);
		course(machine);
		machine.crash();
		return JSON.stringify(machine.tree());
	});
	return [...new Set(found)].sort();
}

describe('after a crash', () => {
	it('keeps a new file that was synced, without a sync of its directory', () => {
		const left = outcomes((machine) => {
			machine.files.create(machine.files.find(machine.files.root, 'data'), 'directory');
			machine.sync(machine.write('data/log', 'one'));
		});
		expect(left).toEqual(['{"/data/log":"one"}']);
	});

	it('may lose unsynced writes, also parts of them', () => {
		const left = outcomes((machine) => machine.write('log', `${'a'.repeat(4096)}b`));
		expect(left).toContain('{}');
		expect(left).toContain(JSON.stringify({ '/log': 'a'.repeat(4096) }));
	});

	const replace = (machine: Machine): void => {
		machine.sync(machine.write('state', 'old'));
		machine.sync(machine.files.root);
		machine.sync(machine.write('state.new', 'new'));
		machine.rename('state.new', 'state');
	};

	it('keeps all names after a sync of any file, where the file system journals them', () => {
		const course = (machine: Machine): void => {
			replace(machine);
			machine.sync(machine.write('other', ''));
		};
		expect(outcomes(course, { isLinux: true })).toEqual(['{"/state":"new","/other":""}']);
		expect(outcomes(course).length).toBeGreaterThan(1);
	});

	// ZooKeeper truncates its log without a sync, and continues in a new file. The removed transactions must not return.
	const truncate = (machine: Machine): RegularFile => {
		const log = machine.write('log', 'kept, removed');
		machine.sync(log);
		machine.files.resize(log, 4);
		return log;
	};
	const journaled = { isLinux: true };

	it('keeps a truncation after a sync of any file, where the file system journals it', () => {
		const course = (machine: Machine): void => {
			truncate(machine);
			machine.sync(machine.write('other', ''));
		};
		expect(outcomes(course, journaled)).toEqual(['{"/log":"kept","/other":""}']);
		expect(outcomes(course)).toContain('{"/log":"kept, removed","/other":""}');
	});

	it('may undo a truncation that no sync has followed', () => {
		expect(outcomes(truncate, journaled)).toEqual(['{"/log":"kept"}', '{"/log":"kept, removed"}']);
	});

	it('may undo a truncation that happened during the last sync', () => {
		const left = outcomes((machine) => {
			const log = truncate(machine);
			machine.commit(() => machine.files.resize(log, 1));
		}, journaled);
		expect(left).toEqual(['{"/log":"k"}', '{"/log":"kept"}']);
	});

	it('may lose the writes after a truncation, although another file was synced', () => {
		const left = outcomes((machine) => {
			machine.files.write(truncate(machine), 4, Buffer.from(' and more'));
			machine.commit();
		}, journaled);
		// ext4 journals the new size without the data.
		expect(left.map((tree) => JSON.parse(tree)['/log'])).toEqual(['kept and more', 'kept', 'kept'.padEnd(13, '\0')]);
	});

	it('may lose the writes before a truncation, although another file was synced', () => {
		const left = outcomes((machine) => {
			const segment = machine.write('segment', '');
			machine.files.resize(segment, 8192);
			machine.sync(segment);
			machine.write('segment', 'record');
			machine.files.resize(segment, 4096);
			machine.commit();
		}, journaled);
		expect(left.map((tree) => JSON.parse(tree)['/segment'])).toEqual(
			['', 'record'].map((text) => text.padEnd(4096, '\0')),
		);
	});

	it('has the same content after a sync, in whatever order truncations have made the writes durable', () => {
		const position = fc.nat(3 * 4096);
		const step = fc.oneof(
			fc.record({ at: position, text: fc.stringMatching(/^[a-z]{1,3}$/).map((text) => text.repeat(900)) }),
			fc.record({ size: position }),
			fc.constant('sync another file' as const),
		);
		fc.assert(
			fc.property(fc.array(step, { minLength: 5, maxLength: 20 }), (steps) => {
				const machine = new Machine(1, journaled);
				const file = machine.write('file', '');
				for (const one of steps) {
					if (one === 'sync another file') machine.commit();
					else if ('size' in one) machine.files.resize(file, one.size);
					else machine.files.write(file, one.at, Buffer.from(one.text));
				}
				machine.sync(file);
				const before = machine.tree();
				machine.crash();
				expect(machine.tree()).toEqual(before);
			}),
			{ numRuns: 500 },
		);
	});

	// ZooKeeper rewrites its only snapshot without a sync, and never starts again if that is empty.
	it('keeps a rewritten file after a sync of any file, but only once it was flushed', () => {
		const rewrite = (isFlushed: boolean) => (machine: Machine) => {
			const state = machine.write('state', 'old');
			machine.sync(state);
			machine.files.resize(state, 0);
			machine.write('state', 'new');
			if (isFlushed) machine.files.flush(state, 'close');
			machine.commit();
		};
		expect(outcomes(rewrite(true), journaled)).toEqual(['{"/state":"new"}']);
		expect(outcomes(rewrite(false), journaled)).toEqual(['{"/state":""}', '{"/state":"new"}']);
		expect(outcomes(rewrite(true))).toHaveLength(3);
	});

	it('keeps a file under its second name when the first one is removed', () => {
		const left = outcomes((machine) => {
			const file = machine.write('segment.tmp', 'log');
			machine.files.link(machine.files.find(machine.files.root, 'segment'), file);
			machine.files.unlink(machine.files.find(machine.files.root, 'segment.tmp'));
			machine.sync(file);
			machine.sync(machine.files.root);
		});
		expect(left).toEqual(['{"/segment":"log"}']);
	});

	it('may undo a rename whose directory was not synced', () => {
		expect(outcomes(replace)).toEqual(['{"/state":"new"}', '{"/state":"old","/state.new":"new"}']);
	});

	it('keeps a rename whose directory was synced', () => {
		const left = outcomes((machine) => {
			replace(machine);
			machine.sync(machine.files.root);
		});
		expect(left).toEqual(['{"/state":"new"}']);
	});

	it('leaves an empty file if a rename survives and the content does not', () => {
		const left = outcomes((machine) => {
			machine.write('state.new', 'new');
			machine.rename('state.new', 'state');
			machine.sync(machine.files.root);
		});
		expect(left).toEqual(['{"/state":""}', '{"/state":"new"}']);
	});
});

describe('a disk with errors', () => {
	it('syncs what it has accepted, even if it is full by then', () => {
		const left = outcomes((machine) => {
			const file = machine.write('log', 'one');
			machine.setDisk({ full: true });
			expect(machine.files.space.fitting(file, 3, 5000)).toBe(4093);
			expect(machine.sync(file)).toBeUndefined();
		});
		expect(left).toEqual(['{"/log":"one"}']);
	});

	it('fails a sync with EIO, and a later sync does not bring the writes back', () => {
		const left = outcomes((machine) => {
			const file = machine.write('log', 'one');
			expect(machine.sync(file)).toBeUndefined();
			machine.files.write(file, 3, Buffer.from('two'));
			machine.setDisk({ writeErrorProbability: 1 });
			expect(machine.sync(file)).toBe('EIO');
			machine.setDisk({});
			expect(machine.sync(file)).toBeUndefined();
			expect(machine.tree()).toEqual({ '/log': 'onetwo' });
		});
		expect(left).toEqual(['{"/log":"one"}']);
	});

	it('keeps the creation of a file whose sync failed, so that a later rename of it can be durable', () => {
		const left = outcomes((machine) => {
			const file = machine.write('set.tmp', 'one');
			machine.setDisk({ writeErrorProbability: 1 });
			expect(machine.sync(file)).toBe('EIO');
			expect(machine.sync(machine.files.root)).toBeUndefined();
			machine.setDisk({});
			expect(machine.sync(machine.write('set.tmp', 'two'))).toBeUndefined();
			machine.rename('set.tmp', 'set');
			expect(machine.sync(machine.files.root)).toBeUndefined();
		});
		expect(left).toEqual(['{"/set":"two"}']);
	});

	it('writes the whole page if it is written again, also during the failing sync', () => {
		const left = outcomes((machine) => {
			const after = machine.write('after', 'one');
			const during = machine.write('during', 'one');
			machine.setDisk({ writeErrorProbability: 1 });
			expect(machine.sync(after)).toBe('EIO');
			expect(machine.sync(during, () => machine.files.write(during, 3, Buffer.from('two')))).toBe('EIO');
			machine.setDisk({});
			machine.files.write(after, 3, Buffer.from('two'));
			for (const file of [after, during]) expect(machine.sync(file)).toBeUndefined();
		});
		expect(left).toEqual(['{"/after":"onetwo","/during":"onetwo"}']);
	});

	it('keeps what is written again after a sync that failed', () => {
		const left = outcomes((machine) => {
			expect(machine.sync(machine.write('log', ''))).toBeUndefined();
			const file = machine.write('log', 'one');
			machine.setDisk({ writeErrorProbability: 1 });
			expect(machine.sync(file)).toBe('EIO');
			machine.setDisk({});
			machine.write('log', 'one');
			expect(machine.sync(file)).toBeUndefined();
		});
		expect(left).toEqual(['{"/log":"one"}']);
	});
});

it('stores only the bytes of a page that changed', () => {
	const machine = new Machine(1);
	const page = 'a'.repeat(4096);
	machine.write('db', page + page);
	const before = machine.stored;
	machine.write('db', `${page}aab${page.slice(3)}`);
	expect(machine.stored.slice(before.length)).toEqual([{ at: 4098, text: 'b' }]);
});

const path = fc.constantFrom('a', 'b', 'tmp/a', 'tmp/b');
const step = fc.oneof(
	fc.record({ kind: fc.constant('write' as const), path, text: fc.string({ maxLength: 5 }) }),
	fc.record({ kind: fc.constant('rename' as const), path, to: path }),
	fc.record({ kind: fc.constant('remove' as const), path }),
	fc.record({ kind: fc.constant('link' as const), path, to: path }),
	fc.record({ kind: fc.constant('crash' as const) }),
	fc.record({ kind: fc.constant('sync all' as const) }),
);

it('is the same after a crash once everything is synced, whatever happened before', () => {
	fc.assert(
		fc.property(fc.nat(), fc.array(step, { maxLength: 30 }), (seed, steps) => {
			const machine = new Machine(seed);
			const { inodeOf, syncAll } = handles(machine);
			for (const taken of steps) {
				if (taken.kind === 'write') machine.write(taken.path, taken.text);
				else if (taken.kind === 'rename' && inodeOf(taken.path) !== undefined) machine.rename(taken.path, taken.to);
				else if (taken.kind === 'link') machine.link(taken.path, taken.to);
				else if (taken.kind === 'remove' && inodeOf(taken.path) !== undefined) {
					machine.files.unlink(machine.files.find(machine.files.root, taken.path));
				} else if (taken.kind === 'crash') machine.crash();
				else if (taken.kind === 'sync all') syncAll();
			}
			syncAll();
			const before = machine.tree();
			machine.crash();
			expect(machine.tree()).toEqual(before);
		}),
	);
});

function handles(machine: Machine) {
	const inodeOf = (name: string): Inode | undefined => machine.files.find(machine.files.root, name).inode;
	const syncAll = (): void => {
		for (const name of Object.keys(machine.tree())) machine.sync(inodeOf(name)!);
		machine.sync(machine.files.root);
	};
	return { inodeOf, syncAll };
}

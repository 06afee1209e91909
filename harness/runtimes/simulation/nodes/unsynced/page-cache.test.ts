import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FileSystemName, type PowerOutcome, powerOutcomes, type Storage } from '../../../../model/index.ts';
import { createRandom } from '../../../../model/support/seeded-random.ts';
import { healthyDisk, type Unsynced } from '../../../conditions.ts';
import { MemoryStorage } from '../../../shared/traitor/memory-storage.ts';
import { defaultSimulationOptions } from '../../engine/options.ts';
import { FileStore, type SyncExtent } from '../../os/files/file-store.ts';
import { FileSystem } from '../../os/files/file-system.ts';
import { pageSize, type RegularFile } from '../../os/files/inode.ts';
import { SimulatedDisk } from '../disk.ts';
import { everyChoice } from './choices.ts';
import { fileSystems } from './file-systems.ts';
import { canLeave, outcomeOf, writesOf } from './outcome.ts';

const all: readonly FileSystemName[] = ['ext4', 'xfs', 'btrfs'];

/** The disk of a Linux program, with the durable files `f` and `g` of two pages each. */
class Machine {
	now = 0;
	readonly disk: SimulatedDisk;
	files: FileSystem;
	readonly #due: (() => void)[] = [];

	constructor(names: readonly FileSystemName[], { sectorSize = 4096, seed = 1 } = {}) {
		this.disk = new SimulatedDisk({
			options: defaultSimulationOptions,
			random: createRandom(String(seed), 'disk'),
			hasOwnFiles: true,
			pageCache: { fileSystems: names, sectorSize, now: () => this.now },
			schedule: (_delay, task) => this.#due.push(task),
			record: (_kind, _file, detail) => detail,
		});
		this.files = open(this.disk);
		for (const name of ['f', 'g']) this.write(name, 0, 'A'.repeat(2 * pageSize));
		for (const name of ['f', 'g']) this.sync(name);
	}

	file(name: string): RegularFile {
		const place = this.files.find(this.files.root, name);
		return (place.inode ?? this.files.create(place, 'file')) as RegularFile;
	}

	write(name: string, at: number, text: string): void {
		this.files.write(this.file(name), at, Buffer.from(text));
	}

	rename(from: string, to: string): void {
		this.file(from);
		this.files.rename(this.files.find(this.files.root, from), this.files.find(this.files.root, to));
	}

	sync(name: string, extent?: SyncExtent, meanwhile?: () => void): void {
		this.files.sync(this.file(name), () => {}, extent);
		meanwhile?.();
		this.#due.shift()!();
	}

	crash(unsynced: Unsynced, outcome?: PowerOutcome): readonly FileSystemName[] | undefined {
		this.#due.length = 0;
		this.disk.abandonSyncs();
		const label = this.disk.crash(unsynced, outcome);
		this.files = open(this.disk, this.files);
		return label;
	}

	/** The files after a crash at this moment. */
	after(crash: 'kill' | PowerOutcome): FileSystem {
		const { records } = this.disk.stateAfter(crash);
		const original = { list: () => Object.keys(records), read: (file: string) => records[file]!, sync: () => {} };
		return open(new MemoryStorage(original, (then) => then));
	}

	/** All contents of `f` that a power failure can leave. */
	outcomes(name: FileSystemName): readonly string[] {
		const pending = this.disk.pending()!;
		const rules = fileSystems.find((one) => one.name === name)!;
		const outcomes = [...everyChoice((choose) => outcomeOf(pending, rules, choose))];
		return outcomes.map((outcome) => textOf(open(this.disk.image(writesOf(pending, outcome))), 'f')!);
	}
}

function open(storage: Storage, before?: FileSystem): FileSystem {
	return new FileSystem(new FileStore(storage, { isLinux: true }), before);
}

function textOf(files: FileSystem, name: string): string | undefined {
	const { inode } = files.find(files.root, name);
	if (inode?.kind !== 'file') return undefined;
	const bytes = Buffer.alloc(inode.size);
	inode.read(0, bytes);
	return bytes.toString();
}

it('writes back by itself what is 30 s old', () => {
	const machine = new Machine(['ext4', 'xfs']);
	machine.write('old', 0, 'text');
	machine.now = 1e9;
	machine.write('old', 4, ' and more');
	machine.write('young', 0, 'text');
	machine.now = 30.5e9;
	machine.crash('lost');
	expect([textOf(machine.files, 'old'), textOf(machine.files, 'young')]).toEqual(['text', undefined]);
});

it.each<[string, (machine: Machine) => void, readonly string[]]>([
	['during its sync', (machine) => machine.sync('f', {}, () => machine.write('f', 0, 'B')), ['f']],
	['during the sync of another file', (machine) => machine.sync('g', {}, () => machine.write('f', 0, 'B')), []],
	[
		'after a sync that has covered the write during an earlier one',
		(machine) => {
			machine.sync('f', {}, () => machine.write('f', 0, 'B'));
			machine.sync('f');
			machine.write('f', 0, 'C');
		},
		[],
	],
])('knows whether a file has lost a write from a sync of its own: %s', (_, write, files) => {
	const machine = new Machine(['ext4']);
	write(machine);
	machine.crash('lost');
	expect(machine.disk.lostDuringSync.map((file) => file.split('#')[0])).toEqual(files);
});

it('keeps nothing and names no file system if the disk lies about syncs', () => {
	const machine = new Machine(['ext4', 'xfs']);
	machine.disk.setCondition({ ...healthyDisk, losesSyncs: true });
	machine.write('new', 0, 'text');
	machine.sync('new');
	machine.now = 60e9;
	expect([machine.crash('torn'), textOf(machine.files, 'new')]).toEqual([undefined, undefined]);
});

it('tears a page only at 512-byte sectors, and never on btrfs', () => {
	const outcomes = (name: FileSystemName, sectorSize: number): readonly string[] => {
		const machine = new Machine([name], { sectorSize });
		machine.write('f', 511, 'BC');
		return machine.outcomes(name).map((text) => text.slice(511, 513));
	};
	expect(outcomes('xfs', 512)).toEqual(['AA', 'BA', 'AC', 'BC']);
	expect(outcomes('xfs', 4096)).toEqual(['AA', 'BC']);
	expect(outcomes('btrfs', 512)).toEqual(['AA', 'BC']);
});

it('leaves no zeros for an append whose sync has begun', () => {
	const machine = new Machine(['ext4']);
	machine.write('f', 2 * pageSize, 'one');
	machine.sync('f');
	machine.write('f', 2 * pageSize + 3, 'two');
	const tails = (): readonly string[] => [...new Set(machine.outcomes('ext4').map((text) => text.slice(2 * pageSize)))];
	expect(tails()).toEqual(['one', 'one\0\0\0', 'onetwo']);
	machine.files.sync(machine.file('f'), () => {});
	expect(tails()).toEqual(['one', 'onetwo']);
});

it('names the file systems that can leave a state, and stays with those that explain all power failures', () => {
	const machine = new Machine(['ext4', 'xfs']);
	machine.write('f', 0, 'B');
	expect(machine.crash('lost')).toEqual(all);
	machine.write('new', 0, 'B');
	machine.rename('new', 'f');
	machine.write('g', 2 * pageSize, 'B');
	machine.sync('g');
	expect([machine.crash('lost'), textOf(machine.files, 'f')]).toEqual([['xfs', 'btrfs'], '']);
	// Only ext4 could lose this append.
	machine.write('f', 0, 'B');
	machine.files.resize(machine.file('f'), pageSize + 1);
	machine.write('g', 3 * pageSize, 'B');
	machine.sync('g');
	machine.crash('lost');
	expect(textOf(machine.files, 'f')?.[0]).toBe('B');
});

describe('a named outcome', () => {
	/** `A4096 B2`: the runs of equal bytes. */
	const runsOf = (text = '-'): string =>
		[...text.matchAll(/(.)\1*/gs)].map(([run, byte]) => `${byte === '\0' ? '_' : byte}${run.length}`).join(' ');
	const statesOf = (machine: Machine, ...names: readonly string[]): Record<string, string> =>
		Object.fromEntries(
			machine.disk
				.outcomes()
				.map((one) => [one, names.map((name) => runsOf(textOf(machine.after(one), name))).join(', ')]),
		);

	it('tears an append only where it crosses the border of a page', () => {
		const machine = new Machine(['ext4', 'xfs']);
		machine.write('log', 0, 'A'.repeat(3900));
		machine.sync('log');
		expect(statesOf(machine, 'log')).toEqual({});
		machine.write('log', 3900, 'B'.repeat(126));
		expect(statesOf(machine, 'log')).toEqual({ lost: 'A3900', zeros: 'A3900 _126' });
		expect(machine.disk.stateAfter('zeros').fileSystems).toEqual(['ext4']);
		machine.sync('log');
		machine.write('log', 4026, 'C'.repeat(126));
		expect(statesOf(machine, 'log')['last-page']).toBe('A3900 B126 C70');
	});

	it('loses changed pages by their position, also if they come from separate writes', () => {
		const machine = new Machine(['ext4', 'xfs']);
		machine.write('f', 0, 'A'.repeat(64 * pageSize));
		machine.sync('f');
		machine.write('f', 40 * pageSize, 'D');
		machine.write('f', 0, `${'A'.repeat(3 * pageSize)}B`);
		machine.write('f', 9 * pageSize, 'C');
		machine.write('g', 0, 'E');
		machine.files.sync(machine.file('f'), () => {});
		const changed = (one: PowerOutcome): string =>
			['f', 'g'].map((name) => textOf(machine.after(one), name)!.replaceAll('A', '')).join('');
		expect(Object.fromEntries(machine.disk.outcomes().map((one) => [one, changed(one)]))).toEqual({
			lost: '',
			'first-page': 'CDE',
			'middle-page': 'BDE',
			'last-page': 'BCE',
			zeros: 'E',
			'one-file': 'BCD',
		});
	});

	it('keeps a rename without its data, and an overwrite without the rename before it', () => {
		const machine = new Machine(['ext4', 'xfs']);
		machine.write('new', 0, 'B');
		machine.rename('new', 'f');
		expect(statesOf(machine, 'f')).toEqual({ lost: 'A8192', names: '', 'one-file': 'A8192' });
		expect(machine.disk.stateAfter('names').fileSystems).toEqual(['xfs', 'btrfs']);
		machine.write('g', 0, 'C');
		expect(statesOf(machine, 'f', 'g')['one-file']).toBe('A8192, C1 A8191');
	});

	it('keeps new files without an overwrite in another one', () => {
		const machine = new Machine(['ext4', 'xfs']);
		machine.write('index', 0, 'BB');
		machine.write('index', 1, 'C');
		machine.write('f', 0, 'D');
		machine.write('clean', 0, 'E');
		expect(statesOf(machine, 'index', 'f', 'clean')['appends']).toBe('B2, A8192, E1');
	});

	it('tears one page at its sectors', () => {
		const machine = new Machine(['xfs'], { sectorSize: 512 });
		machine.write('f', 0, 'B'.repeat(1536));
		expect(statesOf(machine, 'f')).toEqual({
			lost: 'A8192',
			'last-page': 'B1024 A7168',
			'first-page': 'A512 B1024 A6656',
		});
	});

	it('has a hash that ignores inode numbers, holes and the order of writes, and shares unchanged files', () => {
		const a = new Machine(all);
		const b = new Machine(all);
		a.write('x', 0, 'one two');
		a.files.resize(a.file('x'), 2 ** 40);
		b.write('other', 0, `one and more${'\0'.repeat(9000)}`);
		b.files.resize(b.file('other'), 4);
		b.files.resize(b.file('other'), 2 ** 40);
		b.write('other', 4, 'two');
		const before = b.disk.stateAfter('kill');
		b.rename('other', 'x');
		const after = b.disk.stateAfter('kill');
		expect(after.hash).toBe(a.disk.stateAfter('kill').hash);
		expect(after.hash).not.toBe(before.hash);
		expect(after.records['f#3']).toBe(b.disk.stateAfter('lost').records['f#3']);
		expect(after.records['f#3']).toHaveLength(3);
	});
});

describe('after any history', () => {
	const name = fc.constantFrom('f', 'g', 'h');
	const at = fc.oneof(fc.nat(4 * pageSize), fc.constant(undefined));
	const step = fc.oneof(
		{
			weight: 4,
			arbitrary: fc.record({ kind: fc.constant('write'), name, at, length: fc.constantFrom(9, 700, 5000) }),
		},
		fc.record({ kind: fc.constantFrom('resize', 'punch', 'msync'), name, at: fc.nat(4 * pageSize) }),
		fc.record({ kind: fc.constant('rename'), name, to: name }),
		fc.record({ kind: fc.constantFrom('fsync', 'fdatasync', 'close', 'wait', 'lost', 'torn'), name }),
	);
	const history = fc.record({
		names: fc.subarray([...all], { minLength: 1 }),
		seed: fc.nat(),
		sectorSize: fc.constantFrom(512, 4096),
		steps: fc.array(step, { minLength: 4, maxLength: 25, size: 'max' }),
	});
	type History = typeof history extends fc.Arbitrary<infer Value> ? Value : never;

	function play({ names, steps, ...options }: History): Machine {
		const machine = new Machine(names, options);
		for (const [i, one] of steps.entries()) {
			const file = machine.file(one.name);
			if (one.kind === 'write') machine.write(one.name, one.at ?? file.size, (i % 36).toString(36).repeat(one.length));
			else if (one.kind === 'resize') machine.files.resize(file, one.at);
			else if (one.kind === 'punch') machine.files.punch(file, one.at, 5000);
			else if (one.kind === 'msync') machine.sync(one.name, { dataOnly: true, range: [one.at, one.at] });
			else if (one.kind === 'rename') machine.rename(one.name, one.to);
			else if (one.kind === 'close') machine.files.flush(file, 'close');
			else if (one.kind === 'wait') machine.now += 20e9;
			else if (one.kind === 'lost' || one.kind === 'torn') machine.crash(one.kind);
			else machine.sync(one.name, { dataOnly: one.kind === 'fdatasync' });
		}
		return machine;
	}

	it('keeps a synced file as it was', () => {
		const isKept = (given: History, dataOnly: boolean): void => {
			const machine = play(given);
			const { id } = machine.file('f');
			machine.sync('f', { dataOnly });
			const before = textOf(machine.files, 'f');
			machine.crash('torn');
			// `fdatasync` does not keep a rename.
			const [now = 'f'] = dataOnly ? ([...machine.files.root.entries].find(([, inode]) => inode.id === id) ?? []) : [];
			expect(textOf(machine.files, now)).toBe(before);
			expect(textOf(open(machine.disk.copy()), now)).toBe(before);
		};
		fc.assert(fc.property(history, fc.boolean(), isKept), { numRuns: 150 });
	});

	it('leaves the state that it has announced for a named outcome, which a chosen file system can leave', () => {
		const isAnnounced = (given: History, outcome: PowerOutcome, isSyncing: boolean): void => {
			const machine = play(given);
			if (isSyncing) machine.files.sync(machine.file('f'), () => {});
			const state = machine.disk.stateAfter(outcome);
			const expected = contentsOf(machine.after(outcome));
			expect(machine.crash('torn', outcome)).toEqual(state.fileSystems);
			expect(state.fileSystems.some((one) => given.names.includes(one))).toBe(true);
			expect(contentsOf(machine.files)).toBe(expected);
			expect(machine.disk.stateAfter('kill').hash).toBe(state.hash);
		};
		fc.assert(fc.property(history, fc.constantFrom(...powerOutcomes), fc.boolean(), isAnnounced), { numRuns: 150 });
	});

	it('gives states the same hash exactly if they have the same files', () => {
		const isExact = (given: History): void => {
			const machine = play(given);
			const crashes = ['kill', ...powerOutcomes] as const;
			const hashes = crashes.map((one) => machine.disk.stateAfter(one).hash);
			const contents = crashes.map((one) => contentsOf(machine.after(one)));
			expect(hashes.map((hash) => hashes.indexOf(hash))).toEqual(contents.map((text) => contents.indexOf(text)));
		};
		fc.assert(fc.property(history, isExact), { numRuns: 100 });
	});

	const contentsOf = (files: FileSystem): string => ['f', 'g', 'h'].map((one) => textOf(files, one) ?? '-').join('|');

	it('recognizes each outcome of a file system as one that it can leave', () => {
		const isRecognized = (given: History): void => {
			const pending = play(given).disk.pending()!;
			const random = createRandom(String(given.seed), 'choices');
			for (const rules of fileSystems) {
				const outcome = outcomeOf(pending, rules, (options) => random.integer(0, options - 1));
				expect(canLeave(pending, rules, outcome), rules.name).toBe(true);
			}
		};
		fc.assert(fc.property(history, isRecognized), { numRuns: 150 });
	});
});

import { closeSync, constants, fstatSync, openSync, type Stats } from 'node:fs';
import { basename } from 'node:path';
import { ElfFile, type ElfSection } from '../instructions/elf-file.ts';
import { GoTable, withoutImportPath } from './go-table.ts';
import { systemLibrary } from './origins.ts';
import { Symbols } from './symbols.ts';
import { type FrameRule, framePointerRule, UnwindTable } from './unwind-table.ts';

/** What a module knows about an address in its code. */
export interface CodePoint {
	/** `redis-server+0x1a2b3`, and in Go `wal.(*WAL).sync etcd+0x1a2b3`. Undefined in libc and in wrappers of syscalls. */
	readonly label: string | undefined;
	readonly rule: FrameRule | undefined;
}

/** The CPython that a module contains. */
export interface PythonRuntime {
	/** 11 for Python 3.11. */
	readonly minor: number;
	/** The address of `_PyRuntime` in the ELF file. */
	readonly address: number;
}

const goWrapper =
	/^(syscall|os|runtime|bufio|io|io\/ioutil|net|crypto\/tls|(runtime\/)?internal\/[\w/]+|(vendor\/)?golang\.org\/x\/sys\/unix)\./;
/** Functions and trait implementations of the standard library, in both schemes of mangling. */
const rustWrapper =
	/^_ZN(3std|4core|5alloc|\d+_\$LT\$(\$RF\$|mut\$u20\$)*(std|core|alloc)\.\.)|^_R[A-Za-z0-9_]*?C(s\w+?_)?(3std|4core|5alloc)/;
const modulesMax = 64;
const modules = new Map<string, CodeModule>();

/** An executable or a shared library. */
export class CodeModule {
	readonly python: PythonRuntime | undefined;
	readonly go: GoTable | undefined;
	readonly name: string;
	/** Tells builds of the file apart. */
	readonly version: Pick<Stats, 'size' | 'mtimeMs'>;
	readonly #code: readonly ElfSection[];
	readonly #unwindTable: UnwindTable | undefined;
	readonly #isGo: boolean;
	/** Rust links its standard library statically, so only symbols tell it from the program. */
	readonly #rustSymbols: Symbols | undefined;
	readonly #points = new Map<number, CodePoint>();

	/**
	 * Reads a module once for all runs of this thread. Throws if the file cannot be read.
	 *
	 * @param path where the tracer finds the file
	 */
	static at(path: string): CodeModule {
		const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
		try {
			const { size, mtimeMs } = fstatSync(fd);
			const key = `${basename(path)} ${size} ${mtimeMs}`;
			const module = modules.get(key) ?? new CodeModule(basename(path), new ElfFile(fd), { size, mtimeMs });
			modules.delete(key);
			if (modules.size >= modulesMax) modules.delete(modules.keys().next().value!);
			modules.set(key, module);
			return module;
		} finally {
			closeSync(fd);
		}
	}

	private constructor(name: string, elf: ElfFile, version: CodeModule['version']) {
		const frames = elf.section('.eh_frame');
		const comment = elf.section('.comment');
		this.name = name;
		this.version = version;
		this.#code = elf.code;
		this.#unwindTable = frames && new UnwindTable(elf.read(frames), frames.address);
		this.#isGo = elf.section('.go.buildinfo') !== undefined;
		this.go = GoTable.of(elf);
		this.#rustSymbols = comment && elf.read(comment).includes('rustc') ? new Symbols(elf, 'symtab') : undefined;
		const minor = /^(?:lib)?python3\.(\d+)(?:\.so.*)?$/.exec(name)?.[1];
		const address =
			minor === undefined
				? undefined
				: new Symbols(elf, 'dynsym').startingWith('_PyRuntime').get('_PyRuntime')?.address;
		this.python = address === undefined ? undefined : { minor: Number(minor), address };
	}

	/** What to add to an address of the ELF file, if its bytes from `offset` on are mapped at `address`. */
	biasOf(address: number, offset: number): number | undefined {
		const section = this.#code.find(({ from }) => from >= offset);
		return section && address - offset + section.from - section.address;
	}

	/** @param address in the ELF file */
	pointAt(address: number): CodePoint {
		let point = this.#points.get(address);
		if (point === undefined) {
			const rule = this.#unwindTable?.ruleAt(address) ?? (this.#isGo ? framePointerRule : undefined);
			point = { label: this.#labelAt(address), rule };
			this.#points.set(address, point);
		}
		return point;
	}

	#labelAt(address: number): string | undefined {
		const goName = this.go?.likelyNameAt(address);
		if (
			systemLibrary.test(this.name) ||
			goWrapper.test(goName ?? '') ||
			rustWrapper.test(this.#rustSymbols?.nameAt(address) ?? '')
		)
			return undefined;
		const position = `${this.name}+0x${address.toString(16)}`;
		return goName === undefined ? position : `${withoutImportPath(goName)} ${position}`;
	}
}

import { normalize } from 'node:path';
import { execa } from 'execa';
import type { SourceFrame } from '../../../../model/index.ts';
import { readSymbols } from './symbols.ts';

/** Both take the same options and print the same format. LLVM's is faster, and knows more of DWARF 5. */
const readers = ['llvm-addr2line', 'addr2line'];
const timeoutMs = 30_000;
const rustEscapes: Readonly<Record<string, string>> = { LT: '<', GT: '>', RF: '&', BP: '*', LP: '(', RP: ')', C: ',' };

export interface DebugInfo {
	/** For each address its inlined functions, and then the function itself. Empty if nothing is known. */
	readonly frames: ReadonlyMap<number, readonly SourceFrame[]>;
	/** False if no reader is installed, or none could read the file. Functions then come from symbols, and stay mangled. */
	readonly isRead: boolean;
}

/** Looks up addresses of an ELF file in its DWARF and its symbols. Do not call it while this thread runs a simulation. */
export async function readDebugInfo(
	path: string,
	addresses: readonly number[],
	signal?: AbortSignal,
): Promise<DebugInfo> {
	const all = readSymbols(path, 'symtab');
	const exported = readSymbols(path, 'dynsym');
	const printed = await runReader(path, addresses, signal);
	const frames = addresses.map((address): [number, readonly SourceFrame[]] => {
		const found = printed?.get(address) ?? [];
		if (found.some(({ line }) => line !== undefined)) return [address, found];
		// Without debug information, the readers name the nearest symbol, even if that function has ended.
		const symbol = all.nameAt(address) ?? exported.nameAt(address);
		if (symbol === undefined) return [address, []];
		return [address, [{ function: (/^_[ZR]/.test(symbol) && found.at(-1)?.function) || shortName(symbol) }]];
	});
	return { frames: new Map(frames), isRead: printed !== undefined };
}

async function runReader(
	path: string,
	addresses: readonly number[],
	signal: AbortSignal | undefined,
): Promise<ReadonlyMap<number, readonly SourceFrame[]> | undefined> {
	const input = addresses.map((address) => `0x${address.toString(16)}\n`).join('');
	// `DEBUGINFOD_URLS` would make a reader use the network.
	const options = { input, env: { PATH: process.env['PATH'] }, extendEnv: false, reject: false, timeout: timeoutMs };
	for (const reader of readers) {
		const { failed, stdout } = await execa(reader, ['-a', '-f', '-i', '-C', '-e', path], {
			...options,
			...(signal && { cancelSignal: signal }),
		});
		if (!failed) return parse(stdout);
	}
	return undefined;
}

/** Each address is followed by two lines for each frame: the function, and `FILE:LINE`. */
function parse(output: string): ReadonlyMap<number, readonly SourceFrame[]> {
	const parts = output.split(/^(?=0x[\da-f]+$)/m).map((part) => part.trimEnd().split('\n'));
	return new Map(
		parts.map(([address, ...lines]) => [
			Number(address),
			lines.flatMap((name, i) => (i % 2 === 0 ? [frameOf(name, lines[i + 1] ?? '')] : [])),
		]),
	);
}

function frameOf(name: string, position: string): SourceFrame {
	const [, file = '??', line = '0'] = /^(.*):(\d+)( \(discriminator \d+\))?$/.exec(position) ?? [];
	return {
		...(name !== '??' && { function: shortName(name) }),
		...(file !== '??' && { file: normalize(file), ...(line !== '0' && { line: Number(line) }) }),
	};
}

/** Removes what the compiler has added to a name: parameters, type arguments, the suffix of a copy, and Rust's hash. */
export function shortName(demangled: string): string {
	let name = demangled
		.replace(/ ?(\[clone .*|\(\.[\w.]+\))$|(\.(isra|part|constprop|cold|lto_priv|llvm)(\.\d+)?)+$/, '')
		.replaceAll(/\(anonymous namespace\)::|\[abi:\w+\]/g, '');
	if (/::h[\da-f]{16}$/.test(name)) name = unescapeRust(name.slice(0, -'::h'.length - 16));
	for (let before = ''; before !== name;) {
		before = name;
		name = name
			.replaceAll(/(?<=\w|::)(?<!operator)<[^<>]*>/g, '')
			.replaceAll(/(?<!operator|\.)\([^()]*\)( const)?/g, '');
	}
	// Rust's v0 mangling puts the type of a method in angle brackets.
	name = name.replace(/^<([\w:]+)>(?=::)/, '$1');
	// The name of a template begins with its result type.
	return /^<|<impl |operator /.test(name) ? name : name.replace(/^.* (?=\S)/, '').replace(/::$/, '');
}

/** LLVM leaves the escapes of Rust's legacy mangling. */
function unescapeRust(name: string): string {
	return name
		.replaceAll(/(?<=^|::)_(?=\$)/g, '')
		.replaceAll(
			/\$(\w+)\$/g,
			(_, code: string) => rustEscapes[code] ?? String.fromCharCode(Number(`0x${code.slice(1)}`)),
		)
		.replaceAll('..', '::');
}

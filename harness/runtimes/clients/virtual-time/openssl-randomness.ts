import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import type Koffi from 'koffi';

/** Runs a synchronous task, during which the random bytes of OpenSSL in this thread depend only on the seed. */
export type WithSeed = <Result>(seed: string, task: () => Result) => Result;

/** A handshake needs a few hundred bytes. */
const entropyLength = 65_536;
/** The data types of an `OSSL_PARAM`. */
const unsignedInteger = 2;
const octetString = 5;
/** An `EVP_RAND_CTX` starts with two pointers: to its algorithm and to that algorithm's state. */
const headType = 'uint64_t';
const headLength = 2;

let loaded: WithSeed | Error | undefined;

/**
 * Node.js cannot seed OpenSSL. So this replaces the two generators of the calling thread by `TEST-RAND`, which returns the
 * bytes that it was given (EVP_RAND-TEST-RAND(7)). Other threads keep their generators. Returns an error if this build of
 * Node.js does not allow it.
 */
export function seededOpenSsl(): WithSeed | Error {
	try {
		loaded ??= load();
	} catch (error) {
		loaded = error as Error;
	}
	return loaded;
}

function load(): WithSeed {
	if (!process.versions.openssl.startsWith('3.')) throw new Error(`it has OpenSSL ${process.versions.openssl}, not 3`);
	const koffi = createRequire(import.meta.url)('koffi') as typeof Koffi;
	const node = koffi.load(null);
	const generators = ['public', 'private'].map((kind) => node.func(`void *RAND_get0_${kind}(void *)`)(null));
	const algorithm = node.func('void *EVP_RAND_fetch(void *, const char *, const char *)')(null, 'TEST-RAND', null);
	if (algorithm === null) throw new Error('its OpenSSL has no generator for tests');
	const seeded = node.func('void *EVP_RAND_CTX_new(void *, void *)')(algorithm, null);
	const headOf = (context: unknown): BigUint64Array => BigUint64Array.from(koffi.decode(context, headType, headLength));
	const setHead = (context: unknown, head: BigUint64Array): void => koffi.encode(context, headType, head, headLength);
	if (headOf(seeded)[0] !== koffi.address(algorithm)) throw new Error('its OpenSSL has an unknown layout');

	const Parameter = koffi.struct({ key: 'const char *', type: 'uint', data: 'void *', size: 'size_t', used: 'size_t' });
	const setParameters = node.func('EVP_RAND_CTX_set_params', 'int', ['void *', koffi.pointer(Parameter)]);
	const set = (key: string, type: number, data: NodeJS.ArrayBufferView): void => {
		const end = { key: null, type: 0, data: null, size: 0, used: 0 };
		if (setParameters(seeded, [{ key, type, data, size: data.byteLength, used: 0 }, end]) !== 1)
			throw new Error(`OpenSSL rejects the parameter ${key}`);
	};
	set('strength', unsignedInteger, Uint32Array.of(256));
	set('max_request', unsignedInteger, Uint32Array.of(entropyLength));

	return (seed, task) => {
		set('test_entropy', octetString, createHash('shake256', { outputLength: entropyLength }).update(seed).digest());
		const heads = generators.map(headOf);
		for (const generator of generators) setHead(generator, headOf(seeded));
		try {
			return task();
		} finally {
			for (const [index, generator] of generators.entries()) setHead(generator, heads[index]!);
		}
	};
}

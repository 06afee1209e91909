/** Content hashes by name: SHA-256 of files, as `sha256sum` prints it, and the ids of images. */
export type Hashes = { readonly [name: string]: string };

/** The first 16 digits of each file's SHA-256, by folder and file name. */
export type FolderHashes = { readonly [folder: string]: Hashes };

/** The properties of a CPU that decide which machine code a program executes. */
export interface ProcessorIdentity {
	/** `AuthenticAMD family 25 model 1` */
	readonly model: string;
	/** Instruction set extensions, named as in `/proc/cpuinfo`, and sorted. */
	readonly features: readonly string[];
}

/**
 * The build that a test runs, so that results of one build are never mistaken for those of another. A built-in system
 * belongs to the version of Faultline, and has no hashes.
 */
export interface ProgramIdentity {
	/** The program on the nodes: its files, and the images that it runs in. */
	readonly program: Hashes;
	/** The module or config that defines the system, with its imports and the files that it names, without `program`. */
	readonly definition: Hashes;
	/** Other host files that the programs used in the simulation: libraries, interpreters, modules. */
	readonly computer?: FolderHashes;
	/** The folders of the interpreters and servers that are installed outside the system's folders, by command. */
	readonly installations?: { readonly [command: string]: string };
	/** The host's CPU, if threads stalled at hardware breakpoints. Only such runs depend on it. */
	readonly processor?: ProcessorIdentity;
}

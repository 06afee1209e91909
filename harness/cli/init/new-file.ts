/** A file that `init` writes, unless it exists. */
export interface NewFile {
	/** From the current folder. */
	readonly path: string;
	readonly text: string;
	/** What it is for. */
	readonly purpose: string;
}

/** The properties of the terminal. */
export interface TerminalOptions {
	readonly color: boolean;
	/** The width in columns. Default: 100. */
	readonly width?: number;
}

/** A change to a file of Go's standard library. */
export interface GoSourceEdit {
	/** Below `GOROOT/src`. */
	readonly file: string;
	/** The text to replace. It must occur exactly once. */
	readonly anchor: string;
	readonly replacement: string;
}

/** Changes to the standard library that belong together. */
export interface LibraryChanges {
	/** The name of the folder for the changed files. */
	readonly name: string;
	/** Files that are added, by their paths below `GOROOT/src`. */
	readonly additions: Readonly<Record<string, string>>;
	readonly edits: readonly GoSourceEdit[];
}

/** On WASI, `signal.Notify` starts a busy loop that starves all other goroutines. No fault sends a signal, so it can block forever. */
export const signalChanges: LibraryChanges = {
	name: 'signals',
	additions: {},
	edits: [
		{ file: 'os/signal/signal_unix.go', anchor: 'process(syscall.Signal(signal_recv()))', replacement: 'select {}' },
		{ file: 'os/signal/signal.go', anchor: '\tsignalWaitUntilIdle()\n', replacement: '' },
	],
};

const processIdSource = `//go:build wasip1

package syscall

//go:wasmimport faultline process_id
func faultlineProcessID() int32
`;

/** On WASI, `os.Getpid` returns 3 on every node. */
export const processIdChanges: LibraryChanges = {
	name: 'process-id',
	additions: { 'syscall/faultline_process_wasip1.go': processIdSource },
	edits: [
		{
			file: 'syscall/syscall_wasip1.go',
			anchor: 'func Getpid() int {\n\treturn 3\n',
			replacement: 'func Getpid() int {\n\treturn int(faultlineProcessID())\n',
		},
	],
};

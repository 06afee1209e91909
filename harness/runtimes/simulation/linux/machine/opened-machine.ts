import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, removeFolder } from '../../../shared/host/access.ts';
import { inForeground } from '../../../shared/host/foreground.ts';
import { TIOCSPGRP } from '../../../shared/linux-abi/fs.ts';
import { syscall, transfer } from '../../../shared/linux-abi/libc.ts';
import { SIG_BLOCK, SIG_SETMASK, SIGTTOU } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import type { ChangedFile, NodeFiles } from '../../node-view.ts';
import type { FileSystem } from '../../os/files/file-system.ts';
import { listFiles } from '../../os/files/list-files.ts';
import { devicesScript, enterScript } from '../containment/enter-script.ts';
import { makeMachineFolder } from './folders.ts';
import { emptyFolders } from './hidden-folders.ts';
import type { InitProcess } from './init-process.ts';
import type { LinuxMachine } from './linux-machine.ts';
import { emptyFolderOf, quoteLayer } from './mounts.ts';

/**
 * Mounts the files of a machine below layers that take all changes. Further processes have the same numbers in the two namespaces that
 * they belong to, because `ps` looks for itself in `/proc`. The first process of a namespace ignores Ctrl-C, so the command is its child.
 */
const script = `
own=$1 processes=$2 start=$3; shift 3
root=$(realpath -m "$own/root")
while IFS= read -r path && IFS= read -r layers; do
	[ "$(realpath -m "$root$path")" = "$root\${path%/}" ] || { echo "faultline: $path is behind a symbolic link" >&2; exit 255; }
	mkdir -p "$root$path"
	mount -t overlay overlay -o "nodev,$layers" "$root$path"
	[ "$path" != / ] || {
		${devicesScript}
		mount --rbind "$processes" "$root/proc"
		mount -t tmpfs -o ro tmpfs "$root/sys"
	}
done <"$own/layers"
(read -r pid rest <"$processes/self/stat"; echo "$pid" >/proc/sys/kernel/ns_last_pid)
${enterScript}`;

export interface OpenedMachineOptions {
	/** Where commands start. */
	readonly folder: string;
	/** The simulated disk after a power failure; undefined while the machine has its files. */
	readonly afterFailure: FileSystem | undefined;
}

/**
 * The files of a machine whose program is halted or has ended. Commands see them as the program does, with its processes in `/proc`, and
 * change copies. They have PIDs of their own, so no signal reaches the program.
 */
export class OpenedMachine implements NodeFiles {
	readonly #machine: LinuxMachine;
	readonly #startFolder: string;
	readonly #afterFailure: FileSystem | undefined;
	readonly #own = makeMachineFolder();
	/** In a file, so that `ps` stays readable. */
	readonly #script = join(this.#own, 'enter-machine');
	readonly #files: string;
	/** What is only in memory. */
	readonly #volatile: string;

	constructor(machine: LinuxMachine, { folder, afterFailure }: OpenedMachineOptions) {
		this.#machine = machine;
		this.#startFolder = folder;
		this.#afterFailure = afterFailure;
		writeFileSync(this.#script, script);
		this.#files = afterFailure === undefined ? machine.changes : join(this.#own, 'files');
		this.#volatile = afterFailure === undefined ? machine.root : join(this.#own, 'empty');
		if (afterFailure === undefined) return;
		for (const name of emptyFolders) mkdirSync(join(this.#volatile, name), { recursive: true });
		execFileSync('cp', ['-a', machine.changes, this.#files]);
		machine.disk.restoreIn(this.#files, afterFailure);
	}

	get changed(): readonly ChangedFile[] {
		return listFiles((this.#afterFailure ?? this.#machine.disk.files).root);
	}

	pathOf(path: string): string {
		return path;
	}

	execute(command: readonly [string, ...string[]]): Promise<number> {
		const executed = this.#machine.visit((init) => {
			const spaces = ['mount', 'uts', 'ipc', 'net', 'pid'].map((name) => `--${name}`);
			const users = init.hasUserNamespace ? ['--user', '--preserve-credentials'] : [];
			const enter = ['nsenter', `--target=${init.pid}`, ...users, ...spaces] as const;
			const separate = ['unshare', '--mount', '--pid', '--fork', '--kill-child', 'sh', '-e', this.#script];
			const places = [this.#own, join(this.#machine.root, 'proc'), this.#startFolder];
			writeFileSync(join(this.#own, 'layers'), this.#layers(init).join(''));
			return inForeground([...enter, ...separate, ...places, ...command]);
		});
		return executed.finally(takeTerminalBack);
	}

	/** A line for each folder to mount, and one for its options. */
	#layers({ mounts, hasUserNamespace }: InitProcess): readonly string[] {
		const empty = emptyFolderOf(this.#machine.folder);
		const filesOf = (path: string): string => (path === '/' && existsSync(empty) ? empty : path);
		const layers = [
			...mounts.map(
				({ onHost, inMachine }) => [inMachine, [makeFolder(this.#files, inMachine), filesOf(onHost)]] as const,
			),
			...emptyFolders.map((name) => [`/${name}`, [join(this.#volatile, name)]] as const),
		];
		// A folder comes before those in it.
		layers.sort(([a], [b]) => (a < b ? -1 : 1));
		return layers.map(([path, below]) => `${path}\n${this.#optionsOf(path, below, hasUserNamespace)}\n`);
	}

	#optionsOf(path: string, below: readonly string[], hasUserNamespace: boolean): string {
		const [upper, work] = ['upper', 'work'].map((name) => join(this.#own, name, path.replaceAll('/', '-')));
		for (const folder of [upper, work]) mkdirSync(folder!, { recursive: true });
		const quoted = [...below, upper, work].map((name) => quoteLayer(name!));
		const lower = quoted.slice(0, -2).join(':');
		const users = hasUserNamespace ? ',userxattr' : '';
		return `index=off,lowerdir=${lower},upperdir=${quoted.at(-2)},workdir=${quoted.at(-1)}${users}`;
	}

	[Symbol.dispose](): void {
		removeFolder(this.#own);
	}
}

/**
 * Makes this process the one that reads from the terminal. A shell gives the terminal back when it ends, but from another namespace it
 * does not see to whom.
 */
function takeTerminalBack(): void {
	if (!process.stdin.isTTY) return;
	const { address, bytes } = transfer;
	bytes.writeInt32LE(syscall(call.getpgrp), 0);
	bytes.writeBigUInt64LE(1n << BigInt(SIGTTOU - 1), 8);
	// The kernel would stop this process for its attempt.
	syscall(call.rt_sigprocmask, SIG_BLOCK, address + 8, address + 16, 8);
	syscall(call.ioctl, 0, TIOCSPGRP, address);
	syscall(call.rt_sigprocmask, SIG_SETMASK, address + 16, 0, 8);
}
